/** The web page of a deployment, and the contributions of other modules to it. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.page.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*"
    })
@NullMarked
package dev.slipway.core.internal.page;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
