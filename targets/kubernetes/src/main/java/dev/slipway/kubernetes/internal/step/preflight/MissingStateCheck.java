package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.BrokerConfigFiles;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Compares a plan with the existing objects where the stored specification can't show to whom they
 * belong.
 */
public final class MissingStateCheck {
  private MissingStateCheck() {}

  /**
   * Refuses another kind of quorum, another cluster id, and the ZooKeeper of another cluster with
   * the same name.
   */
  public static void run(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    requireOneCluster(plan, difference.observed());
    if (!difference.lacksState()) {
      return;
    }
    String broker = plan.brokers().get(0).name();
    Map<String, String> file =
        BrokerConfigFiles.settings(difference.observed().light().toList()).get(broker);
    List<String> others = new ArrayList<>();
    if (file != null) {
      Map<String, String> planned = plan.brokers().get(0).config().values();
      if (!quorum(file).equals(quorum(planned))) {
        others.add(
            "the brokers have " + quorum(file) + ", but the specification has " + quorum(planned));
      }
    } else if (difference.pods().keySet().stream()
            .noneMatch(PodNames.nodes(plan, NodeRole.BROKER)::contains)
        && difference
            .observed()
            .all(PersistentVolumeClaim.class)
            .noneMatch(claim -> PodNames.isClaimOf(claim.getMetadata().getName(), broker))) {
      difference
          .observed()
          .all(StatefulSet.class)
          .filter(set ->
              !set.isMarkedForDeletion()
                  && NodeLayout.of(plan.spec(), NodeRole.ZOOKEEPER)
                      .isIn(set.getMetadata().getLabels()))
          .forEach(
              set -> others.add(Ownership.named(set) + " may serve brokers in another namespace"));
    }
    Pod pod = difference.pods().get(broker);
    if (others.isEmpty()
        && pod != null
        && !pod.isMarkedForDeletion()
        && plan.clusterId()
            .filter(id ->
                pod.getSpec().getContainers().stream()
                    .noneMatch(container -> container.getCommand().contains(id.replace("$", "$$"))))
            .isPresent()) {
      others.add("no PersistentVolumeClaim records the cluster id of the running nodes");
    }
    Findings.requireNone(
        FailureCode.DATA_AT_RISK,
        "Cluster '"
            + plan.name()
            + "' has nodes, but ConfigMap "
            + OwnerObject.name(plan.name())
            + " is missing, which stores the deployed specification",
        others,
        "an older specification can delete records, such as by a shorter retention. Restore the ConfigMap of the last deployment, deploy the last specification, or give a new cluster another name");
  }

  private static String quorum(Map<String, String> file) {
    return Optional.ofNullable(file.get("process.roles"))
        .map(roles -> "process.roles=" + roles)
        .orElse(
            "ZooKeeper with the chroot /"
                + file.getOrDefault("zookeeper.connect", "").replaceFirst("^[^/]*/?", ""));
  }

  /**
   * Refuses a namespace of ZooKeeper with another cluster of this name, whose objects have the same
   * label.
   */
  public static void requireOneCluster(ClusterPlan plan, ExistingObjects observed) {
    Findings.requireNone(
        FailureCode.NOT_OWNED,
        "Cluster '"
            + plan.name()
            + "': the namespace of ZooKeeper has another cluster of this name",
        observed
            .all(ConfigMap.class)
            .filter(map ->
                map.getMetadata().getName().equals(OwnerObject.name(plan.name()))
                    && !map.getMetadata().getNamespace().equals(plan.spec().namespaces().kafka()))
            .map(Ownership::named)
            .toList(),
        "give the cluster another name or namespace");
  }
}
