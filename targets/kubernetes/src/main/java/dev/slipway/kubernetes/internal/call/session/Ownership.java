package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Identifies the objects of a cluster by their labels. */
public final class Ownership {
  /** The field manager with which Slipway applies objects. */
  public static final String FIELD_MANAGER = KubernetesWriter.FIELD_MANAGER;

  /**
   * An annotation with a digest of the applied object, to detect changes without a further request.
   */
  public static final String APPLIED = "slipway.dev/applied";

  private static final Set<String> OWNER_LABELS =
      Set.of(Labels.CLUSTER, InternalLabels.ALIAS_OF, InternalLabels.ALIAS_HOME);

  private Ownership() {}

  public static Map<String, String> selector(String cluster) {
    return Map.of(Labels.CLUSTER, cluster);
  }

  /**
   * Returns the labels of the Services that give a cluster a name in namespaces of clients.
   *
   * @param home the namespace of its brokers
   */
  public static Map<String, String> aliases(String cluster, String home) {
    return Map.of(InternalLabels.ALIAS_OF, cluster, InternalLabels.ALIAS_HOME, home);
  }

  public static boolean isOf(String cluster, HasMetadata object) {
    return owner(object).equals(selector(cluster));
  }

  /** Refuses to stop a pod or a StatefulSet of another owner. */
  public static void requireOwn(String cluster, HasMetadata object) {
    if (!isOf(cluster, object)) {
      throw new ApplyException(
          FailureCode.NOT_OWNED,
          "Cluster '"
              + cluster
              + "': "
              + named(object)
              + " belongs to another owner, and is not stopped\n  fix: attach to the cluster again");
    }
  }

  /**
   * Checks whether an object has the labels of a cluster only because they were copied: by {@code
   * kubectl expose}, or with a whole object that Slipway had applied.
   */
  public static boolean isCopy(HasMetadata object) {
    List<String> managers =
        object.getMetadata().getManagedFields().stream()
            .map(entry -> String.valueOf(entry.getManager()))
            .toList();
    return !managers.isEmpty()
        && managers.stream().noneMatch(manager -> manager.startsWith(FIELD_MANAGER))
        && (managers.contains("kubectl-expose")
            || object.getMetadata().getAnnotations().containsKey(APPLIED));
  }

  /** Checks whether the object gives brokers a name in a namespace of clients. */
  public static boolean isAlias(HasMetadata object) {
    return owner(object).containsKey(InternalLabels.ALIAS_OF);
  }

  /** Returns the listener to which an object routes connections; empty if it is no route. */
  public static Optional<String> routedListener(HasMetadata object) {
    return Optional.ofNullable(object.getMetadata().getLabels())
        .map(labels -> labels.get(InternalLabels.ROUTE_OF));
  }

  /**
   * Checks whether the object is a Deployment or StatefulSet for monitoring, such as an exporter.
   */
  public static boolean isMonitoring(HasMetadata object) {
    return Set.of("Deployment", "StatefulSet").contains(object.getKind()) && isOfMonitoring(object);
  }

  /** Checks whether the object belongs to a monitoring workload, as its pods do. */
  public static boolean isOfMonitoring(HasMetadata object) {
    Map<String, String> labels = object.getMetadata().getLabels();
    return labels != null
        && Stream.of(CompanionPlan.Role.values())
            .anyMatch(role -> role.word().equals(labels.get(Labels.COMPONENT)));
  }

  /** Checks whether both objects belong to the same cluster, or to none. */
  public static boolean sameOwner(HasMetadata one, HasMetadata other) {
    return owner(one).equals(owner(other));
  }

  /** Returns the labels that show to which cluster the object belongs. */
  private static Map<String, String> owner(HasMetadata object) {
    Map<String, String> owner = new HashMap<>();
    if (object.getMetadata().getLabels() != null) {
      owner.putAll(object.getMetadata().getLabels());
      owner.keySet().retainAll(OWNER_LABELS);
    }
    return owner;
  }

  /** Returns {@code Kind namespace/name}. */
  public static String named(HasMetadata object) {
    String namespace = object.getMetadata().getNamespace();
    return object.getKind()
        + " "
        + (namespace == null ? "" : namespace + "/")
        + object.getMetadata().getName();
  }
}
