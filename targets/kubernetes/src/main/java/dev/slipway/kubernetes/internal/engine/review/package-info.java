/**
 * The preview of a deployment: its steps, changed options, permissions and risks. Start at {@link
 * dev.slipway.kubernetes.internal.engine.review.Review}.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.engine.review;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
