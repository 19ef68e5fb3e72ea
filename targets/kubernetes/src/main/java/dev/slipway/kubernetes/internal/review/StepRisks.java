package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.model.PrintableText;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeItem;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.change.ChangeStep;
import dev.slipway.kubernetes.internal.detail.Cause;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.image.PatchRecord;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.planning.Stage;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.session.PodNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the risks that follow from the steps of a deployment and from the existing objects. */
public record StepRisks(Difference difference, List<ChangeStep> steps, List<Stage> stages) {
  List<ChangeRisk> all() {
    Map<RiskCode, ChangeRisk> risks = new LinkedHashMap<>();
    // Several stages can have the same risk.
    Stream.of(
            ofSteps(Step.Kind.DISCARD, RiskCode.DELETED_VOLUMES),
            ofSteps(Step.Kind.VOLUMES, RiskCode.EXPANDED_VOLUMES),
            ofSteps(Step.Kind.FINALIZE, RiskCode.FINALIZED_UPGRADE),
            stages.stream().flatMap(stage -> stage.risks().stream()),
            ofRestarts().stream())
        .flatMap(some -> some)
        .forEach(risk -> risks.putIfAbsent(risk.code(), risk));
    return Stream.concat(risks.values().stream(), ofPatches(difference).stream()).toList();
  }

  private Stream<ChangeRisk> ofSteps(Step.Kind kind, RiskCode code) {
    return steps.stream()
        .filter(step -> step.kind() == kind)
        .map(step -> ChangeRisk.ofChanges(code, step.changes()));
  }

  /** Returns the restarts of some pods, and those of whole roles in later stages. */
  static List<ChangeItem> restarts(List<ChangeStep> steps, Predicate<NodeRole> roles) {
    return steps.stream()
        .flatMap(step -> step.changes().stream())
        .filter(change -> change.action() == Action.RESTART)
        .filter(
            change ->
                !(change.subject() instanceof ChangeSubject.Node node) || roles.test(node.role()))
        .toList();
  }

  private List<ChangeRisk> ofRestarts() {
    List<ChangeRisk> risks = new ArrayList<>();
    List<ChangeItem> ofBrokers = restarts(steps, NodeRole.BROKER::equals);
    if (difference.losesRecords()) {
      risks.add(ChangeRisk.ofChanges(RiskCode.RECORDS_LOST_BY_RESTART, ofBrokers));
    }
    if (OutdatedPods.losesMetadata(
        difference.rendered(), difference.pods(), difference.observed())) {
      String node = OutdatedPods.quorumNode(difference.rendered());
      List<ChangeItem> all = restarts(steps, role -> true);
      risks.add(ChangeRisk.ofChanges(RiskCode.LOST_METADATA, all, node));
      risks.add(ChangeRisk.ofChanges(RiskCode.MISSING_TOPICS, all, node));
    }
    List<String> brokers = PodNames.nodes(difference.rendered().plan(), NodeRole.BROKER);
    boolean restartsInStages =
        stages.stream().anyMatch(stage -> stage.restarts().contains(NodeRole.BROKER));
    if (brokers.size() == 1 && (restartsInStages || difference.outdated().containsAll(brokers))) {
      risks.add(ChangeRisk.ofChanges(RiskCode.ONLY_BROKER_RESTARTS, ofBrokers));
    }
    return risks;
  }

  /** Returns the patches of earlier deployments that this one lacks. */
  public static List<ChangeRisk> ofPatches(Difference difference) {
    return ofPatches(difference.objects().keySet(), difference.observed());
  }

  public static List<ChangeRisk> ofPatches(
      Collection<HasMetadata> changed, ExistingObjects observed) {
    return changed.stream()
        .flatMap(
            wanted ->
                observed
                    .like(wanted)
                    .map(there -> PatchRecord.undone(there, wanted))
                    .filter(paths -> !paths.isEmpty())
                    .map(paths -> ofPatch(wanted, paths))
                    .stream())
        .toList();
  }

  private static ChangeRisk ofPatch(HasMetadata object, List<String> paths) {
    ChangeItem cause =
        new ChangeItem(
            Action.PATCH,
            ChangeSubject.of(object),
            paths.stream().<Cause>map(ChangeReason.OTHER_VALUES::of).toList());
    return ChangeRisk.ofChanges(RiskCode.UNDONE_PATCH, List.of(cause), ResourceRef.of(object))
        .naming(paths.stream().map(PrintableText::escaped).toList());
  }

  /** Returns the risks of the steps that delete a cluster. */
  public static List<ChangeRisk> ofDeletion(ClusterPlan plan, List<ChangeStep> steps) {
    List<ChangeRisk> risks = new ArrayList<>();
    Set<String> brokers = new HashSet<>(PodNames.nodes(plan, NodeRole.BROKER));
    brokers.add(plan.workload(NodeRole.BROKER).orElseThrow().name());
    for (ChangeStep step : steps) {
      if (step.kind() == Step.Kind.DISCARD) {
        risks.add(ChangeRisk.ofChanges(RiskCode.DELETED_VOLUMES, step.changes()));
      } else if (step.kind() == Step.Kind.VACATE) {
        risks.add(ChangeRisk.ofChanges(RiskCode.DELETED_NAMESPACES, step.changes()));
      } else if (step.kind() == Step.Kind.STOP
          && step.changes().stream()
              .flatMap(change -> change.subject().resource().stream())
              .anyMatch(object -> brokers.contains(object.name()))) {
        risks.add(ChangeRisk.ofChanges(RiskCode.STOPPED_BROKERS, step.changes()));
        if (plan.spec().kafka().storage() instanceof StorageSpec.Ephemeral) {
          risks.add(ChangeRisk.ofChanges(RiskCode.RECORDS_LOST_BY_STOP, step.changes()));
        }
      }
    }
    return risks;
  }
}
