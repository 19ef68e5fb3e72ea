/**
 * The settings, annotations and failures of generated builders, and the attributes of their values.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.bitnami.*",
      "dev.slipway.connect.*",
      "dev.slipway.dsl.*",
      "dev.slipway.embedded.*",
      "dev.slipway.exposure.*",
      "dev.slipway.junit5.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.mesh.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.builder;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
