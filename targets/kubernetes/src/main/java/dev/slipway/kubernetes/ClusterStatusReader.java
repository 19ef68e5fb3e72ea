package dev.slipway.kubernetes;

import dev.slipway.core.internal.page.PageSource;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.ClusterStatus.NodeStatus;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.HolderSteps;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.observe.StateReader;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodLog;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.engine.node.ServerPod;
import dev.slipway.kubernetes.internal.step.await.ClusterDiagnoser;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Reads the status of a cluster from its pods and its Lease. It follows later deployments, also
 * those of other processes.
 */
record ClusterStatusReader(
    TargetContext target, Supplier<Optional<VerificationReport>> verification)
    implements PageSource {

  @Override
  public ClusterStatus get() {
    ClusterPlan plan = new StateReader(target).plan();
    Map<String, Pod> pods = new ManagedStatusReader(target).pods(plan);
    Map<String, String> problems = new HashMap<>();
    if (!PodNames.nodes(plan).stream()
        .map(pods::get)
        .allMatch(pod -> pod != null && PodHealth.isReady(pod))) {
      try (KubernetesAccess access = new KubernetesAccess(target, plan)) {
        ClusterDiagnoser.of(target.client(), access, () -> HeldUpgrade.read(target))
            .nodes()
            .forEach(failure -> problems.put(failure.node(), failure.reason()));
      }
    }
    HolderSteps steps = Call.stepsOfLivingHolder(target);
    return new ClusterStatus(
        plan,
        ServerPod.of(target, plan).stream()
            .map(node ->
                new NodeStatus(
                    node,
                    ServerPod.state(pods.get(node.name())),
                    problems.getOrDefault(node.name(), ""),
                    true,
                    false))
            .toList(),
        steps.completed(),
        // A change holds the Lease before it knows its steps.
        steps.isAlive() && steps.completed().isEmpty() && steps.remaining().isEmpty()
            ? List.of("prepare the change")
            : steps.remaining(),
        verification.get());
  }

  @Override
  public Optional<String> unfinishedChange() {
    return target
        .cluster()
        .state(target.client())
        .filter(ClusterState::isUnfinished)
        .map(unfinished -> new ManagedStatusReader(target).read())
        .filter(status -> status.phase() == ManagedClusterStatus.Phase.FAILED)
        .flatMap(ManagedClusterStatus::lastFailure)
        .map(ManagedClusterStatus.Failure::message);
  }

  @Override
  public List<String> logLines(ClusterPlan plan, ClusterNode node, int max) {
    return PodLog.tail(
        target.client(), PodNames.namespace(plan, node.role()), node.name(), node.role(), max);
  }

  @Override
  public Optional<String> logLocation(ClusterPlan plan, ClusterNode node) {
    return Optional.of(
        "kubectl logs -n %s %s -c %s"
            .formatted(PodNames.namespace(plan, node.role()), node.name(), node.role().word()));
  }
}
