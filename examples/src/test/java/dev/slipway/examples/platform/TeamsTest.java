package dev.slipway.examples.platform;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.examples.platform.KafkaTeam.Topic;
import dev.slipway.kubernetes.UpdatableTarget;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** Tests the logic of the example platform on an embedded cluster. */
class TeamsTest {

  private static final List<Topic> INVOICES = List.of(new Topic("invoices", 1, Map.of()));

  @Test
  void separatesTeamsOverTime() throws Exception {
    ClusterSpec spec =
        cluster("shared")
            .kraft()
            .kafka(1)
            .secured(security -> security.user("billing", user -> user.admin(true)))
            .build();
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec)) {
      UpdatableTarget target = UpdatableTarget.embedded(kafka);
      Teams teams = new Teams(target, "shared", "shared");

      String first = teams.provide("billing", "11111111", INVOICES);
      try (Producer<String, String> old = producer(kafka, first)) {
        assertThat(write(old, "billing.invoices")).isZero();
        // The team is not the existing user of its name, and can't create a topic.
        assertDenied(old, "billing.other");
        assertThatThrownBy(() ->
                teams.provide(
                    "billing",
                    "11111111",
                    List.of(new Topic("invoices", 1, Map.of("segment.bytes", "100")))))
            .hasMessageContaining("segment.bytes=100 is not allowed");
        assertThatThrownBy(() ->
                teams.provide(
                    "billing",
                    "11111111",
                    List.of(new Topic("invoices", 1, Map.of("retention.ms", "1")))))
            .satisfies(hasCode(FailureCode.NOT_APPROVED));

        teams.remove("billing", "11111111");
        assertThatThrownBy(() -> teams.provide("billing", "22222222", INVOICES))
            .hasMessageContaining("has records of another owner");

        target.deleteTopics("shared", "shared", List.of("billing.invoices"));
        try (Producer<String, String> next =
            producer(kafka, teams.provide("billing", "22222222", INVOICES))) {
          assertThat(write(next, "billing.invoices")).isZero();
        }
        assertDenied(old, "billing.invoices");
      }
    }
  }

  private static Producer<String, String> producer(Deployment kafka, String user) {
    return new KafkaProducer<>(
        kafka.clientSettingsAs(user), new StringSerializer(), new StringSerializer());
  }

  private static long write(Producer<String, String> producer, String topic) throws Exception {
    return producer.send(new ProducerRecord<>(topic, "record")).get().offset();
  }

  private static void assertDenied(Producer<String, String> producer, String topic) {
    assertThatThrownBy(() -> write(producer, topic))
        .hasCauseInstanceOf(TopicAuthorizationException.class);
  }
}
