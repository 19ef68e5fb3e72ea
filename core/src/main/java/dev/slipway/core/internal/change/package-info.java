/** The differences between a cluster and its specification, as data. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.backup.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.spring.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.change;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
