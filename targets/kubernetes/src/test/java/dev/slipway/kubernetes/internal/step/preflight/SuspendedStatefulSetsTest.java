package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.withoutVolumes;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class SuspendedStatefulSetsTest {
  private static String check(ClusterSpec deployed, String missing, ClusterSpec next) {
    return refusal(() ->
        SuspendedStatefulSets.check(
            difference(next, without(missing, running(deployed))), deployed));
  }

  @Test
  void refusesOtherQuorumWhileNodeIsStopped() {
    assertThat(check(zookeeper(3, 1), "StatefulSet .*zookeeper", zookeeper(5, 1)))
        .startsWith("UNSUPPORTED_CHANGE")
        .contains("nodes of orders-zookeeper are stopped");
    assertThat(check(kraft(3, 1), "StatefulSet .*controller", kraft(5, 1)))
        .contains("orders-controller");
    assertThat(check(combined(3), "StatefulSet .*", combined(5))).contains("orders-broker");
    assertThat(
            check(
                zookeeper(3, 1),
                "StatefulSet .*",
                with(zookeeper(3, 1), kafka -> kafka.storage("2Gi"))))
        .contains("of orders-broker are");
  }

  @Test
  void refusesItAlsoIfOnlyVolumesAreLeft() {
    assertThat(check(kraft(1, 1), "(StatefulSet|Pod) .*controller.*", kraft(3, 1))).isNotEmpty();
    assertThat(check(kraft(1, 1), ".*controller.*", kraft(3, 1))).isEmpty();
    assertThat(check(kraft(1, 1), "(StatefulSet|Pod) .*", kraft(3, 1))).isEmpty();
  }

  @Test
  void takesBackMoveThatHasDeletedStatefulSet() {
    List<HasMetadata> objects =
        TestClusters.recorded(
            StateField.MOVING_VOLUMES,
            "orders-broker/*/1073741824",
            without("StatefulSet .*", running(combined(3))));
    Function<ClusterSpec, String> check =
        next -> refusal(() -> SuspendedStatefulSets.check(difference(next, objects), combined(3)));

    assertThat(check.apply(with(combined(3), kafka -> kafka.storage("2Gi")))).isEmpty();
    assertThat(check.apply(combined(5))).isNotEmpty();
    assertThat(check.apply(withoutVolumes(combined(3), NodeRole.BROKER))).isNotEmpty();
  }

  @Test
  void acceptsOtherChanges() {
    assertThat(check(zookeeper(3, 1), "StatefulSet .*broker", zookeeper(5, 2))).isEmpty();
    assertThat(check(kraft(3, 1), "StatefulSet .*", kraft(3, 2))).isEmpty();
  }
}
