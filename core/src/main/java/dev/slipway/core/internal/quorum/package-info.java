/** The metadata quorum of a cluster while it changes. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.dsl.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.page.*"
    })
@NullMarked
package dev.slipway.core.internal.quorum;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
