/**
 * The interface for Kafka's administration, with its values and failures. Start at {@link
 * dev.slipway.core.internal.admin.ClusterAdmin}. The package {@code
 * dev.slipway.admin.internal.client} in {@code slipway-verify} implements it.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.backup.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.node.*",
      "dev.slipway.page.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.admin;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
