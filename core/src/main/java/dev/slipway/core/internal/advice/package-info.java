/**
 * The options and operations that messages name, and their spelling. They are printed as Java for a
 * program, and as commands and flags for the command.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.backup.*",
      "dev.slipway.cli.*",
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
