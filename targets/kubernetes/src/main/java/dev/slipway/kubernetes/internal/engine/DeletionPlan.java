package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step.Kind;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.ClusterClaims;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.engine.review.StepRisks;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The existing objects that a deletion removes, and the order of its steps. Objects that are
 * already being deleted are left out, except workloads and their pods, since the deletion waits for
 * their end.
 *
 * @param plan the plan of the cluster
 * @param observed the existing objects with the label of the cluster
 * @param others further objects of the cluster: those of kinds that exposures and meshes define,
 *     and pods that ran probes
 * @param made the existing namespaces that were created for the cluster
 * @param foreign the objects of others that keep these namespaces, by namespace
 * @param volumes whether volumes are deleted, too
 */
record DeletionPlan(
    ClusterPlan plan,
    ExistingObjects observed,
    List<HasMetadata> others,
    List<Namespace> made,
    Map<String, List<String>> foreign,
    boolean volumes) {
  private static final int MAX_NAMES = 5;

  /** The seconds in which a node whose quorum ends with it can close its logs. */
  private static final long GRACE_OF_COMBINED_NODES = 15;

  /**
   * A step that deletes objects without waiting for their end.
   *
   * @param step the step as it is reported
   * @param objects the objects to delete
   */
  record Removal(ChangeStep step, List<HasMetadata> objects) {}

  /**
   * Returns the test for the objects that don't keep a namespace of the cluster.
   *
   * @param others the objects of the cluster that may lack its label
   */
  static Predicate<HasMetadata> belongsTo(ClusterPlan plan, List<HasMetadata> others) {
    List<String> names = others.stream().map(Ownership::named).toList();
    return object ->
        (Ownership.isOf(plan.name(), object)
                && !(object instanceof PersistentVolumeClaim claim
                    && !ClusterClaims.isOfNodes(plan.spec(), claim)))
            || names.contains(Ownership.named(object));
  }

  /** Refuses to keep volumes that no later cluster could use. */
  void requirePossible(Optional<ClusterSpec> stored) {
    if (!volumes && stored.flatMap(ClusterSpec::migration).isPresent()) {
      throw new ApplyException(
          FailureCode.DATA_AT_RISK,
          "Cluster '"
              + plan.name()
              + "': the cluster can't be deleted while it migrates to KRaft, since no later cluster could use its volumes; nothing was changed\n  fix: complete the migration or roll it back, then delete again. If all records may be lost, use "
              + Operation.DELETE_WITH_VOLUMES);
    }
  }

  /**
   * Accepts the removal of dynamic settings that deletes no records, and of the claims and
   * namespaces that this plan lists.
   */
  Acceptance acceptance() {
    Set<ResourceRef> removed = changes().objects().getOrDefault(Action.REMOVE, Set.of());
    return Acceptance.deleting(
            object -> !Acceptance.holdsData(object) || removed.contains(ResourceRef.of(object)))
        .or(effect ->
            effect instanceof Effect.Value value
                && value.delta().subject() instanceof Subject.Settings
                && value.delta().after().isEmpty()
                && !value.deletesRecords());
  }

  /** Returns the steps of the deletion, in order. */
  ChangeSet changes() {
    List<ChangeStep> steps =
        Stream.of(
                removeDynamicConfig().stream(),
                stopMonitoring().stream(),
                plan.inOrderOfEnding().stream().flatMap(workload -> stop(workload).stream()),
                removals().stream().map(Removal::step))
            .flatMap(some -> some)
            .toList();
    return ChangeSet.of(
        steps.isEmpty() ? steps : Stream.concat(steps.stream(), keepNamespaces().stream()).toList(),
        StepRisks.ofDeletion(plan, steps));
  }

  /** Returns the step that names the namespaces with objects of others; empty if there are none. */
  Optional<ChangeStep> keepNamespaces() {
    List<ChangeItem> kept =
        left(made.stream())
            .filter(namespace -> !foreign(namespace).isEmpty())
            .map(namespace ->
                ChangeItem.of(
                    Action.KEEP,
                    namespace,
                    ChangeReason.NOT_EMPTY.of(ShortList.of(foreign(namespace), MAX_NAMES))))
            .toList();
    return kept.isEmpty()
        ? Optional.empty()
        : Optional.of(new ChangeStep(Kind.KEEP_NAMESPACES, "", kept));
  }

  private List<String> foreign(Namespace namespace) {
    return foreign.getOrDefault(namespace.getMetadata().getName(), List.of());
  }

  private Optional<ChangeStep> removeDynamicConfig() {
    return Optional.of(
            new ChangeStep(
                Kind.SETTINGS,
                "brokers",
                List.of(
                    ChangeItem.of(
                        Action.PATCH,
                        ChangeSubject.Part.BROKERS,
                        ChangeReason.DYNAMIC_SETTINGS.of()))))
        .filter(step -> removesDynamicConfig());
  }

  /** Returns the step that stops the monitoring workloads; empty if there are none. */
  Optional<ChangeStep> stopMonitoring() {
    return removal(
            Kind.STOP,
            "monitoring",
            List.of(ChangeReason.CLUSTER_DELETED.of()),
            monitoringWorkloads().stream())
        .map(Removal::step);
  }

  /** Returns the objects that create the pods of exporters and Prometheus. */
  List<HasMetadata> monitoringWorkloads() {
    return Stream.concat(observed.all(StatefulSet.class), others.stream())
        .filter(object -> Ownership.isMonitoring(object) && !Ownership.isCopy(object))
        .toList();
  }

  /** Returns the step that stops a workload; empty if it has ended. */
  Optional<ChangeStep> stop(WorkloadPlan workload) {
    return removal(
            Kind.STOP,
            workload.name(),
            gracePeriod(workload).equals(OptionalLong.of(GRACE_OF_COMBINED_NODES))
                ? List.of(
                    ChangeReason.CLUSTER_DELETED.of(),
                    ChangeReason.GRACE_PERIOD.of(GRACE_OF_COMBINED_NODES))
                : List.of(ChangeReason.CLUSTER_DELETED.of()),
            Stream.concat(
                observed.all(StatefulSet.class).filter(set -> isNamed(workload.name(), set)),
                pods(workload).stream()))
        .map(Removal::step);
  }

  /** Returns the steps that follow when every workload has ended. */
  List<Removal> removals() {
    return Stream.of(
            removal(
                Kind.DISCARD,
                "",
                List.of(ChangeReason.DATA_DELETED.of()),
                volumes
                    ? left(observed.all(PersistentVolumeClaim.class))
                        .filter(claim -> ClusterClaims.isOfNodes(plan.spec(), claim))
                    : Stream.empty()),
            removal(
                Kind.REMOVE,
                "objects",
                List.of(ChangeReason.CLUSTER_DELETED.of()),
                left(Stream.concat(
                        observed.light(),
                        others.stream().filter(object -> !Ownership.isMonitoring(object))))
                    .filter(object -> isOwner(object) || !Ownership.isCopy(object))),
            removal(
                Kind.VACATE,
                "",
                List.of(ChangeReason.CREATED_FOR_CLUSTER.of()),
                left(
                    made.stream()
                        .filter(namespace ->
                            !keepsVolumes(namespace) && foreign(namespace).isEmpty()))))
        .flatMap(Optional::stream)
        .toList();
  }

  /**
   * Checks whether the brokers' dynamic configuration has to be removed before the deletion, and
   * can be. That is the case if the metadata is kept and all brokers are ready.
   */
  boolean removesDynamicConfig() {
    boolean stays =
        plan.quorum() instanceof QuorumPlan.Existing
            || (!volumes && observed.all(PersistentVolumeClaim.class).findAny().isPresent());
    List<String> brokers = PodNames.nodes(plan, NodeRole.BROKER);
    return stays
        && hasQuorum()
        && observed
                .all(Pod.class)
                .filter(pod -> brokers.contains(pod.getMetadata().getName()))
                .filter(PodHealth::isReady)
                .count()
            == brokers.size();
  }

  /** Checks whether the brokers have volumes that stay, and one of them serves. */
  boolean keepsServedRecords() {
    WorkloadPlan brokers = plan.workload(NodeRole.BROKER).orElseThrow();
    return !volumes
        && brokers.spec().storage() instanceof StorageSpec.Persistent
        && hasQuorum()
        && pods(brokers).stream().anyMatch(PodHealth::isReady);
  }

  /** Checks whether most ZooKeeper servers and most controllers are ready. */
  boolean hasQuorum() {
    return plan.workloads().stream()
        .filter(
            nodes -> nodes.role() != NodeRole.BROKER || nodes.roles().contains(NodeRole.CONTROLLER))
        .allMatch(nodes ->
            pods(nodes).stream().filter(PodHealth::isReady).count() >= nodes.minAvailable());
  }

  List<Pod> pods(WorkloadPlan workload) {
    List<String> nodes = PodNames.nodes(plan, workload.role());
    return observed
        .all(Pod.class)
        .filter(pod -> nodes.contains(pod.getMetadata().getName()))
        .toList();
  }

  /**
   * Returns the longest grace period in seconds for brokers that would wait for a quorum that is
   * gone.
   */
  OptionalLong gracePeriod(WorkloadPlan workload) {
    boolean losesQuorum = workload.roles().contains(NodeRole.CONTROLLER) && workload.replicas() > 1;
    if (workload.role() != NodeRole.BROKER || (hasQuorum() && !losesQuorum)) {
      return OptionalLong.empty();
    }
    boolean keepsLogs = !volumes && workload.spec().storage() instanceof StorageSpec.Persistent;
    return OptionalLong.of(hasQuorum() && keepsLogs ? GRACE_OF_COMBINED_NODES : 1);
  }

  private static Optional<Removal> removal(
      Kind kind, String subject, List<Cause> why, Stream<? extends HasMetadata> objects) {
    List<HasMetadata> all = List.copyOf(objects.toList());
    List<ChangeItem> changes =
        all.stream()
            .map(object -> new ChangeItem(Action.REMOVE, ChangeSubject.of(object), why))
            .toList();
    return all.isEmpty()
        ? Optional.empty()
        : Optional.of(new Removal(new ChangeStep(kind, subject, changes), all));
  }

  private static <T extends HasMetadata> Stream<T> left(Stream<T> objects) {
    return objects.filter(object -> object.getMetadata().getDeletionTimestamp() == null);
  }

  private boolean keepsVolumes(Namespace namespace) {
    return !volumes
        && observed
            .all(PersistentVolumeClaim.class)
            .anyMatch(claim -> isNamed(claim.getMetadata().getNamespace(), namespace));
  }

  /**
   * Checks whether an object is the state ConfigMap, by which the cluster can be found and deleted
   * again.
   */
  boolean isOwner(HasMetadata object) {
    return object instanceof ConfigMap && isNamed(OwnerObject.name(plan.name()), object);
  }

  private static boolean isNamed(String name, HasMetadata object) {
    return object.getMetadata().getName().equals(name);
  }
}
