/** The id of a cluster, and the ids, names, folders and storage of nodes, with their defaults. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.embedded.*",
      "dev.slipway.k3s.*",
      "dev.slipway.kubernetes.*",
      "dev.slipway.node.*",
      "dev.slipway.strimzi.*",
      "dev.slipway.testkit.*"
    })
@NullMarked
package dev.slipway.core.internal.layout;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
