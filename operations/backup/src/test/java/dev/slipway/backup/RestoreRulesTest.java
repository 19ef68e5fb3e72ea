package dev.slipway.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.admin.internal.request.AclPlans;
import dev.slipway.backup.ClusterSnapshot.Acl;
import dev.slipway.backup.ClusterSnapshot.Topic;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.BackupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.header.internals.RecordHeaders;
import org.apache.kafka.common.record.TimestampType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the decisions of backups and restores with values and files. */
class RestoreRulesTest {
  private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
  private static final Topic TOPIC =
      new Topic(
          "orders",
          null,
          3,
          Map.of("min.insync.replicas", "2", "retention.ms", "5", "later", "1"),
          List.of(new ClusterSnapshot.Range(0, 3)));
  private static final String MARKER = TopicRestorer.RESTORE_MARKER + "id";
  private static final List<Acl> ACLS =
      List.of(
          acl("User:ann", "ALLOW"),
          acl("User:bob", "ALLOW"),
          acl("User:eve", "DENY"),
          acl("User:*", "DENY"),
          acl("User:*", "ALLOW"));

  private static Acl acl(String principal, String permission) {
    return new Acl("TOPIC", "orders", "LITERAL", principal, "*", "READ", permission);
  }

  private static ClusterSnapshot snapshot(int format, @Nullable List<String> specified) {
    List<ClusterSnapshot.Quota> quotas =
        Stream.of("ann", "joe", "")
            .map(user -> new ClusterSnapshot.Quota(Map.of("user", user), Map.of()))
            .toList();
    return new ClusterSnapshot(
        format,
        "id",
        "shop",
        "own",
        "2020-01-01T00:00:00Z",
        List.of(TOPIC),
        List.of(),
        ACLS,
        quotas,
        specified,
        Map.of(),
        List.of(),
        List.of());
  }

  private static boolean continues(Set<String> markers, long records, int partitions) {
    TopicDescription topic =
        new TopicDescription(
            "orders",
            false,
            Collections.nCopies(partitions, new TopicPartitionInfo(0, null, List.of(), List.of())));
    return new RestoreChecks(snapshot(1, null))
        .continuesRestore(
            markers,
            Map.of(ORDERS, records, new TopicPartition("orders", 1), 0L),
            Map.of("orders", topic));
  }

  @Test
  void restoresOnlyIntoEmptyTopicsOrOwnUnfinishedRestore() {
    assertThat(continues(Set.of(), 0, 1)).isFalse();
    assertThat(continues(Set.of(MARKER), 2, 1)).isTrue();
    assertThatThrownBy(() -> continues(Set.of(), 1, 1))
        .hasMessageContaining("has records in orders;");
    assertThatThrownBy(() -> continues(Set.of(MARKER, MARKER + "2"), 0, 1))
        .hasMessageContaining("another backup");
    assertThatThrownBy(() -> continues(Set.of(MARKER), 0, 2))
        .hasMessageContaining("orders: 2 partitions");
  }

  @Test
  void findsRecordsOfOtherProducers() {
    assertThatCode(() ->
            RestoreChecks.requireAlone(
                Map.of(ORDERS, 3L), Map.of(ORDERS, 3L, new TopicPartition("empty", 0), 0L)))
        .doesNotThrowAnyException();
    assertThatThrownBy(() -> RestoreChecks.requireAlone(Map.of(ORDERS, 3L), Map.of(ORDERS, 4L)))
        .hasMessageContaining("{orders-0=4}");
  }

  @Test
  void comparesLastRecordUnlessRetentionHasDeletedIt() {
    BackupRecord record = new BackupRecord(0, 0, null, null, List.of());
    RestoreProgress unread = new RestoreProgress(Map.of(ORDERS, 2L), Map.of(ORDERS, 3L));
    RestoreProgress deleted = new RestoreProgress(Map.of(ORDERS, 3L), Map.of(ORDERS, 3L));

    assertThat(List.of(unread, deleted))
        .map(progress -> progress.lastOffsets().get(ORDERS))
        .containsExactly(2L, 3L);
    assertThatThrownBy(() -> unread.has(ORDERS, 2, record)).isInstanceOf(BackupException.class);
    assertThat(List.of(2, 3))
        .map(place -> deleted.has(ORDERS, place, record))
        .containsExactly(true, false);
  }

  private static Config config(ConfigSource source, Map<String, String> settings) {
    return new Config(
        settings.entrySet().stream()
            .map(one ->
                new ConfigEntry(
                    one.getKey(),
                    one.getValue(),
                    source,
                    false,
                    false,
                    List.of(),
                    ConfigEntry.ConfigType.STRING,
                    ""))
            .toList());
  }

  @Test
  void keepsAllRecordsDuringRestore() {
    Map<String, String> keeping =
        TopicSettingRules.temporary(
            config(ConfigSource.DEFAULT_CONFIG, Map.of("log.message.timestamp.type", "any")));
    Config own =
        config(ConfigSource.DYNAMIC_TOPIC_CONFIG, Map.of("retention.ms", "5", "segment.ms", "5"));

    assertThat(keeping)
        .containsAllEntriesOf(
            Map.of(
                "cleanup.policy",
                "delete",
                "retention.ms",
                "-1",
                "retention.bytes",
                "-1",
                "message.timestamp.type",
                "CreateTime"))
        .hasSize(5);
    assertThat(
            List.of(
                config(ConfigSource.DYNAMIC_TOPIC_CONFIG, keeping),
                config(ConfigSource.DEFAULT_CONFIG, keeping),
                own))
        .map(config -> TopicSettingRules.isKept(config, keeping))
        .containsExactly(true, false, false);
    assertThat(TopicSettingRules.replaced(own, keeping)).isEqualTo(Map.of("retention.ms", "5"));
  }

  @ParameterizedTest
  @CsvSource({"3, 2, 1", "1, 1, 2"})
  void setsKnownSettingsOfBackupAfterwards(int replicas, String minimum, int notes) {
    TopicSettingRules rules = new TopicSettingRules(new ArrayList<>());

    assertThat(
            rules.changes(
                TOPIC,
                replicas,
                Set.of("min.insync.replicas", "retention.ms"),
                Set.of("retention.ms", "retention.bytes")))
        .isEqualTo(
            Map.of(
                "min.insync.replicas",
                Optional.of(minimum),
                "retention.ms",
                Optional.of("5"),
                "retention.bytes",
                Optional.empty()));
    assertThat(rules.notes()).hasSize(notes);
  }

  @ParameterizedTest
  @CsvSource({
    "delete, log.retention.ms, 0, 1",
    "delete, log.retention.minutes, 60, 1",
    "delete, log.retention.hours, 1, 1",
    "delete, log.retention.hours, 9, 0",
    "delete, log.retention.ms, -1, 0",
    "compact, log.retention.ms, 0, 0"
  })
  void warnsOfRecordsThatRetentionDeletes(String policy, String setting, String value, int notes) {
    TopicRetention retention =
        TopicRetention.of(
            Map.of(),
            config(
                ConfigSource.DEFAULT_CONFIG, Map.of("log.cleanup.policy", policy, setting, value)));
    RecordStatistics records = new RecordStatistics();
    records.add(ORDERS, 0, 1);
    records.add(ORDERS, Duration.ofHours(2).toMillis(), 1);

    assertThat(
            retention
                .warning(
                    "orders",
                    retention(Map.of("cleanup.policy", policy, "retention.ms", "0")),
                    records,
                    Instant.EPOCH.plus(Duration.ofHours(2)))
                .stream())
        .hasSize(notes);
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 5, 6, orders has a retention.ms of 5 (in the backup: 6).",
    "retention.ms, 5, -1, orders has a retention.ms of 5 (in the backup: -1).",
    "retention.ms, 5, 5, ",
    "retention.ms, -1, 5, ",
    "retention.bytes, 20, -1, orders has a retention.bytes of 20 (in the backup: -1).",
    "retention.bytes, 20, 20, ",
    "retention.bytes, 19, 19, 'orders has a retention.bytes of 19, and a restored partition'",
    "cleanup.policy, compact, delete, orders has a cleanup.policy of compact (in the backup: delete).",
    "cleanup.policy, delete, compact, orders has a cleanup.policy of delete (in the backup: compact).",
    "cleanup.policy, compact, 'compact,delete', "
  })
  void warnsOfStricterRetention(
      String key, String value, String original, @Nullable String expected) {
    RecordStatistics records = new RecordStatistics();
    records.add(ORDERS, Long.MAX_VALUE, 10);
    records.add(ORDERS, Long.MAX_VALUE, 10);
    records.add(new TopicPartition("orders", 1), Long.MAX_VALUE, 15);

    Optional<String> warning =
        TopicRetention.of(Map.of(key, value), new Config(List.of()))
            .warning("orders", retention(Map.of(key, original)), records, Instant.now());

    if (expected == null) {
      assertThat(warning).isEmpty();
    } else {
      assertThat(warning.orElseThrow()).startsWith(expected);
    }
  }

  private static TopicRetention retention(Map<String, String> own) {
    return TopicRetention.of(own, new Config(List.of()));
  }

  private static RetentionCheck check(
      Map<String, String> ofTopic, Map<String, String> ofBrokers, TopicRetention... brokers) {
    ClusterSnapshot snapshot =
        new ClusterSnapshot(
            1,
            "id",
            "shop",
            "id",
            "",
            List.of(
                new ClusterSnapshot.Topic(
                    "orders", null, 1, ofTopic, List.of(new ClusterSnapshot.Range(3, 4))),
                new ClusterSnapshot.Topic(
                    "empty",
                    null,
                    1,
                    Map.of("retention.ms", "1"),
                    List.of(new ClusterSnapshot.Range(3, 3)))),
            List.of(),
            List.of(),
            List.of(),
            null,
            ofBrokers,
            List.of(),
            List.of());
    return new RetentionCheck(
        snapshot,
        Map.of(
            "orders", List.of(brokers), "empty", List.of(retention(Map.of("retention.ms", "1")))),
        Instant.ofEpochMilli(100));
  }

  @Test
  void refusesRetentionThatIsStricterOnAnyBroker() {
    TopicRetention five = retention(Map.of("retention.ms", "5"));
    TopicRetention six = retention(Map.of("retention.ms", "6"));

    check(Map.of("retention.ms", "5"), Map.of(), six, five).require(Set.of());
    // Backups of early versions have an inherited retention only as a setting of the brokers.
    check(Map.of(), Map.of("log.retention.ms", "5"), five).require(Set.of());
    assertThatThrownBy(
            () -> check(Map.of("retention.ms", "6"), Map.of(), six, five).require(Set.of()))
        .isInstanceOf(BackupException.class)
        .hasMessageContaining("orders: retention.ms of 5 (in the backup: 6)");
  }

  @Test
  void refusesRetentionThatDeletesAllRecords() {
    Map<String, String> five = Map.of("retention.ms", "5");
    Map<String, String> noBytes = Map.of("retention.bytes", "0");
    TopicRetention unlimited = retention(Map.of("retention.ms", "-1"));
    RetentionCheck byTime = check(five, Map.of(), unlimited, retention(five));
    RetentionCheck bySize = check(noBytes, Map.of(), retention(noBytes));

    assertThat(check(five, Map.of(), unlimited).minTimestamps()).isEmpty();
    assertThat(byTime.minTimestamps()).isEqualTo(Map.of("orders", 95L));
    assertThatThrownBy(() -> byTime.require(Set.of("orders")))
        .hasMessageContaining("orders: all records are older than its retention.ms of 5");
    assertThatThrownBy(() -> bySize.require(Set.of()))
        .hasMessageContaining("orders: its retention.bytes of 0 keeps no record");
  }

  @ParameterizedTest
  @CsvSource({"DEFAULT_CONFIG, 9", "STATIC_BROKER_CONFIG, 5", "DYNAMIC_DEFAULT_BROKER_CONFIG, 5"})
  void predictsRestoredSettingsOfBrokers(ConfigSource source, long millis) {
    Config broker =
        BrokerSettings.afterRestore(
            config(source, Map.of("log.retention.ms", "5")), Map.of("log.retention.ms", "9"));

    assertThat(TopicRetention.of(Map.of(), broker).millis()).isEqualTo(millis);
  }

  @ParameterizedTest
  @CsvSource({
    "orders, false, partitions, 1, true",
    "orders, false, partitions, 2, false",
    "orders, false, retention.ms, -1, true",
    "orders, false, retention.ms, 5, true",
    "orders, false, retention.ms, 7, false",
    "orders, false, retention.bytes, , true",
    "orders, false, segment.ms, , false",
    "orders, false, min.insync.replicas, 1, true",
    "orders, false, min.insync.replicas, 3, false",
    "orders, true, retention.ms, -1, true",
    "orders, true, retention.ms, 7, true",
    "orders, true, retention.ms, 5, false",
    "orders, true, retention.ms, , false",
    "orders, true, retention.bytes, , true",
    "orders, true, min.insync.replicas, , false",
    "orders, false, '', , false",
    "other, false, retention.ms, -1, false",
    "__slipway-restore-id, false, '', , true",
    "__slipway-restore-other, false, '', , false"
  })
  void acceptsOnlyChangesOfTopicsThatFollowFromBackup(
      String topic, boolean exists, String path, @Nullable String after, boolean isAccepted) {
    RestoredChanges changes =
        new RestoredChanges(
            snapshot(1, null),
            ACLS,
            name -> Optional.of(Map.of("retention.ms", "7")).filter(any -> exists));

    assertThat(changes.contains(Delta.of(new Subject.Topic(topic), path, "0", after)))
        .isEqualTo(isAccepted);
  }

  @Test
  void acceptsOnlyOtherChangesThatFollowFromBackup() {
    ClusterSnapshot snapshot =
        new ClusterSnapshot(
            1,
            "id",
            "shop",
            "id",
            "",
            List.of(),
            List.of(new ClusterSnapshot.GroupOffset("billing", "orders", 0, 1, "")),
            ACLS,
            List.of(),
            null,
            Map.of("log.retention.ms", "5"),
            List.of(),
            List.of());
    RestoredChanges changes =
        new RestoredChanges(snapshot, ACLS.subList(2, 3), name -> Optional.empty());
    Set<AclPlan> restored = Set.of(AclPlans.of(AclsAndQuotas.binding(ACLS.get(2))));
    Set<AclPlan> other = Set.of(AclPlans.of(AclsAndQuotas.binding(ACLS.get(0))));

    assertThat(changes.requests()).containsExactly(KafkaWrite.Kind.GROUP_OFFSETS);
    assertThat(
            List.of(
                Delta.ofAcls(Set.of(), restored).get(0),
                Delta.of(new Subject.Settings(), "log.retention.ms", 9, 5)))
        .allMatch(changes::contains);
    assertThat(
            List.of(
                Delta.ofAcls(restored, Set.of()).get(0),
                Delta.ofAcls(Set.of(), other).get(0),
                Delta.of(new Subject.Settings(), "log.retention.ms", 9, 4),
                Delta.of(new Subject.Settings(), "log.retention.bytes", 9, null),
                Delta.of(new Subject.Password("User:ann"), "password", "x", null)))
        .noneMatch(changes::contains);
  }

  @ParameterizedTest
  @CsvSource({
    "retention.ms, 604800000, DEFAULT_CONFIG, false",
    "retention.ms, 7776000000, DEFAULT_CONFIG, true",
    "retention.ms, 604800000, STATIC_BROKER_CONFIG, true",
    "segment.ms, 5, STATIC_BROKER_CONFIG, false",
    "segment.ms, 5, DYNAMIC_TOPIC_CONFIG, true"
  })
  void storesInheritedRetention(String key, String value, ConfigSource source, boolean isStored) {
    assertThat(SnapshotTopics.isStored(config(source, Map.of(key, value)).get(key)))
        .isEqualTo(isStored);
  }

  @ParameterizedTest
  @CsvSource({
    "DEFAULT_CONFIG, false",
    "STATIC_BROKER_CONFIG, false",
    "DYNAMIC_DEFAULT_BROKER_CONFIG, true",
    "DYNAMIC_BROKER_CONFIG, true"
  })
  void findsBrokerThatLacksRestoredSetting(ConfigSource source, boolean isApplied) {
    assertThat(
            BrokerSettings.hasDynamic(
                config(source, Map.of("log.retention.ms", "5")),
                List.of("log.retention.ms", "log.unknown")))
        .isEqualTo(isApplied);
  }

  @Test
  void keepsValuesThatWereChangedAfterInterruption() {
    Map<String, String> keeping = TopicSettingRules.temporary(new Config(List.of()));
    Map<String, String> recorded = Map.of("retention.ms", "5", "retention.bytes", "7");
    Map<String, String> changed = new HashMap<>(keeping);
    changed.put("retention.ms", "9");

    assertThat(TopicSettingRules.former(recorded, changed, keeping))
        .isEqualTo(Map.of("retention.ms", "9", "retention.bytes", "7"));
    assertThat(TopicSettingRules.former(recorded, Map.of("retention.ms", "-1"), keeping))
        .isEqualTo(Map.of("retention.ms", "-1"));
  }

  @Test
  void restoresDenialsFirstAndAclsOfClusterLast() {
    List<AclBinding> acls =
        Stream.of(
                new Acl("CLUSTER", "kafka-cluster", "LITERAL", "User:*", "*", "ALL", "ALLOW"),
                new Acl("CLUSTER", "kafka-cluster", "LITERAL", "User:eve", "*", "ALL", "DENY"),
                acl("User:*", "ALLOW"),
                acl("User:eve", "DENY"))
            .map(AclsAndQuotas::binding)
            .toList();

    assertThat(AclRestorer.stages(acls))
        .containsExactly(
            List.of(acls.get(3)), List.of(acls.get(2)), List.of(acls.get(1), acls.get(0)));
  }

  private static RestoredPermissions permissions(
      @Nullable List<String> specified, boolean deletesOthers) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(kafka -> kafka.brokers(1))
            .security(security ->
                security
                    .deleteOtherUsers(deletesOthers)
                    .user("bob", user -> user.authentication(Authentication.SCRAM_SHA_512)))
            .build();
    return new RestoredPermissions(
        snapshot(1, specified),
        SecurityPlan.of(Planner.adopt(spec, KubernetesFacts.builder().clusterId("any").build())));
  }

  @Test
  void restoresOnlyPermissionsThatNoSpecificationManages() {
    RestoredPermissions open = new RestoredPermissions(snapshot(1, null), Optional.empty());
    RestoredPermissions secured = permissions(List.of("ann"), false);

    assertThat(open.acls()).isEqualTo(ACLS);
    assertThat(open.notes()).isEmpty();
    assertThat(secured.acls()).containsExactly(acl("User:eve", "DENY"), acl("User:*", "DENY"));
    assertThat(secured.quotas())
        .map(quota -> quota.entity().get("user"))
        .containsExactly("joe", "");
    assertThat(String.join("\n", secured.notes()))
        .contains(
            "User:*, User:ann, User:bob were not",
            "stays denied\n",
            "unmanaged principals: User:eve, User:joe");
    assertThat(permissions(null, false).acls()).containsExactly(acl("User:*", "DENY"));
    assertThat(permissions(List.of(), true).acls()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "a.B, other, TOPIC, ALL, ALLOW, true",
    "a.B, other, CLUSTER, ALL, DENY, true",
    "a.B, other, CLUSTER, ALTER, ALLOW, true",
    "a.B, other, CLUSTER, ALL, ALLOW, false",
    "a.B, super.users, TOPIC, ALL, ALLOW, false",
    "'', other, TOPIC, ALL, ALLOW, false"
  })
  void locksNoBrokerOut(
      String authorizer,
      String setting,
      String resource,
      String operation,
      String permission,
      boolean expected) {
    assertThat(
            RestoredPermissions.lockOutBrokers(
                List.of(new Acl(resource, "a", "LITERAL", "User:a", "*", operation, permission)),
                config(
                    ConfigSource.STATIC_BROKER_CONFIG,
                    Map.of("authorizer.class.name", authorizer, setting, "a"))))
        .isEqualTo(expected);
  }

  private static ConsumerRecord<byte[], byte[]> record(
      long timestamp, byte @Nullable [] key, byte @Nullable [] value, String header, int content) {
    return new ConsumerRecord<>(
        "orders",
        0,
        0,
        timestamp,
        TimestampType.CREATE_TIME,
        0,
        0,
        key,
        value,
        new RecordHeaders().add(header, new byte[] {(byte) content}),
        Optional.empty());
  }

  private static final byte[] ONE = {1};
  private static final ConsumerRecord<byte[], byte[]> RECORD = record(1, ONE, null, "a", 1);

  private static BackupFiles write(Path folder, boolean finishes) throws IOException {
    BackupFiles files = new BackupFiles(new FolderStore(folder));
    assertThat(files.unfinished("own")).isEmpty();
    files.begin(snapshot(1, null));
    List<String> parts = new ArrayList<>();
    for (int number = 0; number < 2; number++) {
      parts.add(files.write(number, part -> part.write(ORDERS, List.of(RECORD)), List::of).file());
    }
    if (finishes) {
      files.finish(new BackupManifest(parts, List.of("a note")));
    }
    return files;
  }

  private static List<String> differences(
      Path folder, TopicPartition partition, List<ConsumerRecord<byte[], byte[]>> records)
      throws IOException {
    Map<TopicPartition, PartitionDigest> actual = new HashMap<>();
    PartitionDigest.add(actual, partition, records);
    return PartitionDigest.differences(
        PartitionDigest.of(BackupReader.in(new FolderStore(folder))), actual);
  }

  @Test
  void findsEachDifferenceToBackup(@TempDir Path folder) throws IOException {
    write(folder, true);

    assertThat(differences(folder, ORDERS, List.of(RECORD, RECORD))).isEmpty();
    assertThat(differences(folder, new TopicPartition("other", 0), List.of(RECORD)))
        .containsExactly("orders-0: 0 records (expected: 2)", "other-0: 1 records (expected: 0)");
    for (ConsumerRecord<byte[], byte[]> other :
        List.of(
            record(2, ONE, null, "a", 1),
            record(1, new byte[] {2}, null, "a", 1),
            record(1, ONE, new byte[0], "a", 1),
            record(1, ONE, null, "b", 1),
            record(1, ONE, null, "a", 2))) {
      assertThat(differences(folder, ORDERS, List.of(RECORD, other)))
          .containsExactly("orders-0: different records");
    }
  }

  @Test
  void overwritesNoOtherBackup(@TempDir Path folder) throws IOException {
    BackupFiles files = write(folder, false);

    assertThat(files.unfinished("own")).contains(snapshot(1, null));
    assertThatThrownBy(() -> files.unfinished("other"))
        .hasMessageContaining("but this cluster has the id other");
    files.finish(new BackupManifest(List.of(), List.of()));
    assertThatThrownBy(() -> files.unfinished("own"))
        .hasMessageContaining("already has a finished backup");
    files.begin(snapshot(2, null));
    assertThatThrownBy(files::snapshot).hasMessageContaining("format 2");
  }

  @Test
  void readsOnlyCompleteBackup(@TempDir Path folder) throws IOException {
    FolderStore store = new FolderStore(folder);
    assertThatThrownBy(() -> BackupReader.in(store)).hasMessageContaining("has no backup");
    write(folder, true);
    BackupReader backup = BackupReader.in(store);
    assertThat(backup.records()).isEqualTo(2);
    assertThat(backup.largest()).isPositive();
    assertThat(backup.snapshot().id()).isEqualTo("id");
    assertThat(backup.report(List.of("more")).notes()).containsExactly("a note", "more");

    Files.write(folder.resolve("records-000000.bin"), ONE, StandardOpenOption.APPEND);
    assertThatThrownBy(() -> BackupReader.in(store))
        .hasMessageContaining(folder + " is damaged: records-000000.bin has the checksum");
    Files.delete(folder.resolve("records-000001.json"));
    assertThatThrownBy(() -> BackupReader.in(store)).hasMessageContaining("the record files are");
    Files.delete(folder.resolve("backup.json"));
    assertThatThrownBy(() -> BackupReader.in(store)).hasMessageContaining("unfinished");
  }

  @ParameterizedTest
  @CsvSource({
    "1 2, 3 4, true",
    "0 0, 0 0, true",
    "5 1, 1 1, false",
    "1 1, 1 5, false",
    "1 -1, 1 1, false"
  })
  void findsTopicWithOnlyOlderRecords(
      String first, String last, boolean isOlder, @TempDir Path folder) throws IOException {
    BackupFiles files = new BackupFiles(new FolderStore(folder));
    files.begin(snapshot(1, null));
    List<String> parts = new ArrayList<>();
    for (String timestamps : List.of(first, last)) {
      List<ConsumerRecord<byte[], byte[]>> records =
          Stream.of(timestamps.split(" ", -1))
              .map(timestamp -> record(Long.parseLong(timestamp), ONE, null, "a", 1))
              .toList();
      parts.add(files.write(parts.size(), part -> part.write(ORDERS, records), List::of).file());
    }
    files.finish(new BackupManifest(parts, List.of()));

    assertThat(
            BackupReader.in(new FolderStore(folder))
                .topicsWithOnlyOlderRecords(Map.of("orders", 5L, "empty", 5L)))
        .isEqualTo(isOlder ? Set.of("orders") : Set.of());
  }
}
