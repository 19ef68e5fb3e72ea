package dev.slipway.kubernetes.internal.engine.advice;

import io.fabric8.kubernetes.api.model.Node;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The distribution or provider of a Kubernetes cluster, as its Node objects show it.
 *
 * <p>All methods are pure functions.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/reference/kubernetes-api/cluster-resources/node-v1/#NodeSpec">Kubernetes:
 *     providerID</a>
 */
enum KubernetesDistribution {
  K3S("k3s"),
  KIND("kind"),
  MINIKUBE("minikube"),
  DOCKER_DESKTOP("Docker Desktop"),
  AWS("AWS"),
  GOOGLE_CLOUD("Google Cloud"),
  AZURE("Azure"),
  /**
   * A provider that isn't in this list: the Kubernetes nodes have a provider id with another
   * scheme.
   */
  OTHER_PROVIDER("another provider"),
  UNKNOWN("");

  private static final String OF_MINIKUBE = "minikube.k8s.io/name";

  /** The distributions by the scheme of the provider id. */
  private static final Map<String, KubernetesDistribution> PROVIDERS =
      Map.of("k3s", K3S, "kind", KIND, "aws", AWS, "gce", GOOGLE_CLOUD, "azure", AZURE);

  private final String words;

  KubernetesDistribution(String words) {
    this.words = words;
  }

  /** Returns the distribution of the first Kubernetes node that shows one. */
  static KubernetesDistribution of(List<Node> nodes) {
    return nodes.stream()
        .map(KubernetesDistribution::of)
        .filter(known -> known != UNKNOWN)
        .findFirst()
        .orElse(UNKNOWN);
  }

  private static KubernetesDistribution of(Node node) {
    if (Objects.requireNonNullElse(node.getMetadata().getLabels(), Map.of())
        .containsKey(OF_MINIKUBE)) {
      return MINIKUBE;
    }
    if (node.getMetadata().getName().equals("docker-desktop")) {
      return DOCKER_DESKTOP;
    }
    String provider = node.getSpec() == null ? null : node.getSpec().getProviderID();
    return provider == null || provider.isEmpty()
        ? UNKNOWN
        : PROVIDERS.getOrDefault(provider.replaceFirst("://.*", ""), OTHER_PROVIDER);
  }

  /** Returns the name of the distribution; empty if it is unknown. */
  String words() {
    return words;
  }
}
