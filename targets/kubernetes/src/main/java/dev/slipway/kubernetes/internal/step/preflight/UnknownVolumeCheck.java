package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Refuses to create a KRaft cluster on volumes that may have data, but no record of their cluster.
 * The new cluster would get another id, and its nodes would refuse that data.
 */
final class UnknownVolumeCheck {

  /** The annotation with which a user declares that the volume of a claim has no data. */
  static final String EMPTY = "slipway.dev/empty";

  private UnknownVolumeCheck() {}

  /** Checks whether a deployment would give a new id to a cluster whose nodes have volumes. */
  static boolean isNeeded(RenderedPlan rendered, ExistingObjects observed) {
    ClusterPlan plan = rendered.plan();
    return plan.quorum() instanceof QuorumPlan.Kraft
        && observed.state(plan.name()).isEmpty()
        && !templates(rendered).isEmpty();
  }

  /**
   * Throws if a claim that a node would use may have data, and isn't known as the cluster's.
   *
   * @param claims the claims in the namespace
   * @param volumes the volumes that a new claim could get
   */
  static void check(
      RenderedPlan rendered, List<PersistentVolumeClaim> claims, List<PersistentVolume> volumes) {
    String cluster = rendered.plan().name();
    String namespace = rendered.plan().spec().namespaces().kafka();
    List<String> findings = new ArrayList<>();
    templates(rendered)
        .forEach((name, template) -> {
          Optional<PersistentVolumeClaim> claim =
              claims.stream().filter(one -> one.getMetadata().getName().equals(name)).findFirst();
          Optional<PersistentVolume> reserved =
              volumes.stream()
                  .filter(UnknownVolumeCheck::isReserved)
                  .filter(volume ->
                      namespace.equals(volume.getSpec().getClaimRef().getNamespace())
                          && name.equals(volume.getSpec().getClaimRef().getName()))
                  .findFirst();
          if (claim.isEmpty() && reserved.isPresent()) {
            findings.add(
                "PersistentVolume %s is reserved for the claim %s. Create that claim first"
                    .formatted(reserved.get().getMetadata().getName(), name));
          } else if (claim
              .filter(one ->
                  !Ownership.isOf(cluster, one)
                      && !isDeclaredEmpty(one)
                      && (reserved.isPresent() || mayHaveData(one)))
              .isPresent()) {
            findings.add(name + ": " + commands(namespace, name, template));
          }
        });
    Findings.requireNone(
        FailureCode.DATA_AT_RISK,
        "Cluster '"
            + cluster
            + "': volumes of its nodes may have the data of an earlier cluster, which needs its former id",
        findings,
        "if the volumes have data, run these commands with the value of cluster.id in their file meta.properties as CLUSTER_ID, and deploy the former specification. Leave out "
            + InternalLabels.QUORUM
            + " if the cluster began with Kafka 3.8."
            + " Only if a volume has never been used, annotate its claim with "
            + EMPTY
            + "=true instead");
  }

  /** Returns the metadata that Kubernetes would give each claim of the nodes, by its name. */
  private static Map<String, ObjectMeta> templates(RenderedPlan rendered) {
    Map<String, ObjectMeta> templates = new TreeMap<>();
    for (WorkloadPlan nodes : rendered.plan().workloads()) {
      StatefulSetSpec set = rendered.set(nodes.role()).orElseThrow().getSpec();
      for (PersistentVolumeClaim template : set.getVolumeClaimTemplates()) {
        ObjectMeta metadata =
            template.getMetadata().edit().addToLabels(set.getSelector().getMatchLabels()).build();
        nodes
            .nodes()
            .forEach(node -> templates.put(metadata.getName() + "-" + node.name(), metadata));
      }
    }
    return templates;
  }

  /** Checks whether a volume waits for a claim of a certain name. A released one binds to none. */
  static boolean isReserved(PersistentVolume volume) {
    ObjectReference claim = volume.getSpec().getClaimRef();
    return claim != null && (claim.getUid() == null || claim.getUid().isEmpty());
  }

  private static boolean isDeclaredEmpty(PersistentVolumeClaim claim) {
    return "true".equals(claim.getMetadata().getAnnotations().get(EMPTY));
  }

  /** Checks whether a claim has a volume, or can get one that exists or is copied. */
  private static boolean mayHaveData(PersistentVolumeClaim claim) {
    PersistentVolumeClaimSpec spec = claim.getSpec();
    return !claim.isMarkedForDeletion()
        && (spec.getVolumeName() != null
            || spec.getSelector() != null
            || spec.getDataSource() != null
            || spec.getDataSourceRef() != null
            || "".equals(spec.getStorageClassName()));
  }

  private static String commands(String namespace, String claim, ObjectMeta template) {
    Map<String, String> annotations = new TreeMap<>(template.getAnnotations());
    annotations.keySet().removeIf(key -> !key.startsWith("slipway.dev/"));
    annotations.put(InternalLabels.CLUSTER_ID, "CLUSTER_ID");
    String object = " --overwrite -n " + namespace + " pvc " + claim;
    return "kubectl annotate"
        + object
        + arguments(annotations)
        + " && kubectl label"
        + object
        + arguments(new TreeMap<>(template.getLabels()));
  }

  private static String arguments(Map<String, String> entries) {
    return entries.entrySet().stream()
        .map(entry -> " '" + (entry.getKey() + "=" + entry.getValue()).replace("'", "'\\''") + "'")
        .collect(Collectors.joining());
  }
}
