package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.plan.LiveListeners;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeDigest;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.call.consent.StoredApprovals;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.render.image.PatchRecord;
import dev.slipway.kubernetes.internal.step.ClusterInspection;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.Preconditions;
import dev.slipway.kubernetes.internal.step.Work;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.planning.DesiredState;
import dev.slipway.kubernetes.internal.step.planning.Stage;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a deployment before it begins: its steps, what they change in Kafka, and its summary.
 */
public final class Review {
  /** The end of an approval for which a part of the running Kafka couldn't be read. */
  public static final String PARTIAL = "-partial";

  private final ClusterInspection cluster;
  private final TargetContext target;
  private final DesiredState stage;
  private final Difference difference;
  private final Optional<ClusterPlan> deployed;

  /** The plan after all stages. */
  private final ClusterPlan goal;

  private Review(TargetContext target, ClusterInspection cluster) {
    this.cluster = cluster;
    this.target = target;
    this.stage = cluster.stage();
    this.difference = cluster.difference();
    this.goal = cluster.goal();
    this.deployed = cluster.deployed();
  }

  /** Returns the changes of a cluster, with those that would be refused. */
  public static ChangeSet of(ClusterInspection cluster) {
    Preconditions preconditions = new Preconditions(cluster.context());
    preconditions.requireComparable(cluster);
    return new Review(cluster.context().target(), cluster).changes(preconditions);
  }

  private ChangeSet changes(Preconditions preconditions) {
    Work work = DeploymentSteps.inspect(cluster);
    List<ChangeStep> own =
        work.steps().isEmpty()
            ? List.of()
            : withRefusals(work.steps(), preconditions.refusals(cluster));
    List<Stage> stages = stage.remaining(!own.isEmpty());
    List<ChangeStep> staged = stage.withStages(own);
    List<ChangeStep> all = staged.isEmpty() ? completion() : staged;
    Optional<SpecChanges> options =
        deployed.map(
            before -> new SpecChanges(before.spec(), goal.spec(), target.providers().json()));
    boolean isNew = cluster.running().isEmpty();
    List<NotCompared> notCompared = new ArrayList<>();
    List<ChangeRisk> risks =
        isNew
            ? AccessRisks.ofNewCluster(
                goal, () -> VisibleNodes.read(target.client(), notCompared::add))
            : risks(work, options, stages);
    notCompared.addAll(cluster.notCompared());
    List<ChangeRisk> unspecified =
        cluster.requested().unspecified(risks, cluster::rotatedPasswords);
    ChangeSet.Consent consent = consent(risks, unspecified);
    return new ChangeSet(
        all,
        options
            .map(changed -> changed.changesWith(work.inKafka()))
            .orElseGet(() -> isNew ? SpecOutline.ofNewCluster(goal.spec()) : OptionChanges.NONE),
        work.inKafka(),
        restarts(work, stages),
        risks,
        notCompared,
        // The rest of an approved change has its approval, also while pods are still starting.
        consent.begunApprovals().stream()
            .min(Comparator.naturalOrder())
            .orElseGet(() ->
                (isNew ? approvalOfNewCluster(all) : approval(all, !unspecified.isEmpty()))
                    + (notCompared.stream().anyMatch(NotCompared::isFailure) ? PARTIAL : "")),
        warnings(),
        consent);
  }

  private List<Problem> warnings() {
    return target
        .skipped()
        .after(
            Stream.concat(
                    // The plan after a migration also has the errors that its phases have made
                    // obsolete.
                    goal.warnings().stream()
                        .filter(problem -> problem.severity() == Severity.WARNING),
                    deployed.stream()
                        .flatMap(before -> RemainingWork.of(before.spec(), goal.spec()).stream()))
                .toList());
  }

  private ChangeSet.Consent consent(List<ChangeRisk> risks, List<ChangeRisk> unspecified) {
    List<String> end =
        Stream.concat(Stream.of(cluster.renderedGoal().state().digest()), patches()).toList();
    return new ChangeSet.Consent(
        cluster.requested().unrequested(risks, cluster::rotatedPasswords),
        target.skipped().kept(),
        Optional.of(StoredApprovals.of(end, cluster.state(), risks, unspecified)));
  }

  /** Returns the step for an interrupted call that has left only its records. */
  private List<ChangeStep> completion() {
    boolean hasAllTopics = target.admission().updateScope().topics().isEmpty();
    return cluster.state().stream()
        .filter(state ->
            hasAllTopics ? state.isUnfinished() : state.read(StateField.UNFINISHED).isPresent())
        .map(Review::completionOf)
        .toList();
  }

  /** Returns the step that removes the records of an interrupted call from a state. */
  static ChangeStep completionOf(ClusterState state) {
    return new ChangeStep(
        Step.Kind.OBJECTS,
        "",
        List.of(ChangeItem.of(Action.PATCH, state.object(), ChangeReason.INTERRUPTED_CHANGE.of())));
  }

  /** Marks the changes of refused objects, and appends the other refusals. */
  private static List<ChangeStep> withRefusals(List<ChangeStep> steps, List<ChangeStep> refusals) {
    Map<ChangeSubject, ChangeItem> ofObjects = new HashMap<>();
    List<ChangeStep> others = new ArrayList<>();
    for (ChangeStep step : refusals) {
      if (step.changes().stream().allMatch(item -> item.subject().resource().isPresent())) {
        step.changes().forEach(item -> ofObjects.putIfAbsent(item.subject(), item));
      } else {
        others.add(step);
      }
    }
    UnaryOperator<ChangeItem> mark =
        item -> Optional.ofNullable(ofObjects.get(item.subject())).map(item::refused).orElse(item);
    return Stream.concat(
            steps.stream()
                .map(step ->
                    new ChangeStep(
                        step.kind(), step.subject(), step.changes().stream().map(mark).toList())),
            others.stream())
        .toList();
  }

  private List<ChangeRisk> risks(Work work, Optional<SpecChanges> options, List<Stage> stages) {
    List<ChangeRisk> risks =
        new ArrayList<>(
            options
                .map(changed ->
                    SpecRisks.of(
                        deployed.orElseThrow(),
                        goal,
                        changed,
                        work.inKafka(),
                        cluster.riskContext()))
                .orElseGet(() -> DeltaRisks.of(work.inKafka(), cluster.riskContext())));
    risks.addAll(cluster.requested().ofRestoredAcls(work.inKafka()));
    Set<RemovedCertificate> removed =
        StateValues.of(cluster.state()).read(StateField.REMOVED_CERTIFICATES);
    deployed.ifPresent(
        before -> risks.addAll(ReusedNames.of(before, goal, removed, Instant.now())));
    Set<RiskCode> known = new HashSet<>();
    // Several stages can have the same risk.
    Stream.concat(work.risks().stream(), stages.stream().flatMap(next -> next.risks().stream()))
        .filter(risk -> known.add(risk.code()))
        .forEach(risks::add);
    risks.addAll(StepRisks.ofPatches(difference));
    return risks;
  }

  /** Returns the pods that restart in any stage, also those that a later stage removes. */
  private Set<ResourceRef> restarts(Work work, List<Stage> stages) {
    Set<ResourceRef> pods =
        new HashSet<>(ChangeSet.of(work.steps()).objects().getOrDefault(Action.RESTART, Set.of()));
    // A ZooKeeper server that is removed restarts first if it leads.
    goal.workload(NodeRole.ZOOKEEPER)
        .ifPresent(servers ->
            difference.pods().keySet().stream()
                .filter(pod ->
                    pod.matches(Pattern.quote(servers.name()) + "-\\d+")
                        && !PodNames.nodes(goal).contains(pod))
                .forEach(pod -> pods.add(ResourceRef.pod(servers.identity().namespace(), pod))));
    for (Stage next : stages) {
      for (NodeRole role : next.restarts()) {
        pods.addAll(pods(goal, role));
        deployed.ifPresent(before -> pods.addAll(pods(before, role)));
      }
    }
    if (deployed.isPresent() && !LiveListeners.canChange(goal)) {
      // A broker that starts before it has its address restarts for it.
      goal.brokers().stream()
          .filter(broker ->
              broker.listeners().stream().anyMatch(listener -> listener.advertised().comesLater()))
          .forEach(broker ->
              pods.add(ResourceRef.pod(PodNames.namespace(goal, NodeRole.BROKER), broker.name())));
    }
    return pods;
  }

  private static List<ResourceRef> pods(ClusterPlan plan, NodeRole role) {
    return PodNames.nodes(plan, role).stream()
        .map(pod -> ResourceRef.pod(PodNames.namespace(plan, role), pod))
        .toList();
  }

  /**
   * Returns a digest of the steps, of both specifications, and of the objects. It stays the same
   * when the namespaces are applied, since the state can store the approval only afterwards.
   */
  private String approval(List<ChangeStep> steps, boolean undoesManualChanges) {
    return ChangeDigest.of(
        Stream.of(
                Stream.of(goal.spec()).map(target.providers().json()::write),
                deployed.stream().map(before -> target.providers().json().write(before.spec())),
                difference.observed().all(StatefulSet.class).map(set -> set.getMetadata().getUid()),
                Stream.concat(
                        difference.rendered().objects().stream()
                            .filter(Namespace.class::isInstance),
                        difference.objects().keySet().stream()
                            .filter(object -> !(object instanceof Namespace)))
                    .flatMap(this::content),
                // The same manual change can recur, but each deployment writes the state.
                cluster
                    .state()
                    .filter(any -> undoesManualChanges)
                    .map(ClusterState::version)
                    .stream())
            .flatMap(texts -> texts),
        steps.stream().filter(step -> !isAppliedNamespace(step)).toList());
  }

  private static boolean isAppliedNamespace(ChangeStep step) {
    return step.kind() == Step.Kind.NAMESPACES
        && step.changes().stream().allMatch(change -> change.action() == Action.PATCH);
  }

  /**
   * Returns the digest of an object. Without a state, the cluster may get a random id, so only its
   * patches count.
   */
  private Stream<String> content(HasMetadata object) {
    return deployed.isPresent()
        ? Stream.of(object.getMetadata().getAnnotations().get(Ownership.APPLIED))
        : patches(object);
  }

  /**
   * Returns the digest of the goal of a new cluster, and of what it removes or refuses. It stays
   * the same while objects are created, since no state can store the approval until then.
   */
  private String approvalOfNewCluster(List<ChangeStep> steps) {
    return ChangeDigest.of(
        Stream.concat(Stream.of(target.providers().json().write(goal.spec())), patches()),
        steps.stream()
            .map(step ->
                new ChangeStep(
                    step.kind(),
                    step.subject(),
                    step.changes().stream()
                        .filter(change ->
                            change.action() == Action.REMOVE || change.action() == Action.REFUSE)
                        .toList()))
            .filter(step -> !step.changes().isEmpty())
            .toList());
  }

  /** Returns the values that patches set in the objects of the goal. */
  private Stream<String> patches() {
    return cluster.renderedGoal().objects().stream().flatMap(this::patches).distinct().sorted();
  }

  private Stream<String> patches(HasMetadata object) {
    Optional<String> id =
        goal.quorum().find(QuorumPlan.Kraft.class).flatMap(QuorumPlan.Kraft::clusterId);
    return PatchRecord.values(object, target.providers().serialization()).stream()
        .map(value -> id.map(random -> value.replace(random, "")).orElse(value));
  }
}
