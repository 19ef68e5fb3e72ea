/** The peers of NetworkPolicies, which the planner and the targets on Kubernetes share. */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.kubernetes.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.core.internal.network;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
