/** The requests that change Kafka, as data, and their admission. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.backup.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.strimzi.*"
    })
@NullMarked
package dev.slipway.core.internal.write;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
