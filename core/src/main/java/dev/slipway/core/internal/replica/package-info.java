/** Assignment of partition replicas to brokers, for brokers that are added or removed. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.node.*",
      "dev.slipway.strimzi.*"
    })
@NullMarked
package dev.slipway.core.internal.replica;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
