package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a topic doesn't get the settings of a deleted one of the same name. */
@Tag("thorough")
class RecreatedTopicTest {
  private final EmbeddedTarget target = EmbeddedTarget.create();

  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  @Repeat
  void keepsItsSettingsAfterRestart(String version) throws Exception {
    try (EmbeddedDeployment kafka =
        cluster("again")
            .kraft()
            .kafka(brokers -> brokers.brokers(1).version(version))
            .deployTo(target)) {
      try (Admin admin = Admin.create(kafka.clientSettings())) {
        RecreatedTopics.create(admin);
      }

      kafka.broker(0).stop();
      kafka.broker(0).start();

      RecreatedTopics.assertHasDefaultRetention(kafka);
      assertThat(kafka.verify().orThrow().results())
          .extracting(ProbeResult::probe)
          .contains("topic settings");
    }
  }

  @Test
  @Repeat
  void keepsItsSettingsInRollback(@TempDir Path folder) throws Exception {
    ClusterSpec zookeeper = cluster("again").zookeeper(1).kafka(1).build();
    target.dataIn(folder).deploy(zookeeper).close();
    try (EmbeddedDeployment kafka =
            target
                .dataIn(folder)
                .holdBeforeFinalizing()
                .deploy(cluster(zookeeper).kraft(1).build());
        Admin admin = Admin.create(kafka.clientSettings())) {
      RecreatedTopics.create(admin);
    }

    try (EmbeddedDeployment kafka = target.dataIn(folder).deploy(zookeeper)) {
      RecreatedTopics.assertHasDefaultRetention(kafka);
    }
  }

  @Test
  void verificationNamesBrokerThatWasDownAndRemedyWorks() throws Exception {
    try (EmbeddedDeployment kafka = cluster("again").kraft(1).kafka(2).deployTo(target);
        Admin admin = Admin.create(kafka.clientSettings())) {
      kafka.broker(1).stop();
      RecreatedTopics.create(admin);
      kafka.broker(1).start();

      Until.expected(
          Duration.ofSeconds(6),
          kafka::verify,
          report ->
              assertThat(report.failures().toString())
                  .contains("again has [retention.ms] on broker 1"));

      for (AlterConfigOp.OpType change :
          List.of(AlterConfigOp.OpType.SET, AlterConfigOp.OpType.DELETE)) {
        admin
            .incrementalAlterConfigs(
                Map.of(
                    new ConfigResource(ConfigResource.Type.TOPIC, "again"),
                    List.of(
                        new AlterConfigOp(new ConfigEntry("retention.ms", "604800000"), change))))
            .all()
            .get();
      }
      kafka.verify().orThrow();
    }
  }
}
