/** Reports with several findings: the reasons of a refusal, and the omissions of a reader. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.finding;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
