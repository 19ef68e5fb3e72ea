/**
 * Describes what a change of the specification means: changed options, permissions and risks.
 * Nothing here sends a request.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.review;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
