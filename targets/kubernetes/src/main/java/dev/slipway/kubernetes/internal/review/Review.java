package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.apply.NodeRacks;
import dev.slipway.kubernetes.internal.change.ChangeDigest;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.change.OptionChanges;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.image.PatchRecord;
import dev.slipway.kubernetes.internal.observe.ClusterSecrets;
import dev.slipway.kubernetes.internal.observe.DeployedPlan;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.observe.FactsReader;
import dev.slipway.kubernetes.internal.planning.DesiredState;
import dev.slipway.kubernetes.internal.planning.Stage;
import dev.slipway.kubernetes.internal.preflight.ForeignObjectReader;
import dev.slipway.kubernetes.internal.preflight.TerminatingObjects;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.session.Ownership;
import dev.slipway.kubernetes.internal.session.PodNames;
import dev.slipway.kubernetes.internal.session.TargetContext;
import dev.slipway.kubernetes.internal.step.BrokerConfigurator;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.Preconditions;
import dev.slipway.kubernetes.render.OwnerObject;
import dev.slipway.kubernetes.render.SecretSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Describes a deployment before it begins: its steps, what they change in Kafka, and its summary.
 */
public final class Review {
  /** The end of an approval for which a part of the running Kafka couldn't be read. */
  public static final String PARTIAL = "-partial";

  private final DeployContext context;
  private final TargetContext target;
  private final DesiredState stage;
  private final Difference difference;
  private final Optional<ClusterPlan> deployed;
  private final Optional<SpecChanges> options;

  /** The plan after all stages. */
  private final ClusterPlan goal;

  Review(DeployContext context, DesiredState stage, Difference difference) {
    this.context = context;
    this.target = context.target();
    this.stage = stage;
    this.difference = difference;
    this.goal = context.planner().last(stage).plan();
    SecretSource secrets = new ClusterSecrets(context.client());
    this.deployed =
        DeployedSpec.owner(goal.name(), difference.observed().all(ConfigMap.class))
            .flatMap(
                owner ->
                    OwnerObject.spec(owner, target.providers().json(), secrets)
                        .map(
                            spec ->
                                DeployedPlan.of(
                                    owner,
                                    spec,
                                    target.providers(),
                                    secrets,
                                    new FactsReader(target)::readDeployed)));
    this.options =
        deployed.map(
            before -> new SpecChanges(before.spec(), goal.spec(), target.providers().json()));
  }

  /** Returns the changes, with those that would be refused. */
  ChangeSet changes(Preconditions preconditions) {
    // Without the state, the brokers are expected to have the planned listeners.
    Optional<ClusterPlan> running =
        deployed.or(() -> Optional.of(goal).filter(planned -> difference.lacksState()));
    KafkaComparison kafka =
        KafkaComparison.read(
            context,
            difference,
            running,
            goal,
            stage.remaining(true).stream()
                .anyMatch(later -> later.restarts().contains(NodeRole.BROKER)));
    Difference compared =
        difference
            .with(kafka.drift())
            .restarting(kafka.outdated())
            .refusing(ChangeReason.REFUSED_IN_DRY_RUN, preconditions.refusedChanges(difference))
            .refusing(
                ChangeReason.DESCRIBED,
                new ForeignObjectReader(context.client()).withoutStorageClass(difference))
            .refusing(
                ChangeReason.DESCRIBED,
                context.applier().portsOutOfRange(difference.objects().keySet()))
            .refusing(
                ChangeReason.DESCRIBED,
                context.applier().withoutNamespace(difference.objects().keySet()));
    // Only the comparison with Kafka shows the brokers that restart for a changed setting.
    preconditions.requireKeptVolumes(compared);
    List<ChangeStep> steps = new ArrayList<>(DeploymentSteps.changes(compared).steps());

    NodeRacks.of(target, goal)
        .filter(racks -> deployed.isPresent())
        .map(NodeRacks::changes)
        .filter(changes -> !changes.isEmpty())
        .ifPresent(changes -> steps.add(new ChangeStep(Step.Kind.OBJECTS, "for racks", changes)));
    if (!kafka.refusals().isEmpty()) {
      steps.add(new ChangeStep(Step.Kind.TOPICS, "", kafka.refusals()));
    }
    finalization(kafka).ifPresent(steps::add);
    List<Stage> stages = stage.remaining(!steps.isEmpty());
    List<ChangeStep> all = stage.withStages(steps);
    return new ChangeSet(
        all,
        options
            .map(changed -> changed.changesWith(kafka.deltas()))
            .orElseGet(
                () ->
                    running.isEmpty() ? SpecOutline.ofNewCluster(goal.spec()) : OptionChanges.NONE),
        kafka.deltas(),
        restarts(compared, stages),
        running.isEmpty()
            ? List.of()
            : Stream.of(
                    deployed
                        .map(
                            before ->
                                SpecRisks.of(
                                    before,
                                    goal,
                                    options.orElseThrow(),
                                    kafka.deltas(),
                                    kafka.riskContext()))
                        .orElseGet(() -> DeltaRisks.of(kafka.deltas(), kafka.riskContext())),
                    new StepRisks(compared, all, stages).all(),
                    kafka.interruption(StepRisks.restarts(all, NodeRole.BROKER::equals)).stream()
                        .toList())
                .flatMap(List::stream)
                .toList(),
        kafka.notCompared(),
        approval(all) + (kafka.hasFailed() ? PARTIAL : ""),

        // The plan after a migration also has the errors that its phases have made obsolete.
        target
            .skipped()
            .after(
                goal.warnings().stream()
                    .filter(problem -> problem.severity() == Severity.WARNING)
                    .toList()));
  }

  /** Returns the step that raises the features of a cluster that has KRaft or gets it. */
  private Optional<ChangeStep> finalization(KafkaComparison kafka) {
    if (target.options().transition().holdsBeforeFinalizing()
        || !(goal.quorum() instanceof QuorumPlan.Kraft)) {
      return Optional.empty();
    }
    Optional<BrokerProtocol> next = BrokerProtocol.of(goal.spec().kafka());
    Set<String> recorded =
        new DeploymentAnnotations(context.target(), goal).read(AnnotationKey.FEATURES);
    Optional<String> present =
        recorded.contains(BrokerConfigurator.PENDING)
            ? next.map(version -> "unknown")
            : recorded.stream()
                .flatMap(text -> BrokerProtocol.of(text).stream())
                .findFirst()
                .or(() -> deployed.flatMap(before -> BrokerProtocol.of(before.spec().kafka())))
                .filter(used -> next.filter(version -> version.compareTo(used) > 0).isPresent())
                .map(BrokerProtocol::toString);
    return kafka
        .unfinalized()
        .map(BrokerProtocol::toString)
        .or(() -> present)
        .map(
            used ->
                new ChangeStep(
                    Step.Kind.FINALIZE,
                    "the upgrade",
                    List.of(
                        ChangeItem.of(
                            Action.PATCH,
                            ChangeSubject.Part.FEATURES,
                            ChangeReason.OTHER_FEATURES.of(used, next.orElseThrow()),
                            ChangeReason.CAN_BE_HELD.of()))));
  }

  /** Returns the pods that restart in any stage, also those that a later stage removes. */
  private Set<ResourceRef> restarts(Difference compared, List<Stage> stages) {
    Set<ResourceRef> pods = new HashSet<>();
    for (NodeRole role : NodeRole.values()) {
      pods(stage.plan(), role).stream()
          .filter(pod -> compared.outdated().contains(pod.name()))
          .forEach(pods::add);
    }
    // A ZooKeeper server that is removed restarts first if it leads.
    goal.workload(NodeRole.ZOOKEEPER)
        .ifPresent(
            servers ->
                difference.pods().keySet().stream()
                    .filter(
                        pod ->
                            pod.matches(Pattern.quote(servers.name()) + "-\\d+")
                                && !PodNames.nodes(goal).contains(pod))
                    .forEach(
                        pod -> pods.add(ResourceRef.pod(servers.identity().namespace(), pod))));
    for (Stage next : stages) {
      for (NodeRole role : next.restarts()) {
        pods.addAll(pods(goal, role));
        deployed.ifPresent(before -> pods.addAll(pods(before, role)));
      }
    }
    if (deployed.isPresent() && !goal.listenersChangeLive()) {
      // A broker that starts before it has its address restarts for it.
      goal.brokers().stream()
          .filter(
              broker ->
                  broker.listeners().stream()
                      .anyMatch(listener -> listener.advertised().comesLater()))
          .forEach(
              broker ->
                  pods.add(
                      ResourceRef.pod(PodNames.namespace(goal, NodeRole.BROKER), broker.name())));
    }
    return pods;
  }

  private static List<ResourceRef> pods(ClusterPlan plan, NodeRole role) {
    return PodNames.nodes(plan, role).stream()
        .map(pod -> ResourceRef.pod(PodNames.namespace(plan, role), pod))
        .toList();
  }

  /** Returns a digest of the steps, of both specifications, and of the objects. */
  private String approval(List<ChangeStep> steps) {
    return ChangeDigest.of(
        Stream.of(
                Stream.of(goal.spec()).map(target.providers().json()::write),
                deployed.stream().map(before -> target.providers().json().write(before.spec())),
                difference.observed().all(StatefulSet.class).map(set -> set.getMetadata().getUid()),
                difference.objects().keySet().stream().flatMap(this::content))
            .flatMap(texts -> texts),
        steps);
  }

  /** Returns the digest of an object. A new cluster gets a random id, so only its patches count. */
  private Stream<String> content(HasMetadata object) {
    if (deployed.isPresent()) {
      return Stream.of(object.getMetadata().getAnnotations().get(Ownership.APPLIED));
    }
    Optional<String> id =
        goal.quorum().find(QuorumPlan.Kraft.class).flatMap(QuorumPlan.Kraft::clusterId);
    return PatchRecord.values(object, target.providers().serialization()).stream()
        .map(value -> id.map(random -> value.replace(random, "")).orElse(value));
  }

  /** Returns the changes of a difference that is read already. */
  public static ChangeSet of(
      DeployContext context,
      Preconditions preconditions,
      DesiredState stage,
      Difference difference) {
    preconditions.requireKnown(difference);
    if (!TerminatingObjects.areAmong(difference)) {
      preconditions.requirePossible(difference);
    }
    return context
        .target()
        .annotationCache()
        .with(
            DeployedSpec.owner(stage.plan().name(), difference.observed().all(ConfigMap.class)),
            () -> new Review(context, stage, difference).changes(preconditions));
  }
}
