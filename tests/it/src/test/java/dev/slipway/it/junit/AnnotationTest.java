package dev.slipway.it.junit;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.junit5.Sharing;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.testkit.TestClient;
import java.util.Map;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.server.policy.CreateTopicPolicy;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the version of the annotation, and plug-ins of embedded brokers. */
@Tag("thorough")
class AnnotationTest {
  @Test
  @SlipwayCluster(kafkaVersion = "4.3.1", sharing = Sharing.TEST, topics = "orders", partitions = 3)
  void needsOnlyVersionForKafkaFour(Deployment kafka) {
    assertThat(kafka.plan().servers()).isEmpty();
    assertThat(kafka.plan().topics().get(0).partitions()).isEqualTo(3);
  }

  @Test
  void loadsPluginOfTest() {
    try (Deployment kafka =
            cluster()
                .kraft()
                .kafka(brokers ->
                    brokers
                        .brokers(1)
                        .setting("create.topic.policy.class.name", NoCoffee.class.getName()))
                .deployTo(EmbeddedTarget.create().pluginsOf(NoCoffee.class));
        TestClient client = TestClient.of(kafka)) {
      client.createTopic("tea", 1);

      assertThatThrownBy(() -> client.createTopic("coffee", 1)).hasMessageContaining("only tea");
    }
  }

  /** A plug-in of brokers. */
  public static final class NoCoffee implements CreateTopicPolicy {
    @Override
    public void validate(RequestMetadata request) {
      if (request.topic().equals("coffee")) {
        throw new PolicyViolationException("only tea");
      }
    }

    @Override
    public void configure(Map<String, ?> settings) {}

    @Override
    public void close() {}
  }
}
