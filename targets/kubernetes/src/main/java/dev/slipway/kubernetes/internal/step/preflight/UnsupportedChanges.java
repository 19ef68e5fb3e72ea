package dev.slipway.kubernetes.internal.step.preflight;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.step.apply.VolumeExpansion;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.Scaling;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.step.planning.ZooKeeperResizer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Refuses changes that Kubernetes would refuse after other objects were applied, or that would lose
 * data.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/controllers/statefulset/#limitations">Kubernetes:
 *     StatefulSet limitations</a>
 */
public final class UnsupportedChanges {
  private UnsupportedChanges() {}

  /**
   * Throws if the difference contains such a change.
   *
   * @param goal the specification of the last round
   * @param defaultClass the default StorageClass, if it is known. It is requested only if a
   *     template no longer names its class.
   */
  public static void check(
      Difference difference, ClusterSpec goal, Supplier<Optional<String>> defaultClass) {
    RenderedPlan rendered = difference.rendered();
    List<String> refused = new ArrayList<>();
    checkBrokers(rendered.plan(), difference.scaling(), refused);
    rendered
        .objects(StatefulSet.class)
        .forEach(wanted ->
            difference
                .observed()
                .like(wanted)
                .map(StatefulSet.class::cast)
                .ifPresent(there -> {
                  checkQuorumSize(rendered.plan(), wanted, there, goal, refused);
                  if (!difference.volumeMoves().include(wanted)) {
                    checkStorage(
                        wanted, there.getSpec(), difference.observed(), defaultClass, refused);
                  }
                  check(Ownership.named(wanted), wanted.getSpec(), there.getSpec(), refused);
                }));
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '" + rendered.plan().name() + "' can't be changed like this",
        refused);
  }

  /**
   * Checks whether the number of ZooKeeper servers or controllers can change. ZooKeeper needs at
   * least {@link ZooKeeperResizer#MIN_SERVERS} servers before and afterwards.
   */
  private static void checkQuorumSize(
      ClusterPlan plan,
      StatefulSet wanted,
      StatefulSet there,
      ClusterSpec goal,
      List<String> refused) {
    int now = there.getSpec().getReplicas();
    boolean ofZooKeeper = isOf(NodeRole.ZOOKEEPER, plan, wanted);
    int next =
        ZooKeeperResizer.number(goal)
            .filter(servers -> ofZooKeeper)
            .orElseGet(wanted.getSpec()::getReplicas);
    if (isOf(NodeRole.BROKER, plan, wanted) || next == now) {
      return;
    }
    if (!ofZooKeeper) {
      checkControllers(plan, Ownership.named(wanted), now, refused);
    } else if (Math.min(next, now) < ZooKeeperResizer.MIN_SERVERS) {
      refused.add(
          resizeRefusal(
              Ownership.named(wanted),
              now,
              "a ZooKeeper ensemble of fewer than "
                  + ZooKeeperResizer.MIN_SERVERS
                  + " servers can't be resized while it runs"));
    }
  }

  private static boolean isOf(NodeRole role, ClusterPlan plan, StatefulSet set) {
    return plan.workload(role)
        .filter(workload -> workload.name().equals(set.getMetadata().getName()))
        .isPresent();
  }

  private static void checkBrokers(ClusterPlan plan, Scaling scaling, List<String> refused) {
    boolean ofQuorum =
        plan.workload(NodeRole.BROKER).orElseThrow().roles().contains(NodeRole.CONTROLLER);
    if (ofQuorum && scaling.desiredReplicas() != scaling.currentReplicas()) {
      checkControllers(
          plan,
          "StatefulSet " + scaling.layout().statefulSet(),
          scaling.currentReplicas(),
          refused);
    }
  }

  private static void checkControllers(
      ClusterPlan plan, String named, int now, List<String> refused) {
    if (!(plan.quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange())) {
      refused.add(
          resizeRefusal(
              named,
              now,
              "controllers can only join and leave a cluster that was created with Kafka 3.9 or"
                  + " later"));
    }
  }

  private static String resizeRefusal(String named, int there, String why) {
    return named
        + ": The number of nodes can't change, because "
        + why
        + ".\n      fix: keep the deployed number, "
        + there;
  }

  private static void checkStorage(
      StatefulSet set,
      StatefulSetSpec there,
      ExistingObjects observed,
      Supplier<Optional<String>> defaultClass,
      List<String> refused) {
    List<PersistentVolumeClaim> claims = VolumeExpansion.templates(set.getSpec());
    List<PersistentVolumeClaim> before = VolumeExpansion.templates(there);
    boolean areSameKind =
        claims.size() == before.size()
            && IntStream.range(0, claims.size())
                .allMatch(
                    i -> isSameKind(set, claims.get(i), before.get(i), observed, defaultClass));
    Optional<String> fix =
        areSameKind
            ? IntStream.range(0, claims.size())
                .filter(i ->
                    VolumeExpansion.isLarger(before.get(i), claims.get(i))
                        && !VolumeExpansion.exceedsVolumes(set, claims.get(i), observed))
                .mapToObj(i ->
                    "keep the size "
                        + before.get(i).getSpec().getResources().getRequests().get("storage")
                        + " in the specification")
                .findFirst()
            : Optional.of(
                claims.size() == 1
                        && before.size() == 1
                        && claims.get(0).getSpec().getStorageClassName() == null
                    ? "name the StorageClass in "
                        + Option.STORAGE
                        + ", since the default class is unknown or not the present one"
                    : "keep the deployed storage, or restore a backup into a cluster of another name. Only nodes that have exactly one volume, and keep it, can move to another one");
    fix.ifPresent(text ->
        refused.add(
            Ownership.named(set)
                + ": The storage can't change from "
                + storage(there)
                + " to "
                + storage(set.getSpec())
                + "."
                + (areSameKind ? "" : presentClasses(set, observed))
                + "\n      fix: "
                + text));
  }

  private static void check(
      String named, StatefulSetSpec wanted, StatefulSetSpec there, List<String> refused) {
    if (!Objects.equals(wanted.getServiceName(), there.getServiceName())
        || !Objects.equals(
            wanted.getSelector().getMatchLabels(), there.getSelector().getMatchLabels())) {
      refused.add(
          named
              + ": Kubernetes can't change the serviceName or the selector of a StatefulSet."
              + " The deployed values are "
              + there.getServiceName()
              + " and "
              + there.getSelector().getMatchLabels()
              + ".\n      fix: keep these values, or deploy a new, empty cluster under another name");
    }
  }

  /** Checks whether a template keeps its class, or gets the one that its claims already have. */
  private static boolean isSameKind(
      StatefulSet set,
      PersistentVolumeClaim wanted,
      PersistentVolumeClaim there,
      ExistingObjects observed,
      Supplier<Optional<String>> defaultClass) {
    return wanted.getMetadata().getName().equals(there.getMetadata().getName())
        && (VolumeExpansion.haveSameClass(wanted, there)
            || Optional.ofNullable(wanted.getSpec().getStorageClassName())
                .or(defaultClass)
                .filter(name -> classes(set, wanted, observed).equals(List.of(name)))
                .isPresent());
  }

  /** Returns the different classes of a template's claims. The empty name stands for no class. */
  private static List<String> classes(
      StatefulSet set, PersistentVolumeClaim template, ExistingObjects observed) {
    return VolumeExpansion.claimsOfPods(set, template, observed).stream()
        .map(claim -> Objects.requireNonNullElse(claim.getSpec().getStorageClassName(), ""))
        .distinct()
        .sorted()
        .toList();
  }

  private static String presentClasses(StatefulSet set, ExistingObjects observed) {
    String classes =
        VolumeExpansion.templates(set.getSpec()).stream()
            .flatMap(template -> classes(set, template, observed).stream())
            .distinct()
            .map(name -> name.isEmpty() ? "no class" : "the class " + name)
            .collect(Collectors.joining(" and "));
    return classes.isEmpty() ? "" : " The existing claims have " + classes + ".";
  }

  private static String storage(StatefulSetSpec spec) {
    List<String> volumes =
        VolumeExpansion.templates(spec).stream().map(UnsupportedChanges::storage).toList();
    return volumes.isEmpty() ? "ephemeral storage" : String.join(" and ", volumes);
  }

  private static String storage(PersistentVolumeClaim claim) {
    String storageClass = claim.getSpec().getStorageClassName();
    Quantity size = claim.getSpec().getResources().getRequests().get("storage");
    return "volume '"
        + claim.getMetadata().getName()
        + "' ("
        + (size == null ? "unknown size" : size.toString())
        + ")"
        + (storageClass == null
            ? ""
            : storageClass.isEmpty() ? " without a class" : " of class " + storageClass);
  }

  /**
   * Refuses a change during a takeover, since it would end the way back.
   *
   * @param takeover the ConfigMap that exists during a takeover
   */
  static void requireNoTakeover(String cluster, Optional<ConfigMap> takeover) {
    if (takeover.isPresent()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          "Cluster '"
              + cluster
              + "': the takeover isn't finished, and a deployment would make a rollback to the Helm release impossible; nothing was changed"
              + "\n  fix: continue, finish or roll back the takeover, with the program that has begun it");
    }
  }

  /** Refuses to export a stage whose objects must not be applied without a deployment. */
  public static void requireExportable(ClusterSpec stage) {
    if (stage.migration().isPresent()) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          "Cluster '"
              + stage.name()
              + "': a migration to KRaft has no manifests, since its phases need checks and changes in ZooKeeper\n  fix: use "
              + Operation.DEPLOY);
    }
  }
}
