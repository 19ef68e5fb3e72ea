package dev.slipway.kubernetes.internal.step.difference;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScalingTest {
  private static ClusterSpec brokers(int count) {
    return with(zookeeper(5, count), kafka -> kafka.layout(layout -> layout.firstId(10)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"Pod .*", "StatefulSet .*", "ConfigMap .*"})
  void findsRemovedBrokersInEachSource(String source) {
    Scaling scaling =
        difference(brokers(1), without("(?!" + source + ").*", running(brokers(3)))).scaling();

    assertThat(scaling.leaving()).containsExactly(11, 12);
    assertThat(List.of(10, 11)).map(scaling::isRemoved).containsExactly(false, true);
    assertThat(scaling.pod(12)).isEqualTo("orders-broker-2");
  }

  @Test
  void ignoresPodsThatEnd() {
    assertThat(
            difference(
                    brokers(1), deleted(".*broker-2", without("(?!Pod ).*", running(brokers(3)))))
                .scaling()
                .leaving())
        .containsExactly(11);
  }
}
