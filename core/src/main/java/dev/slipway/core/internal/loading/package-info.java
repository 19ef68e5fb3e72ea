/**
 * Loading of classes and providers where several class loaders contain Slipway, or the context
 * class loader of a thread has another copy of it or none. This happens in plug-ins, application
 * servers and test frameworks.
 */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.page.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.loading;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
