/** Provides loggers whose warnings reach the console also without a provider for SLF4J. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.k3s.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.spring.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*"
    })
@NullMarked
package dev.slipway.core.internal.log;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
