/** The users of a plan, and the permissions and quotas that belong to no single user. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.admin.*",
      "dev.slipway.bitnami.*",
      "dev.slipway.embedded.*",
      "dev.slipway.junit5.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.mesh.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.verify.*"
    })
@NullMarked
package dev.slipway.core.internal.user;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
