/**
 * The state that a cluster stores in its ConfigMap. Start at {@link
 * dev.slipway.kubernetes.internal.call.state.ClusterState}. No other package names its annotations.
 */
@API(status = API.Status.INTERNAL, consumers = "dev.slipway.strimzi.*")
@NullMarked
package dev.slipway.kubernetes.internal.call.state;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
