package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.engine.review.SpecChanges;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The objects that a cluster will have after its takeover, beside those that it has.
 *
 * @param spec the specification of the user
 * @param rendered the plan and the objects, with the protocol of the running brokers
 */
record TakeoverPlan(ForeignCluster foreign, ClusterSpec spec, RenderedPlan rendered) {

  /**
   * Plans a takeover.
   *
   * @throws InvalidPlanException if the specification has errors
   */
  static TakeoverPlan of(ForeignCluster foreign, ClusterSpec spec, TargetContext target) {
    ClusterSpec held =
        foreign
            .protocol()
            .flatMap(BrokerProtocol::of)
            .filter(
                running -> !ProtocolSetting.effective(spec.kafka()).equals(Optional.of(running)))
            .map(running ->
                spec.toBuilder()
                    .kafka(kafka -> kafka.setting(ProtocolSetting.NAME, running.toString()))
                    .build())
            .orElse(spec);
    return new TakeoverPlan(
        foreign,
        spec,
        RenderedPlan.of(
            Planner.plan(held, foreign.facts()),
            target.version(),
            target.providers(),
            target.options().patches()));
  }

  ClusterPlan plan() {
    return rendered.plan();
  }

  boolean holdsProtocol() {
    return !plan().spec().equals(spec);
  }

  /** Returns the object that takes the place of an existing one. */
  Optional<HasMetadata> successor(HasMetadata existing) {
    return rendered.manifests().objects().stream()
        .filter(object -> Ownership.named(object).equals(Ownership.named(existing)))
        .findFirst();
  }

  /** Checks whether an object takes the place of an existing one. */
  boolean replaces(HasMetadata object) {
    return foreign.objects().stream()
        .anyMatch(existing -> Ownership.named(object).equals(Ownership.named(existing)));
  }

  /** Returns all changes of a takeover that hasn't begun. */
  ChangeSet changes(SpecJson json) {
    List<ChangeStep> steps = new ArrayList<>();
    steps.add(
        new ChangeStep(
            Step.Kind.ADOPT,
            "release " + foreign.release(),
            foreign.objects().stream()
                .filter(object -> successor(object).isPresent())
                .map(object ->
                    object instanceof StatefulSet
                        ? ChangeItem.of(Action.REMOVE, object, ChangeReason.ORPHANED.of())
                        : ChangeItem.of(Action.PATCH, object, ChangeReason.LABELED.of()))
                .toList()));
    steps.add(objects(Step.Kind.SERVICES, object -> object instanceof Service));
    steps.add(
        objects(
            Step.Kind.OBJECTS,
            object -> !(object instanceof Service || object instanceof StatefulSet)));
    steps.add(objects(Step.Kind.WORKLOADS, object -> object instanceof StatefulSet));
    List<ChangeItem> restarts = new ArrayList<>();
    for (WorkloadPlan nodes : plan().workloads()) {
      steps.add(new ChangeStep(Step.Kind.RESTART, nodes.name(), restarts(nodes)));
      restarts.addAll(restarts(nodes));
    }
    return new ChangeSet(
        steps,
        options(json),
        List.of(),
        restarts.stream()
            .flatMap(restart -> restart.subject().resource().stream())
            .collect(Collectors.toSet()),
        risks(json),
        List.of(),
        "",
        plan().warnings());
  }

  private List<ChangeItem> restarts(WorkloadPlan nodes) {
    return nodes.nodes().stream()
        .map(node ->
            ChangeItem.of(
                Action.RESTART,
                ChangeSubject.node(plan(), nodes.role(), node.name()),
                ChangeReason.OTHER_IMAGE.of(nodes.image())))
        .toList();
  }

  private OptionChanges options(SpecJson json) {
    List<OptionChange> lines = new ArrayList<>();
    if (!foreign.version().equals(spec.kafka().version())) {
      lines.add(
          new OptionChange.OfValue(
              ValueChange.of(
                  ValueChange.Kind.FIELD,
                  FieldPath.of("Kafka"),
                  foreign.version(),
                  spec.kafka().version()),
              List.of(ChangeReason.FINISH_FINALIZES.of())));
    }
    lines.add(
        new OptionChange.Remark(
            ChangeReason.FORMER_IMAGES.of(
                foreign.all(StatefulSet.class).stream()
                    .flatMap(set -> set.getSpec().getTemplate().getSpec().getContainers().stream())
                    .map(Container::getImage)
                    .distinct()
                    .collect(Collectors.joining(", ")))));
    lines.addAll(new SpecChanges(foreign.spec(), spec, json).changes().lines());
    return new OptionChanges(lines, List.of());
  }

  private ChangeStep objects(Step.Kind kind, Predicate<HasMetadata> which) {
    return new ChangeStep(
        kind,
        "",
        rendered.manifests().objects().stream()
            .filter(which)
            .map(object ->
                replaces(object) && !(object instanceof StatefulSet)
                    ? ChangeItem.of(Action.PATCH, object, ChangeReason.NOT_APPLIED.of())
                    : ChangeItem.of(
                        Action.CREATE,
                        object,
                        (replaces(object) ? ChangeReason.ADOPTS_PODS : ChangeReason.MISSING).of()))
            .toList());
  }

  private List<ChangeRisk> risks(SpecJson json) {
    List<ChangeRisk> risks = new ArrayList<>();
    List<String> single =
        foreign.spec().kafka().topics().stream()
            .filter(topic -> topic.replicas().orElse(0) == 1)
            .map(TopicSpec::name)
            .toList();
    List<ChangeItem> restarts = restarts(plan().workload(NodeRole.BROKER).orElseThrow());
    if (plan().brokers().size() == 1) {
      risks.add(ChangeRisk.ofChanges(RiskCode.ONLY_BROKER_RESTARTS, restarts));
    } else if (!single.isEmpty()) {
      risks.add(ChangeRisk.ofChanges(RiskCode.OFFLINE_TOPICS, restarts).naming(single));
    }
    if (plan().brokers().size() > 1
        && SettingValues.limit(
                Optional.ofNullable(
                    spec.kafka().settings().get("offsets.topic.replication.factor")),
                0)
            == 1) {
      risks.add(ChangeRisk.ofChanges(RiskCode.OFFLINE_OFFSETS, restarts));
    }
    risks.addAll(SpecRisks.of(Planner.adopt(foreign.spec(), foreign.facts()), plan(), json));
    return risks;
  }
}
