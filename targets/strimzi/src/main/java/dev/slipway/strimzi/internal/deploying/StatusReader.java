package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.facts.MachineFacts.State;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.ClusterStatus.NodeStatus;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.HolderSteps;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.write.TerminatingClaim;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Reads the status of a cluster for its page. */
public record StatusReader(TargetContext target, ClusterPlan plan) {
  public ClusterStatus read(Optional<VerificationReport> verification) {
    Map<String, Pod> pods = pods();
    List<NodeStatus> nodes = new ArrayList<>();
    for (WorkloadPlan workload : plan.workloads()) {
      for (NodePlan node : workload.nodes()) {
        Optional<Pod> pod = Optional.ofNullable(pods.get(node.name()));
        ClusterNode.State state =
            pod.filter(PodHealth::runs).isPresent()
                ? ClusterNode.State.RUNNING
                : ClusterNode.State.STOPPED;
        String problem =
            pod.map(found -> PodHealth.of(found).map(PodHealth::reason).orElse(""))
                .orElse("its pod does not exist");
        nodes.add(
            new NodeStatus(
                new OperatedNode(
                    node.name(),
                    workload.role(),
                    node.id(),
                    state,
                    () -> pod.map(diagnosis()::log).orElse(List.of())),
                state,
                problem,
                false,
                false));
      }
    }
    HolderSteps steps = Call.stepsOfLivingHolder(target);
    return new ClusterStatus(plan, nodes, steps.completed(), steps.remaining(), verification);
  }

  public Diagnosis diagnose() {
    Map<String, Pod> pods = pods();
    ResourceClient client = ResourceClient.of(target.writer(), Names.of(plan.spec()));
    return new Diagnosis(
        plan.name(),
        TerminatingClaim.addTo(
            diagnosis().ofAll(plan, pods),
            TerminatingClaim.of(client.claims(client.names().selector()), pods.values()),
            Set.of()),
        List.of());
  }

  private PodDiagnosis diagnosis() {
    return new PodDiagnosis(target.client(), plan.spec().namespaces().kafka());
  }

  private Map<String, Pod> pods() {
    return ResourceClient.of(target.writer(), Names.of(plan.spec())).pods().stream()
        .collect(Collectors.toMap(pod -> pod.getMetadata().getName(), pod -> pod));
  }

  /** A node as the page shows it. Only the operator starts and stops it. */
  private record OperatedNode(
      String name, NodeRole role, int id, State state, Supplier<List<String>> log)
      implements ClusterNode {
    @Override
    public List<String> lastLogLines() {
      return log.get();
    }

    @Override
    public void start() {
      throw refusal();
    }

    @Override
    public void stop() {
      throw refusal();
    }

    @Override
    public void kill() {
      throw refusal();
    }

    @Override
    public void pause() {
      throw refusal();
    }

    @Override
    public void resume() {
      throw refusal();
    }

    private UnsupportedOperationException refusal() {
      return new UnsupportedOperationException(
          name
              + ": This node is controlled by the Strimzi operator, so Slipway can't stop, start or pause it.\n  fix: use EmbeddedTarget or KubernetesTarget to control nodes");
    }
  }
}
