package dev.slipway.kubernetes.internal.takeover;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Summary;
import dev.slipway.kubernetes.internal.json.JsonLeaves;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.review.SpecChanges;
import dev.slipway.kubernetes.internal.review.SpecRisks;
import dev.slipway.kubernetes.internal.session.Ownership;
import dev.slipway.kubernetes.internal.session.TargetContext;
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
  private static final int MAX_NAMES = 10;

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
            .filter(running -> !BrokerProtocol.of(spec.kafka()).equals(Optional.of(running)))
            .map(
                running ->
                    spec.toBuilder()
                        .kafka(kafka -> kafka.setting(BrokerProtocol.SETTING, running.toString()))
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
  Changes changes(SpecJson json) {
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            Step.Kind.ADOPT,
            "release " + foreign.release(),
            foreign.objects().stream()
                .filter(object -> successor(object).isPresent())
                .map(
                    object ->
                        object instanceof StatefulSet
                            ? new Changes.Change(
                                Changes.Action.REMOVE,
                                Ownership.named(object),
                                "its pods keep running; they and their claims get the label of the cluster")
                            : new Changes.Change(
                                Changes.Action.PATCH,
                                Ownership.named(object),
                                "it gets the label of the cluster"))
                .toList()));
    steps.add(objects(Step.Kind.SERVICES, object -> object instanceof Service));
    steps.add(
        objects(
            Step.Kind.OBJECTS,
            object -> !(object instanceof Service || object instanceof StatefulSet)));
    steps.add(objects(Step.Kind.WORKLOADS, object -> object instanceof StatefulSet));
    for (WorkloadPlan nodes : plan().workloads()) {
      steps.add(
          new Step(
              Step.Kind.RESTART,
              nodes.name(),
              nodes.nodes().stream()
                  .map(
                      node ->
                          new Changes.Change(
                              Changes.Action.RESTART,
                              "Pod " + node.name(),
                              "it will run " + nodes.image() + " on its volume"))
                  .toList()));
    }
    List<String> options =
        new ArrayList<>(
            List.of(
                "Kafka "
                    + JsonLeaves.change(foreign.version(), spec.kafka().version(), false)
                    + "; finish() finalizes an upgrade"));
    options.removeIf(line -> foreign.version().equals(spec.kafka().version()));
    options.add(
        "rollBack() starts the former images again, so they must still be available: "
            + foreign.all(StatefulSet.class).stream()
                .flatMap(set -> set.getSpec().getTemplate().getSpec().getContainers().stream())
                .map(Container::getImage)
                .distinct()
                .collect(Collectors.joining(", ")));
    options.addAll(new SpecChanges(foreign.spec(), spec, json).lines());
    return new Changes(
        steps, new Summary(options, plan().nodes().size(), risks(json), ""), plan().warnings());
  }

  private Step objects(Step.Kind kind, Predicate<HasMetadata> which) {
    return new Step(
        kind,
        "",
        rendered.manifests().objects().stream()
            .filter(which)
            .map(
                object ->
                    replaces(object) && !(object instanceof StatefulSet)
                        ? new Changes.Change(
                            Changes.Action.PATCH,
                            Ownership.named(object),
                            "it was not applied by Slipway")
                        : new Changes.Change(
                            Changes.Action.CREATE,
                            Ownership.named(object),
                            replaces(object) ? "it adopts the running pods" : "it does not exist"))
            .toList());
  }

  private List<Risk> risks(SpecJson json) {
    List<Risk> risks = new ArrayList<>();
    List<String> single =
        foreign.spec().kafka().topics().stream()
            .filter(topic -> topic.replicas().orElse(0) == 1)
            .map(TopicSpec::name)
            .toList();
    if (plan().brokers().size() == 1) {
      risks.add(new Risk(Risk.Kind.INTERRUPTS_CLIENTS, "the only broker restarts"));
    } else if (!single.isEmpty()) {
      risks.add(
          new Risk(
              Risk.Kind.INTERRUPTS_CLIENTS,
              "topics with one replica are offline while their broker restarts: "
                  + ShortList.of(single, MAX_NAMES)));
    }
    if (plan().brokers().size() > 1
        && SettingValues.limit(
                Optional.ofNullable(
                    spec.kafka().settings().get("offsets.topic.replication.factor")),
                0)
            == 1) {
      risks.add(
          new Risk(
              Risk.Kind.INTERRUPTS_CLIENTS,
              "__consumer_offsets has one replica, so consumer groups wait while their coordinator restarts"));
    }
    risks.addAll(SpecRisks.of(Planner.adopt(foreign.spec(), foreign.facts()), plan(), json));
    return risks;
  }
}
