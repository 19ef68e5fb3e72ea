/** The users of listeners with SASL and given passwords. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.spring.*"
    })
@NullMarked
package dev.slipway.core.internal.sasl;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
