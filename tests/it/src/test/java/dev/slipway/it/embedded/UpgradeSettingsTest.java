package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.Until.LIMIT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.client.KafkaAdmin;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.version.StoredSettings;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.SkippedEntities;
import dev.slipway.kubernetes.internal.step.preflight.KafkaUpgrade;
import dev.slipway.kubernetes.internal.step.preflight.UpgradePreflight;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the check of stored settings before an upgrade with what Kafka then does. */
@Tag("thorough")
class UpgradeSettingsTest {
  private static final ClusterSpec OLD = spec("3.9.2");
  private static final ClusterSpec NEXT = spec("4.3.1");
  private static final String TOPIC = "prices";
  private static final String REMOVED = "message.timestamp.difference.max.ms";
  private static final String SEGMENT = "log.segment.bytes";
  private static final String RETENTION = "log.retention.ms";
  private static final String BACKOFF = "log.cleaner.backoff.ms";

  private final List<String> warnings = new ArrayList<>();

  @Test
  void refusesValueWithWhichBrokerCannotStart(@TempDir Path data) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(data);
    try (EmbeddedDeployment kafka = target.deploy(OLD);
        KafkaAdmin admin = admin(kafka)) {
      Clients.write(kafka.bootstrapServers(), TOPIC, "kept");
      set(admin, "segment.bytes", "1048575");

      assertThatThrownBy(() -> check(kafka))
          .isInstanceOf(ApplyException.class)
          .hasMessageContaining("'prices' --add-config segment.bytes=1048576");
    }

    assertThatThrownBy(() -> target.deploy(NEXT).close())
        .isInstanceOf(NotReadyException.class)
        .hasMessageContaining("segment.bytes");
  }

  @Test
  void acceptsSettingsThatKafkaIgnores(@TempDir Path data) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(data);
    int broker;
    try (EmbeddedDeployment kafka = target.deploy(OLD);
        KafkaAdmin admin = admin(kafka)) {
      broker = kafka.plan().brokers().get(0).id();
      Clients.write(kafka.bootstrapServers(), TOPIC, "kept");
      admin.changeAll(Map.of(SEGMENT, Optional.of("100000"), RETENTION, Optional.of("-1")), LIMIT);
      admin.change(
          broker,
          Map.of(
              SEGMENT,
              Optional.of("200000"),
              "log." + REMOVED,
              Optional.of("60000"),
              BACKOFF,
              Optional.of("20000")),
          LIMIT);
      set(admin, "segment.bytes", "1048576");
      set(admin, "cleanup.policy", "delete,delete");
      set(admin, REMOVED, "60000");

      check(kafka);
      assertThat(warnings)
          .singleElement()
          .asString()
          .contains(
              "all brokers, log.segment.bytes=100000",
              "broker " + broker + ", log.segment.bytes=200000",
              "broker " + broker + ", log." + REMOVED,
              "topic prices, " + REMOVED);
    }

    try (EmbeddedDeployment kafka = target.deploy(NEXT);
        KafkaAdmin admin = admin(kafka)) {
      assertThat(Clients.read(kafka.bootstrapServers(), TOPIC, 1)).containsExactly("kept");
      StoredSettings stored = admin.storedSettings();
      assertThat(stored.clusterWide())
          .containsEntry(RETENTION, Optional.of("-1"))
          .doesNotContainKey(SEGMENT);
      assertThat(stored.brokers().get(broker))
          .containsEntry(BACKOFF, Optional.of("20000"))
          .doesNotContainKey(SEGMENT);
      admin.changeAll(Map.of(BACKOFF, Optional.of("30000")), LIMIT);
      admin.change(broker, Map.of(BACKOFF, Optional.of("30000")), LIMIT);
      set(admin, "retention.ms", "-1");
    }
  }

  private void check(EmbeddedDeployment kafka) {
    ProgressTracker tracker =
        new ProgressTracker(
            ClusterRef.of(OLD), Deadline.never(), event -> warnings.add(event.message()));
    new UpgradePreflight(
            OLD.name(), new KafkaUpgrade("3.9.2", "4.3.1"), new SkippedEntities(), tracker)
        .run(true, () -> admin(kafka), Map.of());
  }

  /** Changes a setting of the topic, and waits until the broker has it. */
  private static void set(KafkaAdmin admin, String name, String value) throws Exception {
    admin.configureTopics(Map.of(TOPIC, Map.of(name, Optional.of(value))));
    Until.met(
        () -> admin.storedSettings().topics().getOrDefault(TOPIC, Map.of()).containsKey(name));
  }

  private static KafkaAdmin admin(EmbeddedDeployment kafka) {
    return new KafkaAdmin(KafkaRequests.open(kafka.clientSettings()));
  }

  private static ClusterSpec spec(String version) {
    return cluster("stored").kraft().kafka(kafka -> kafka.brokers(1).version(version)).build();
  }
}
