package dev.slipway.kubernetes.internal.step;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that the brokers of a new dynamic quorum start after its controllers. */
class ApplyStatefulSetsTest {
  private static ClusterSpec withControllers(int number) {
    return ClusterSpec.builder()
        .name("ordered")
        .kraft(kraft -> kraft.controllers(number))
        .kafka(kafka -> kafka.brokers(3))
        .build();
  }

  private static ClusterPlan plan(ClusterSpec spec, int members) {
    return Planner.plan(
        spec,
        KubernetesFacts.builder()
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .quorumMembers(members)
            .build());
  }

  @Test
  void startsControllersFirstUntilBrokerExists() {
    ClusterPlan plan = plan(withControllers(3), 3);

    assertThat(ApplyStatefulSets.startsControllersFirst(plan, Set.of())).isTrue();
    assertThat(ApplyStatefulSets.startsControllersFirst(plan, Set.of("ordered-controller-0")))
        .isTrue();
    assertThat(ApplyStatefulSets.startsControllersFirst(plan, Set.of("ordered-broker-2")))
        .isFalse();
  }

  @Test
  void startsOtherQuorumsTogetherWithBrokers() {
    ClusterPlan single = plan(withControllers(1), 1);
    ClusterPlan withStaticVoters = plan(withControllers(3), 0);
    ClusterPlan combined =
        plan(withControllers(3).toBuilder().quorum(new CombinedKraft()).build(), 3);

    assertThat(ApplyStatefulSets.startsControllersFirst(single, Set.of())).isFalse();
    assertThat(ApplyStatefulSets.startsControllersFirst(withStaticVoters, Set.of())).isFalse();
    assertThat(ApplyStatefulSets.startsControllersFirst(combined, Set.of())).isFalse();
  }
}
