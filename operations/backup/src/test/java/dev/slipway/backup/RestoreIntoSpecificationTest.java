package dev.slipway.backup;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.Batches;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.BackupException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests restores into clusters whose specification has topics and users. */
@Tag("thorough")
class RestoreIntoSpecificationTest {

  private static final Map<String, Map<String, String>> TOPICS =
      Map.of(
          "appended", Map.of("message.timestamp.type", "LogAppendTime"),
          "recent", Map.of("message.timestamp.before.max.ms", "1000"),
          "small", Map.of("max.message.bytes", "100"),
          "compacted", Map.of("cleanup.policy", "compact"),
          "expired", Map.of("retention.ms", "1", "segment.ms", "1000000"));

  private final EmbeddedTarget target = EmbeddedTarget.create();

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Repeat
  void treatsSpecifiedTopicsLikeOthersAfterInterruption(boolean kraft, @TempDir Path folder)
      throws Exception {
    long old = Instant.now().minus(Duration.ofHours(2)).toEpochMilli();
    try (EmbeddedDeployment kafka =
            cluster("source")
                .kraft()
                .kafka(brokers -> TOPICS.keySet().forEach(brokers.brokers(1)::topic))
                .deployTo(target);
        KafkaProducer<String, String> producer =
            Clients.producer(kafka.bootstrapServers(), Map.of())) {
      for (String topic : TOPICS.keySet()) {
        producer
            .send(new ProducerRecord<>(topic, 0, old, null, UUID.randomUUID() + "tea".repeat(100)))
            .get();
      }
      kafka.backup().to(folder);
    }

    try (EmbeddedDeployment kafka =
            (kraft ? cluster("specified").kraft(1) : cluster("specified").zookeeper(1))
                .kafka(brokers -> {
                  brokers
                      .brokers(2)
                      .setting("log.initial.task.delay.ms", "86400000")
                      .setting("log.retention.ms", "-1")
                      .setting("log.cleaner.enable", "false");
                  TOPICS.forEach((name, settings) ->
                      brokers.topic(name, topic -> settings.forEach(topic::setting)));
                })
                .deployTo(target);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThatThrownBy(() -> kafka.restore().from(folder))
          .isInstanceOf(BackupException.class)
          .hasMessageContainingAll(
              "expired: all records are older than its retention.ms of 1\n",
              "compacted: cleanup.policy of compact (in the backup: delete)");
      assertThat(ownSettings(admin, "expired")).isEqualTo(TOPICS.get("expired"));
      Restore interrupted =
          kafka
              .restore()
              .acceptRetentionLoss()
              .progress(progress -> {
                throw new IllegalCallerException("interrupted");
              });
      assertThatThrownBy(() -> interrupted.from(folder)).isInstanceOf(IllegalCallerException.class);

      List<String> notes = kafka.restore().acceptRetentionLoss().from(folder).notes();

      assertThat(notes)
          .filteredOn(note -> note.contains("retention.ms"))
          .singleElement()
          .asString()
          .startsWith("expired has a retention.ms of 1,");
      try (KafkaConsumer<String, String> consumer =
          Clients.consumer(kafka.bootstrapServers(), "reader")) {
        for (String topic : TOPICS.keySet()) {
          consumer.assign(List.of(new TopicPartition(topic, 0)));
          assertThat(consumer.poll(Until.LIMIT))
              .extracting(ConsumerRecord::timestamp)
              .as(topic)
              .containsExactly(old);
          Until.met(() -> ownSettings(admin, topic).equals(TOPICS.get(topic)));
        }
      }
    }
  }

  @Test
  void checksButRefusesBackupWhoseRecordsHaveExpired(@TempDir Path folder) throws Exception {
    ClusterSpec spec =
        cluster("expired")
            .kraft()
            .kafka(brokers -> brokers.brokers(1).setting("log.initial.task.delay.ms", "86400000"))
            .build();
    long old = Instant.now().minus(Duration.ofDays(8)).toEpochMilli();
    try (EmbeddedDeployment kafka = target.deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings());
        KafkaProducer<String, String> producer =
            Clients.producer(kafka.bootstrapServers(), Map.of())) {
      admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1))).all().get();
      producer.send(new ProducerRecord<>("orders", 0, old, null, "tea")).get();
      kafka.backup().to(folder);
    }

    assertThat(BackupCheck.of(folder, target).records()).isEqualTo(1);

    try (EmbeddedDeployment kafka = target.deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      Set<String> topics = admin.listTopics().names().get();
      assertThatThrownBy(() -> kafka.restore().from(folder))
          .isInstanceOf(BackupException.class)
          .hasMessageContaining("orders: all records are older than its retention.ms of 604800000");
      assertThat(admin.listTopics().names().get()).isEqualTo(topics);

      NewTopic keeping = new NewTopic("orders", 1, (short) 1).configs(Map.of("retention.ms", "-1"));
      admin.createTopics(List.of(keeping)).all().get();
      Until.met(() -> admin.listTopics().names().get().contains("orders"));
      assertThat(kafka.restore().from(folder).notes())
          .noneMatch(note -> note.contains("retention"));
    }
  }

  private static Map<String, String> ownSettings(Admin admin, String topic) throws Exception {
    return admin
        .describeConfigs(List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)))
        .all()
        .get()
        .values()
        .stream()
        .flatMap(config -> config.entries().stream())
        .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
        .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
  }

  @Test
  void bringsBackNoWithdrawnPermission(@TempDir Path folder) throws Exception {
    ClusterSpec strict =
        cluster("strict")
            .kraft()
            .kafka(brokers -> brokers.brokers(1).topic("payments").topic("salaries"))
            .secured(security -> security.user("billing", user -> user.produce("payments")))
            .build();
    try (EmbeddedDeployment kafka =
        cluster(strict)
            .secured(security ->
                security
                    .listener("client", Authentication.NONE)
                    .user("billing", user -> user.produce("*").requestPercentage(50))
                    .user("intern", user -> user.consume("*"))
                    .user("former", user -> user.authentication(Authentication.NONE).admin(true)))
            .deployTo(target)) {
      KafkaPermissions.allowAll(kafka.clientSettings(), "foreign");
      KafkaPermissions.allowAll(kafka.clientSettings(), "*");
      kafka.backup().to(folder);
    }

    try (EmbeddedDeployment kafka = target.deploy(strict)) {
      assertThat(kafka.restore().from(folder).notes().toString())
          .contains(
              "ACLs and quotas of User:*, User:ANONYMOUS, User:billing, User:intern were not restored",
              "restored ACLs and quotas of unmanaged principals: User:foreign");

      Until.met(() -> KafkaPermissions.principals(kafka.clientSettings()).contains("User:foreign"));
      assertThat(KafkaPermissions.principals(kafka.clientSettings()))
          .containsOnly("User:billing", "User:foreign");
      assertThat(KafkaPermissions.quotas(kafka.clientSettings())).isEmpty();
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettingsAs("billing"));
    }
  }

  @Test
  @Repeat
  void restoresMoreAclsThanOneRequestCanHave(@TempDir Path folder) throws Exception {
    ClusterSpec spec =
        cluster("many")
            .kraft()
            .kafka(kafka ->
                kafka
                    .brokers(1)
                    .setting(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .setting("super.users", "User:ANONYMOUS"))
            .build();
    List<AclBinding> acls =
        IntStream.range(0, 10_500)
            .mapToObj(number ->
                new AclBinding(
                    new ResourcePattern(ResourceType.TOPIC, "t" + number, PatternType.LITERAL),
                    new AccessControlEntry(
                        "User:app", "*", AclOperation.READ, AclPermissionType.ALLOW)))
            .toList();
    try (EmbeddedDeployment kafka = target.deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      for (List<AclBinding> batch : Batches.of(acls)) {
        admin.createAcls(batch).all().get();
      }
      Until.met(
          () -> admin.describeAcls(AclBindingFilter.ANY).values().get().size() == acls.size());
      kafka.backup().to(folder);
    }
    try (EmbeddedDeployment kafka = target.deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(kafka.restore().from(folder).notes()).noneMatch(note -> note.contains("ACL"));
      Until.met(
          () -> admin.describeAcls(AclBindingFilter.ANY).values().get().size() == acls.size());
    }
  }
}
