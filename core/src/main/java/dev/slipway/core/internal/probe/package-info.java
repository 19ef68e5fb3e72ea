/**
 * The access to single nodes for checks of security, and the requests that several modules send.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.probe;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
