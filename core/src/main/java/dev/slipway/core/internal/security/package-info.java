/** The credentials of secured clusters, which targets issue, store and renew. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.embedded.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.security;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
