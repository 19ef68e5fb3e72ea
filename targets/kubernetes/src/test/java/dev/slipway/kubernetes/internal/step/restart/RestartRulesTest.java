package dev.slipway.kubernetes.internal.step.restart;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRulesTest {
  private static RestartRules rules(ClusterSpec spec, NodeRole role, String serving) {
    return new RestartRules(
        plan(spec).workload(role).orElseThrow(),
        name -> name.matches(serving),
        name -> name.endsWith("-2"));
  }

  @Test
  void restartsAtOnceOnlyNodesThatNothingNeeds() {
    RestartRules withVolumes = rules(zookeeper(1, 4), NodeRole.BROKER, ".*-0");
    RestartRules inMemory =
        rules(withoutVolumes(zookeeper(1, 4), NodeRole.BROKER), NodeRole.BROKER, ".*-0");

    assertThat(withVolumes.idle(withVolumes.workload().nodes(), Set.of(1)))
        .map(NodePlan::id)
        .containsExactly(2, 3);
    assertThat(inMemory.idle(inMemory.workload().nodes(), Set.of(1)))
        .map(NodePlan::id)
        .containsExactly(3);
  }

  private static Set<Integer> mayBeRegistered(NodeRole role, String serving) {
    RestartRules rules = rules(zookeeper(3, 4), role, serving);
    Pod running =
        new PodBuilder()
            .withNewMetadata()
            .endMetadata()
            .withNewStatus()
            .addNewContainerStatus()
            .withNewState()
            .withNewRunning()
            .endRunning()
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();
    String name = rules.workload().name();
    return rules.mayBeRegistered(
        rules.workload().nodes(),
        Map.of(
            name + "-0",
            running,
            name + "-1",
            running,
            name + "-2",
            running.edit().withStatus(null).build()));
  }

  @Test
  void suspectsOnlyRunningBrokersOfServingCluster() {
    assertThat(mayBeRegistered(NodeRole.BROKER, ".*-0")).containsExactly(1);
    assertThat(mayBeRegistered(NodeRole.BROKER, "none")).isEmpty();
    assertThat(mayBeRegistered(NodeRole.ZOOKEEPER, ".*-0")).isEmpty();
  }

  @Test
  void needsMajorityOfQuorum() {
    assertThat(rules(zookeeper(3, 1), NodeRole.ZOOKEEPER, ".*-[01]").canServe()).isTrue();
    assertThat(rules(zookeeper(3, 1), NodeRole.ZOOKEEPER, ".*-0").canServe()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"orders, 1, true", "orders, 2, false", "__slipway_probe, 1, false"})
  void findsOnlyReplica(String topic, int replicas, boolean expected) {
    NodePlan broker = plan(zookeeper(1, 1)).broker(0);

    assertThat(
            RestartRules.hasOnlyReplica(
                broker,
                List.of(new PartitionReplicas(topic, 0, List.of(0, 1).subList(0, replicas), 0))))
        .isEqualTo(expected);
  }
}
