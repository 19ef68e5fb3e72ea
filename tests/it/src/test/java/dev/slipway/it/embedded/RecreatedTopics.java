package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicReader;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.target.Deployment;
import dev.slipway.testing.Until;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.config.ConfigResource;

/** A topic that is created again without the short retention of its predecessor, on any target. */
public final class RecreatedTopics {
  private static final String TOPIC = "again";

  private RecreatedTopics() {}

  public static void create(Admin admin) throws Exception {
    admin
        .createTopics(
            List.of(
                new NewTopic(TOPIC, Map.of(0, List.of(0)))
                    .configs(Map.of("retention.ms", "60000"))))
        .all()
        .get();
    new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions(TOPIC, 1));
    admin.deleteTopics(List.of(TOPIC)).all().get();
    Until.met(() -> !admin.listTopics().names().get().contains(TOPIC));
    admin.createTopics(List.of(new NewTopic(TOPIC, Map.of(0, List.of(0))))).all().get();
    new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions(TOPIC, 1));
  }

  public static void assertHasDefaultRetention(Deployment kafka) throws Exception {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      new TopicWriter(KafkaRequests.of(admin)).awaitLeaders(TopicReader.partitions(TOPIC, 1));
      assertThat(
              admin
                  .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, TOPIC)))
                  .all()
                  .get()
                  .values())
          .extracting(config -> config.get("retention.ms").value())
          .containsExactly(
              kafka.plan().brokers().get(0).config().value("log.retention.ms").orElse("604800000"));
    }
  }
}
