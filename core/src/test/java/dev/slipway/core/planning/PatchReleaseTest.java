package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class PatchReleaseTest {
  @Test
  void isNotedUnlessZooKeeperHasDefaultVersion() {
    assertThat(notes(ZooKeeperSpec.DEFAULT_VERSION)).isEmpty();
    assertThat(notes("3.9.99")).isEmpty();
    assertThat(notes("3.9.1"))
        .containsExactly(
            "zookeeper.version: 3.9.99 runs in place of 3.9.1, an older patch release");
  }

  private static List<String> notes(String version) {
    ClusterSpec spec = Samples.zookeeper(zookeeper -> zookeeper.servers(3).version(version));
    LoopbackFacts facts =
        LoopbackFacts.builder()
            .folder("/tmp/cluster")
            .ports(Samples.loopback(spec).ports())
            .kafkaVersion(KafkaSpec.DEFAULT_VERSION)
            .zookeeperVersion("3.9.99")
            .build();
    return Planner.plan(spec, facts).notes();
  }
}
