package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the problems of temporary clusters that depend on the version or on a listener. */
class TemporaryClusterTest {
  private static List<String> problems(ClusterSpec spec) {
    LoopbackFacts facts =
        LoopbackFacts.builder()
            .temporary(true)
            .folder("data")
            .ports(Samples.loopback(spec).ports())
            .kafkaVersion(spec.kafka().version())
            .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
            .build();
    return Planner.problems(spec, facts).stream()
        .map(problem -> problem.severity() + " " + problem.place())
        .toList();
  }

  @Test
  void leavesSettingsToOtherVersion() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(kafka ->
                kafka
                    .brokers(1)
                    .version("3.3.2")
                    .setting("producer.id.expiration.ms", "60000")
                    .setting("num.io.threads", "0")
                    .sasl(sasl ->
                        sasl.mechanism(SaslMechanism.SCRAM_SHA_256).password("alice", "tea")))
            .build();

    assertThat(problems(spec))
        .contains(
            "WARNING kafka.settings[producer.id.expiration.ms]",
            "WARNING kafka.settings[num.io.threads]",
            "ERROR kafka.sasl.mechanisms");
  }

  @Test
  void limitsConnectionsOnlyOfExternalListener() {
    ClusterSpec spec =
        Samples.exposed(Samples.NODE_PORT).toBuilder()
            .kafka(kafka ->
                kafka
                    .setting("listener.name.external.max.connections", "1")
                    .setting("max.connections", "1"))
            .build();

    assertThat(problems(spec))
        .contains(
            "WARNING kafka.settings[listener.name.external.max.connections]",
            "ERROR kafka.settings[max.connections]");
  }
}
