package dev.slipway.bitnami;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.problem.Omission;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class SettingsTranslatorTest {
  private final ReleaseFindings findings = new ReleaseFindings();
  private final SettingsTranslator translator =
      new SettingsTranslator(SettingsCatalog.kafkaBroker("3.9.1"), false, findings);

  @Test
  void keepsSettingsAndTheDefaultsOfKafka() {
    BrokerSettings broker =
        new BrokerSettings(
            Map.of(
                "log.retention.hours", "12", "broker.id", "100", "log.dirs", "/bitnami/kafka/data"),
            Map.of("default.replication.factor", "1", "offsets.topic.replication.factor", "3"));

    assertThat(translator.ofBrokers(Map.of("kafka-0", broker), Map.of("__consumer_offsets", 1)))
        .isEqualTo(
            Map.of(
                "log.retention.hours",
                "12",
                "default.replication.factor",
                "1",
                "offsets.topic.replication.factor",
                "1"));
    assertThat(findings.omissions())
        .extracting(Omission::toString)
        .containsExactly(
            "[data] the setting offsets.topic.replication.factor will be 1 in place of 3: the replicas of __consumer_offsets");
    assertThat(findings.obstacles()).isEmpty();
  }

  @Test
  void refusesSettingsThatNewBrokersCannotHave() {
    Map<String, String> first =
        new TreeMap<>(
            Map.of(
                "metric.reporters", "com.example.Reporter",
                "zookeeper.metadata.migration.enable", "true",
                "zookeeper.set.acl", "true",
                "broker.rack", "a"));
    Map<String, String> second = new TreeMap<>(first);
    second.put("broker.rack", "b");

    translator.ofBrokers(
        Map.of(
            "kafka-0",
            new BrokerSettings(first, first),
            "kafka-1",
            new BrokerSettings(second, second)),
        Map.of());

    assertThat(SampleNodes.obstacles(findings))
        .containsExactly(
            "setting metric.reporters: com.example.Reporter",
            "setting zookeeper.metadata.migration.enable: true",
            "setting zookeeper.set.acl: true",
            "setting broker.rack: differs between the brokers");
  }

  @Test
  void keepsTheDefaultsOfControllersForNewTopics() {
    assertThat(translator.ofControllers(Map.of(), Map.of("num.partitions", "6")))
        .isEqualTo(Map.of("num.partitions", "1"));
  }

  @Test
  void keepsSettingsOfBrokersFromControllersOrNamesThem() {
    String authorizer = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";
    Map<String, String> ofBrokers =
        Map.of(
            "authorizer.class.name", authorizer,
            "allow.everyone.if.no.acl.found", "true",
            "super.users", "User:admin",
            "unclean.leader.election.enable", "true",
            "auto.leader.rebalance.enable", "true",
            "delete.topic.enable", "false",
            "log.retention.hours", "12");

    assertThat(
            translator.ofControllers(
                Map.of("authorizer.class.name", authorizer, "delete.topic.enable", "false"),
                ofBrokers))
        .isEqualTo(
            Map.of(
                "allow.everyone.if.no.acl.found", "false",
                "unclean.leader.election.enable", "false"));
    assertThat(findings.omissions()).singleElement().asString().contains("super.users=User:admin");
    assertThat(findings.obstacles()).isEmpty();
  }
}
