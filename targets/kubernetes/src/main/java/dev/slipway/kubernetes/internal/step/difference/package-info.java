/** Compares the desired state of a cluster with the existing one. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.step.difference;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
