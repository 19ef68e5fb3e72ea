package dev.slipway.kubernetes.spi;

import dev.slipway.core.facts.ServedKind;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import java.util.List;
import java.util.Optional;

/** Read access to the objects of a Kubernetes cluster, for {@link ExposureRenderer#check}. */
public interface ClusterObjects {
  /** Checks whether the API server has this kind. */
  boolean serves(ServedKind kind);

  /**
   * Returns the objects of a served kind in all namespaces. It is empty if the account may not list
   * them.
   */
  Optional<List<GenericKubernetesResource>> list(ServedKind kind);
}
