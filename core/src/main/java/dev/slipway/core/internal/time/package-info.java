/** Time limits, polling and retries. No other package sleeps or reads the time for a limit. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.backup.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.connect.*",
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.k3s.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.node.*",
      "dev.slipway.page.*",
      "dev.slipway.registry.*",
      "dev.slipway.spring.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.time;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
