package dev.slipway.exposure.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.exposure.TlsPassthrough;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.spi.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.Map;
import java.util.Optional;

/** A kind of object that passes TLS connections for a host name to a Service. */
interface RouteApi {
  ServedKind kind();

  /**
   * Renders a route to the Service that has the route's name.
   *
   * @param port the port of the Service
   */
  HasMetadata render(TlsPassthrough exposure, ObjectMeta metadata, String host, int port);

  /** Returns the reason why no controller has accepted a route, or empty if one has. */
  Optional<String> whyNotAccepted(GenericKubernetesResource route);

  /** Checks whether a Kubernetes cluster has a controller for such routes. */
  WaysIn.Way check(String expression, ClusterObjects cluster);

  /** Creates a route of a kind that has no class in the Kubernetes client. */
  default HasMetadata generic(ObjectMeta metadata, Map<String, Object> spec) {
    return new GenericKubernetesResourceBuilder()
        .withApiVersion(kind().apiVersion())
        .withKind(kind().kind())
        .withMetadata(metadata)
        .addToAdditionalProperties("spec", spec)
        .build();
  }
}
