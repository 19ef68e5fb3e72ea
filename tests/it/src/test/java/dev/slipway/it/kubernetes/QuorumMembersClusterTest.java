package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests brokers that are also controllers: they join the quorum, rejoin it without data, and leave
 * it.
 */
@Tag("cluster")
class QuorumMembersClusterTest {
  private static final String NAME = "members";

  private static ClusterSpec spec(int brokers) {
    return ephemeralByDefault(
        cluster(NAME)
            .kraft()
            .kafka(kafka ->
                kafka
                    .brokers(brokers)
                    .version("4.3.1")
                    .topic("kept", topic -> topic.replicas(Math.min(brokers, 3))))
            .build());
  }

  /**
   * Tests that restarted brokers rejoin the quorum of four. With a configuration for a single
   * member, the first one would start a new quorum.
   */
  @Test
  @Repeat
  void rejoinsQuorumAfterRestart() throws Exception {
    try (RealCluster real = RealCluster.connect()) {
      real.registerNamespace(NAME);
      KubernetesTarget target = real.target();
      try (KubernetesDeployment one = target.deploy(spec(1))) {
        write(one, "of one");
      }
      try (KubernetesDeployment four = target.deploy(spec(4))) {
        write(four, "of four");
        assertThat(quorum(four)).endsWith(" is the leader, with 3 of 3 followers in sync");

        for (String lost : List.of(NAME + "-broker-0", NAME + "-broker-2")) {
          real.client().pods().inNamespace(NAME).withName(lost).delete();
          target.deploy(spec(4)).close();
          assertThat(quorum(four)).endsWith(" is the leader, with 3 of 3 followers in sync");
        }
        write(four, "of four again");
      }
      try (KubernetesDeployment three = target.deploy(spec(3))) {
        assertThat(quorum(three)).endsWith(" is the leader, with 2 of 2 followers in sync");
      }
    }
  }

  private static void write(KubernetesDeployment kafka, String value) throws Exception {
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(
            Map.of("bootstrap.servers", kafka.bootstrapServers()),
            new StringSerializer(),
            new StringSerializer())) {
      producer.send(new ProducerRecord<>("kept", value)).get(5, TimeUnit.MINUTES);
    }
  }

  private static String quorum(KubernetesDeployment kafka) {
    return kafka.verify(Until.LIMIT).orThrow().results().stream()
        .filter(result -> result.probe().equals("quorum"))
        .map(ProbeResult::seen)
        .findFirst()
        .orElseThrow();
  }
}
