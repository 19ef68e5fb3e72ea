package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import dev.slipway.kubernetes.internal.step.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.step.planning.Stage;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the restarts that lose data or stop all brokers.
 *
 * @param steps the restarts of this stage
 * @param stages the stages that have work
 */
record RestartLosses(Difference difference, List<ChangeStep> steps, List<Stage> stages) {

  List<ChangeRisk> risks() {
    List<ChangeRisk> risks = new ArrayList<>();
    if (difference.losesRecords()) {
      risks.add(ChangeRisk.ofChanges(RiskCode.RECORDS_LOST_BY_RESTART, ofBrokers()));
    }
    if (OutdatedPods.losesMetadata(
        difference.rendered(), difference.pods(), difference.observed(), difference.request())) {
      String node = OutdatedPods.quorumNode(difference.rendered());
      List<ChangeItem> all = restarts(role -> true);
      risks.add(ChangeRisk.ofChanges(RiskCode.LOST_METADATA, all, node));
      risks.add(ChangeRisk.ofChanges(RiskCode.MISSING_TOPICS, all, node));
    }
    List<String> brokers = PodNames.nodes(difference.rendered().plan(), NodeRole.BROKER);
    if (brokers.size() == 1 && restarts(brokers.get(0))) {
      risks.add(ChangeRisk.ofChanges(RiskCode.ONLY_BROKER_RESTARTS, ofBrokers()));
    }
    return risks;
  }

  /** Checks whether a broker restarts in any stage. */
  boolean restarts(String broker) {
    return difference.restarts().containsKey(broker)
        || stages.stream().anyMatch(stage -> stage.restarts().contains(NodeRole.BROKER));
  }

  /** Returns the restarts of brokers, also those of later stages. */
  List<ChangeItem> ofBrokers() {
    return restarts(NodeRole.BROKER::equals);
  }

  private List<ChangeItem> restarts(Predicate<NodeRole> roles) {
    return Stream.concat(
            steps.stream(),
            stages.stream().flatMap(stage -> stage.description().stream()).distinct())
        .flatMap(step -> step.changes().stream())
        .filter(change -> change.action() == Action.RESTART)
        .filter(change ->
            !(change.subject() instanceof ChangeSubject.Node node) || roles.test(node.role()))
        .toList();
  }

  /** Checks whether approved changes have the risk of a pod's end, if it has the only data. */
  static boolean areListed(Pod pod, Difference difference, ChangeSet approved) {
    for (WorkloadPlan nodes : difference.rendered().plan().workloads()) {
      Pod first = difference.pods().get(nodes.nodes().get(0).name());
      if (first != null
          && Objects.equals(first.getMetadata().getUid(), pod.getMetadata().getUid())
          && difference.rendered().isAloneWithoutVolume(nodes.role())) {
        return nodes.role() == NodeRole.BROKER
            ? approved.hasAny(RiskCode.RECORDS_LOST_BY_RESTART)
            : approved.hasAny(
                RiskCode.LOST_METADATA,
                RiskCode.FINALIZED_MIGRATION,
                RiskCode.DELETED_CONTROLLER_VOLUMES);
      }
    }
    return true;
  }
}
