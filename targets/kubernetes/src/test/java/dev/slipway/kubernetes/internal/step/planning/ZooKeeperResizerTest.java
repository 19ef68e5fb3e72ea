package dev.slipway.kubernetes.internal.step.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZooKeeperResizerTest {
  @ParameterizedTest
  @CsvSource({"3, 3, 3", "3, 5, 4", "4, 5, 5", "5, 3, 4", "4, 3, 3", "3, 7, 4"})
  void changesOneServerAtATime(int now, int wanted, int next) {
    ClusterSpec spec = specWithServers(wanted);

    ClusterSpec nextSpec =
        ZooKeeperResizer.next(
            spec, KubernetesFacts.builder().deployed(specWithServers(now)).build());

    assertThat(nextSpec).isEqualTo(specWithServers(next));
    assertThat(ZooKeeperResizer.isOnlyOfServers(nextSpec, spec)).isEqualTo(next != wanted);
  }

  /**
   * Tests a change of members after another was interrupted. Some servers may already have the
   * configuration of the other change, whichever was recorded last.
   */
  @ParameterizedTest
  @CsvSource({"3, 4", "4, 4", "5, 5", "7, 5"})
  void completesInterruptedChangeFirst(int wanted, int next) {
    for (int deployed : List.of(4, 5)) {
      KubernetesFacts facts =
          KubernetesFacts.builder()
              .deployed(specWithServers(deployed))
              .zookeeperServers(List.of(4, 5))
              .build();

      assertThat(ZooKeeperResizer.next(specWithServers(wanted), facts))
          .isEqualTo(specWithServers(next));
    }
  }

  /**
   * Tests a cluster in which no server has started. A single server never changes its members while
   * it runs, so the first deployment wasn't completed.
   */
  @ParameterizedTest
  @CsvSource({"3, 1", "1, 3", "1, 5"})
  void changesAllServersWhenNoneHasStarted(int deployed, int wanted) {
    KubernetesFacts facts = KubernetesFacts.builder().deployed(specWithServers(deployed)).build();

    assertThat(ZooKeeperResizer.next(specWithServers(wanted), facts))
        .isEqualTo(specWithServers(wanted));
  }

  @Test
  void startsAllServersOfNewCluster() {
    ClusterSpec spec = specWithServers(5);

    assertThat(ZooKeeperResizer.next(spec, KubernetesFacts.builder().build())).isSameAs(spec);
  }

  private static ClusterSpec specWithServers(int number) {
    return ClusterSpec.builder()
        .name("c")
        .zookeeper(zookeeper -> zookeeper.servers(number))
        .kafka(kafka -> kafka.brokers(3))
        .build();
  }
}
