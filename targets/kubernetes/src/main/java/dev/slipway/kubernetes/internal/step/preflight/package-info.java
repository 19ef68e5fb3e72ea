/** Checks before a deployment whether its changes are possible. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.step.preflight;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
