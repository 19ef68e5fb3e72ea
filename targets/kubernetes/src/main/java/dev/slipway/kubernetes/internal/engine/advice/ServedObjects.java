package dev.slipway.kubernetes.internal.engine.advice;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.Visible;
import dev.slipway.kubernetes.spi.ClusterObjects;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads objects of any kind from the API server. */
record ServedObjects(KubernetesClient client) implements ClusterObjects {
  @Override
  public boolean serves(ServedKind kind) {
    return !MeshInspection.servedKinds(Stream.of(kind), client).isEmpty();
  }

  @Override
  public Optional<List<GenericKubernetesResource>> list(ServedKind kind) {
    return Visible.of(() ->
            PagedList.of(
                client.genericKubernetesResources(kind.apiVersion(), kind.kind()).inAnyNamespace()))
        .value();
  }
}
