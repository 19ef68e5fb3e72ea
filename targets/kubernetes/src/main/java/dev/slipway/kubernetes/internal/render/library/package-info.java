/** The caller's version of the fabric8 Kubernetes client. */
@API(
    status = API.Status.INTERNAL,
    consumers = {
      "dev.slipway.bitnami.*",
      "dev.slipway.k3s.*",
      "dev.slipway.mesh.istio.*",
      "dev.slipway.mesh.osm.*",
      "dev.slipway.strimzi.*"
    })
@NullMarked
package dev.slipway.kubernetes.internal.render.library;

import org.apiguardian.api.API;
import org.jspecify.annotations.NullMarked;
