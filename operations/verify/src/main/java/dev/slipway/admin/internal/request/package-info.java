/**
 * The layer through which all modules use Kafka's admin client. Start at {@link
 * dev.slipway.admin.internal.request.KafkaRequests}.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.backup.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.junit5.*",
      "dev.slipway.node.*",
      "dev.slipway.page.*",
      "dev.slipway.spring.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.admin.internal.request;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
