package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class BootstrapControllersTest {
  private static final String SERVICE = "c-controller.c.svc.cluster.local:9090";

  /** Tests quorums that grow from one member: nodes list the controllers before these join. */
  @ParameterizedTest
  @CsvSource({"1, 1", "3, 3", "7, 7", "9, 7"})
  void listsControllersAndThenTheirService(int controllers, int listed) {
    ClusterPlan plan =
        Planner.plan(
            ClusterSpec.builder()
                .name("c")
                .kraft(kraft -> kraft.controllers(controllers))
                .kafka(kafka -> kafka.brokers(2))
                .build(),
            KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(1).build());
    String expected =
        IntStream.range(0, listed)
            .mapToObj(ordinal -> "c-controller-" + ordinal + "." + SERVICE + ",")
            .collect(Collectors.joining("", "", SERVICE));

    assertThat(plan.workloads().stream().flatMap(workload -> workload.nodes().stream()))
        .hasSize(controllers + 2)
        .allSatisfy(node ->
            assertThat(node.config().value("controller.quorum.bootstrap.servers"))
                .contains(expected));
  }
}
