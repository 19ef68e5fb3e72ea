/** Finds and compares the versions of servers and libraries. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.node.*",
      "dev.slipway.spring.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.version;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
