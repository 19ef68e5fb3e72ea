/**
 * Forwards connections from ports of this computer to nodes. For the Kafka protocol, the addresses
 * of brokers in responses are replaced by such ports.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.strimzi.*"})
@NullMarked
package dev.slipway.kubernetes.internal.forward;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
