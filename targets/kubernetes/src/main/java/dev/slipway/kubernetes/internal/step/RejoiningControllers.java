package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.problem.KafkaRequestException;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Adds controllers to the quorum again that have lost their data. They aren't ready until they
 * vote, so this has to happen while a deployment waits for them.
 */
final class RejoiningControllers {
  private static final Duration INTERVAL = Duration.ofSeconds(5);
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration CHANGE = Duration.ofSeconds(15);

  private final KubernetesAccess access;
  private final DeployContext context;
  private final Deadline pause = Deadline.exact(INTERVAL);

  RejoiningControllers(KubernetesAccess access, DeployContext context) {
    this.access = access;
    this.context = context;
  }

  /** Tries once, if an attempt is due. */
  void poll(Map<String, Pod> pods) {
    ClusterPlan plan = access.plan();
    if (!pause.passed()
        || !(plan.quorum() instanceof QuorumPlan.Kraft kraft && kraft.canChange())) {
      return;
    }
    Set<Integer> members = kraft.members().stream().map(VoterPlan::id).collect(Collectors.toSet());
    List<Integer> unready =
        plan.workloads().stream()
            .filter(workload -> workload.roles().contains(NodeRole.CONTROLLER))
            .flatMap(workload -> workload.nodes().stream())
            .filter(node ->
                members.contains(node.id())
                    && has(pods, node, pod -> PodHealth.runs(pod) && !PodHealth.isReady(pod)))
            .map(NodePlan::id)
            .toList();
    if (unready.isEmpty()
        || plan.brokers().stream().noneMatch(broker -> has(pods, broker, PodHealth::isReady))) {
      return;
    }
    ControllerLook status = access.quorum(plan.voters(), RESPONSE_TIMEOUT);
    if (!Collections.disjoint(unready, status.strangers())
        || !Collections.disjoint(unready, status.behind())) {
      // New controllers join later, when the configuration lists them.
      List<VoterPlan> voters =
          plan.voters().stream()
              .filter(
                  voter -> members.contains(voter.id()) || !status.strangers().contains(voter.id()))
              .toList();
      context.requests().run(() -> ensure(voters));
    }
    pause.restart();
  }

  private static boolean has(Map<String, Pod> pods, NodePlan node, Predicate<Pod> state) {
    return Optional.ofNullable(pods.get(node.name())).filter(state).isPresent();
  }

  private void ensure(List<VoterPlan> voters) {
    try (ClusterAdmin admin = access.admin()) {
      List<String> changed = admin.ensureMembers(voters, CHANGE);
      if (!changed.isEmpty()) {
        context
            .tracker()
            .report(
                "controllers",
                "the voters of the KRaft quorum have changed: node "
                    + String.join(", node ", changed));
      }
    } catch (KafkaRequestException e) {
      context
          .tracker()
          .report(
              "controllers",
              "controllers that lost their data can't rejoin the KRaft quorum yet: "
                  + e.getMessage());
    }
  }
}
