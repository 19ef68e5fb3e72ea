/**
 * The implementation of {@link dev.slipway.core.internal.admin.ClusterAdmin} with Kafka's admin
 * client. Start at {@link dev.slipway.admin.internal.client.KafkaAdmin}.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {"dev.slipway.bitnami.*", "dev.slipway.node.*", "dev.slipway.verify.*"})
@NullMarked
package dev.slipway.admin.internal.client;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
