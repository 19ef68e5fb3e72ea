/**
 * Clients and codecs for the protocols of Kafka and ZooKeeper. Each client sends its requests to
 * one node, without a library.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.node.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.protocol;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
