package dev.slipway.kubernetes.internal.call.write;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * The pods of a namespace that a request or a call ends. A pod that is being deleted already isn't
 * among them, unless it is {@linkplain #forced forced}.
 */
public final class EndedPods {

  private static final String STRIMZI_CLUSTER = "strimzi.io/cluster";
  private static final String STRIMZI_POOL = "strimzi.io/pool-name";

  private final String namespace;
  private final Predicate<Pod> selector;
  private final boolean isForced;

  private EndedPods(String namespace, Predicate<Pod> selector, boolean isForced) {
    this.namespace = namespace;
    this.selector = selector;
    this.isForced = isForced;
  }

  private static EndedPods matching(String namespace, Predicate<Pod> selector) {
    return new EndedPods(namespace, selector, false);
  }

  public static EndedPods named(String namespace, Collection<String> names) {
    return matching(namespace, pod -> names.contains(pod.getMetadata().getName()));
  }

  /** Returns the pods that end if an object is deleted with the objects that it owns. */
  public static Optional<EndedPods> byDeletionOf(HasMetadata object) {
    String name = object.getMetadata().getName();
    if (object instanceof Namespace) {
      return Optional.of(matching(name, pod -> true));
    }
    if (object instanceof Pod) {
      return Optional.of(in(object, pod -> pod.getMetadata().getName().equals(name)));
    }
    return object instanceof StatefulSet ? Optional.of(fromOrdinal(object, 0)) : ofOperator(object);
  }

  /**
   * Returns the pods that can end if an object is written. A StatefulSet ends those beyond its
   * replicas. A rolling update of Kubernetes or of the Strimzi operator can end each pod.
   */
  public static Optional<EndedPods> byWriteOf(HasMetadata object) {
    if (!(object instanceof StatefulSet set)) {
      return ofOperator(object);
    }
    StatefulSetSpec spec = set.getSpec();
    boolean keepsPods =
        spec != null
            && spec.getUpdateStrategy() != null
            && "OnDelete".equals(spec.getUpdateStrategy().getType());
    return Optional.of(
        fromOrdinal(set, keepsPods ? Objects.requireNonNullElse(spec.getReplicas(), 1) : 0));
  }

  /** Returns the pods that end if a merge patch sets the replicas of a StatefulSet. */
  static Optional<EndedPods> byPatchOf(HasMetadata object, Map<String, ?> patch) {
    return object instanceof StatefulSet
            && patch.get("spec") instanceof Map<?, ?> spec
            && spec.get("replicas") instanceof Number replicas
        ? Optional.of(fromOrdinal(object, replicas.intValue()))
        : Optional.empty();
  }

  /** Selects by names, since a new StatefulSet also adopts and ends pods without an owner. */
  private static EndedPods fromOrdinal(HasMetadata set, int first) {
    String prefix = set.getMetadata().getName() + "-";
    Pattern names = Pattern.compile(Pattern.quote(prefix) + "\\d{1,9}");
    return in(
        set,
        pod -> {
          String name = pod.getMetadata().getName();
          return names.matcher(name).matches()
              && Integer.parseInt(name.substring(prefix.length())) >= first;
        });
  }

  private static Optional<EndedPods> ofOperator(HasMetadata resource) {
    String name = resource.getMetadata().getName();
    return switch (resource.getKind()) {
      case "Kafka" -> Optional.of(in(resource, pod -> name.equals(label(pod, STRIMZI_CLUSTER))));
      case "KafkaNodePool" ->
          Optional.of(
              in(
                  resource,
                  pod ->
                      name.equals(label(pod, STRIMZI_POOL))
                          && label(resource, STRIMZI_CLUSTER).equals(label(pod, STRIMZI_CLUSTER))));
      default -> Optional.empty();
    };
  }

  private static String label(HasMetadata object, String key) {
    return object.getMetadata().getLabels().getOrDefault(key, "");
  }

  private static EndedPods in(HasMetadata owner, Predicate<Pod> selector) {
    return matching(owner.getMetadata().getNamespace(), selector);
  }

  /**
   * Returns these pods for a deletion without a grace period. It also removes a pod that would stay
   * in the state {@code Terminating}, as on a Kubernetes node that has failed.
   */
  public EndedPods forced() {
    return new EndedPods(namespace, selector, true);
  }

  /** Returns those of these pods that meet a condition. */
  public EndedPods filter(Predicate<Pod> condition) {
    return new EndedPods(namespace, selector.and(condition), isForced);
  }

  String namespace() {
    return namespace;
  }

  public boolean contains(Pod pod) {
    return namespace.equals(pod.getMetadata().getNamespace())
        && (isForced || !pod.isMarkedForDeletion())
        && selector.test(pod);
  }
}
