/** The options of a specification that messages name, as values. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.exposure.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.mesh.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.advice;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
