/** Background threads. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.page.*",
      "dev.slipway.registry.*",
      "dev.slipway.spring.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.thread;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
