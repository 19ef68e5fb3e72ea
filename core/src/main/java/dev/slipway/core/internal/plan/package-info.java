/** The parts of a plan that only Slipway reads: protocols of listeners, users and ACLs. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.backup.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.monitoring.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.plan;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
