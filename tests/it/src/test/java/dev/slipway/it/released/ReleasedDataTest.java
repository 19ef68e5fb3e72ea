package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import dev.slipway.verify.existing.ExistingCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that stored data folders and a stored backup still yield their records, offsets, quotas and
 * permissions.
 */
@Tag("thorough")
class ReleasedDataTest {
  private static final AclBinding ACL =
      new AclBinding(
          new ResourcePattern(ResourceType.TOPIC, "orders", PatternType.LITERAL),
          new AccessControlEntry("User:ann", "*", AclOperation.READ, AclPermissionType.ALLOW));

  @TempDir private Path temp;

  @Test
  void readsDataFolderWithZooKeeper() throws Exception {
    readDataFolder(ReleasedSpecs.diary());
  }

  @Test
  void readsDataFolderWithController() throws Exception {
    readDataFolder(ReleasedSpecs.journal());
  }

  private void readDataFolder(ClusterSpec spec) throws Exception {
    unpack(Release.FIRST.resolve("data/" + spec.name() + ".zip"));
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().dataIn(temp).deploy(spec)) {
      checkData(kafka);
    }
  }

  @Test
  void readsSecuredDataFolder() throws Exception {
    unpack(Release.SECOND.resolve("data/safe.zip"));
    try (EmbeddedDeployment kafka =
        EmbeddedTarget.create().dataIn(temp).deploy(ReleasedSecuredSpecs.safe())) {
      checkData(kafka);
      KafkaPermissions.assertWritesOnly("orders", kafka.clientSettingsAs("till", "client"));
      KafkaPermissions.assertWritesOnly("orders", kafka.clientSettingsAs("clerk", "scram"));
    }
  }

  @Test
  void finalizesHeldMigration() throws Exception {
    endHeldMigration(ReleasedSecuredSpecs.migratedDiary());
  }

  @Test
  @Repeat
  void rollsBackHeldMigration() throws Exception {
    endHeldMigration(ReleasedSpecs.diary());
  }

  private void endHeldMigration(ClusterSpec goal) throws Exception {
    unpack(Release.SECOND.resolve("data/held.zip"));
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().dataIn(temp).deploy(goal)) {
      assertThat(kafka.plan().spec()).isEqualTo(goal);
      checkData(kafka);
    }
  }

  @Test
  void restoresBackup() throws Exception {
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(ReleasedSpecs.journal())) {
      assertThat(kafka.restore().from(Release.FIRST.resolve("backup")).records()).isEqualTo(3);
      checkData(kafka);
    }
  }

  @Test
  void restoresNoPermissionIntoSecuredClusterIfBackupLacksSpecifiedUsers() throws Exception {
    try (EmbeddedDeployment kafka =
        cluster("secured").kraft().kafka(1).secured().deployTo(EmbeddedTarget.create())) {
      assertThat(kafka.restore().from(Release.FIRST.resolve("backup")).notes())
          .anyMatch(note ->
              note.matches("ACLs and quotas of User:ann.* were not restored.*")
                  && note.contains("doesn't record"));

      assertThat(records(kafka)).hasSize(3);
      assertThat(KafkaPermissions.principals(kafka.clientSettings())).doesNotContain("User:ann");
      assertThat(KafkaPermissions.quotas(kafka.clientSettings())).isEmpty();
    }
  }

  /** Tests a backup and the twin's file of the same cluster, whose specified user is replaced. */
  @Test
  void restoresSecuredBackupThatMatchesFileOfTwin() throws Exception {
    try (EmbeddedDeployment kafka =
            EmbeddedTarget.create().deploy(ReleasedOriginSpecs.withUser("clerk"));
        Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(kafka.restore().from(Release.FOURTH.resolve("backup")).records()).isEqualTo(3);

      checkData(kafka);
      assertThat(
              ExistingCluster.of(kafka.clientSettings())
                  .differencesFrom(ReleasedTwinTest.WITH_ORIGIN))
          // The defaults of embedded brokers may change.
          .filteredOn(difference -> !difference.startsWith("setting "))
          .containsExactly(
              "user clerk: only in the cluster", "user till: only in the specification");
      // A deployment recognizes the credentials of the release by this number.
      assertThat(admin.describeUserScramCredentials().description("clerk").get().credentialInfos())
          .extracting(ScramCredentialInfo::iterations)
          .containsExactly(4097);
    }
  }

  private void unpack(Path archive) throws IOException {
    try (ZipInputStream in = new ZipInputStream(Files.newInputStream(archive))) {
      for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
        Path file = temp.resolve(entry.getName());
        if (entry.isDirectory()) {
          Files.createDirectories(file);
        } else {
          Files.copy(in, file);
        }
      }
    }
  }

  private static void checkData(EmbeddedDeployment kafka) throws Exception {
    assertThat(records(kafka))
        .containsExactlyInAnyOrder(
            "orders-0 1000 a=paid till", "orders-0 2000 b=null", "orders-1 3000 null=größer");
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      assertThat(admin.listConsumerGroupOffsets("desk").partitionsToOffsetAndMetadata().get())
          .isEqualTo(Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1, "a")));
      // Brokers get restored ACLs and quotas after the controller, and in this order.
      Until.met(
          () -> !admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get().isEmpty());
      assertThat(admin.describeClientQuotas(ClientQuotaFilter.all()).entities().get())
          .containsExactly(
              Map.entry(
                  new ClientQuotaEntity(Map.of(ClientQuotaEntity.USER, "ann")),
                  Map.of("producer_byte_rate", 1_000_000.0)));
      assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get())
          .filteredOn(acl ->
              kafka.plan().spec().security().isEmpty()
                  || acl.entry().principal().equals("User:ann"))
          .containsExactly(ACL);
    }
  }

  private static List<String> records(EmbeddedDeployment kafka) {
    List<TopicPartition> partitions =
        List.of(new TopicPartition("orders", 0), new TopicPartition("orders", 1));
    List<String> records = new ArrayList<>();
    try (KafkaConsumer<String, String> consumer =
        new KafkaConsumer<>(
            kafka.clientSettings(), new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(partitions);
      consumer.seekToBeginning(partitions);
      Map<TopicPartition, Long> ends = consumer.endOffsets(partitions);
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofSeconds(1))) {
          records.add(text(record));
        }
      }
    }
    return records;
  }

  private static String text(ConsumerRecord<String, String> record) {
    StringBuilder text = new StringBuilder();
    text.append(record.topic()).append('-').append(record.partition());
    text.append(' ').append(record.timestamp());
    text.append(' ').append(record.key()).append('=').append(record.value());
    record.headers().forEach(header -> text.append(' ').append(header.key()));
    return text.toString();
  }
}
