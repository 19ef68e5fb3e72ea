package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The labels and annotations that a specification gives to all objects of a cluster. */
public record ClusterMetadata(Map<String, String> labels, Map<String, String> annotations) {
  /** An annotation of pods and claims: the keys that they have from the cluster. */
  public static final String KEYS = "slipway.dev/cluster-metadata";

  /** The value of {@link #KEYS} for a cluster without labels and annotations. */
  public static final String NO_KEYS = "labels= annotations=";

  public ClusterMetadata {
    labels = Collections.unmodifiableMap(new TreeMap<>(labels));
    annotations = Collections.unmodifiableMap(new TreeMap<>(annotations));
  }

  public static ClusterMetadata of(ClusterSpec spec) {
    return new ClusterMetadata(spec.labels(), spec.annotations());
  }

  /** Returns the value of {@link #KEYS}, such as {@code labels=cost,team annotations=owner}. */
  public String keys() {
    return "labels="
        + String.join(",", labels.keySet())
        + " annotations="
        + String.join(",", annotations.keySet());
  }

  /**
   * Returns the keys in a value of {@link #KEYS}.
   *
   * @param field {@code labels} or {@code annotations}
   */
  public static List<String> parseKeys(String text, String field) {
    return Stream.of(text.split(" ", -1))
        .filter(part -> part.startsWith(field + "="))
        .flatMap(part -> Stream.of(part.substring(field.length() + 1).split(",", -1)))
        .filter(key -> !key.isEmpty())
        .toList();
  }

  /**
   * Checks whether an account deploys without the permission to patch a resource. The diff of an
   * account that only reads shows the patches.
   */
  public static boolean isPatchDenied(KubernetesClient client, String resource, String namespace) {
    return !new RbacPermission("patch", "", resource, namespace).isGrantedTo(client)
        && new RbacPermission("delete", "", "pods", namespace).isGrantedTo(client);
  }
}
