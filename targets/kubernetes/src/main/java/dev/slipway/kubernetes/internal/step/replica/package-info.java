/** Adds, moves and removes replicas of partitions, with a limited rate. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.step.replica;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
