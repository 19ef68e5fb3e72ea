package dev.slipway.backup;

import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.backup.ClusterSnapshot.GroupOffset;
import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.restore.ExtendedRestore;
import dev.slipway.core.internal.restore.RestoreAdmission;
import dev.slipway.core.problem.BackupException;
import dev.slipway.core.problem.RequestRefusedException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;

/** Restores a backup into a cluster. */
final class KafkaRestore implements ExtendedRestore {
  private final String cluster;
  private final BackupClientFactory clients;
  private final Optional<SecurityPlan> security;
  private final Consumer<BackupProgress> listener;
  private final boolean acceptsRetentionLoss;

  KafkaRestore(
      String cluster,
      BackupClientFactory clients,
      Optional<SecurityPlan> security,
      Consumer<BackupProgress> listener) {
    this(cluster, clients, security, listener, /* acceptsRetentionLoss= */ false);
  }

  private KafkaRestore(
      String cluster,
      BackupClientFactory clients,
      Optional<SecurityPlan> security,
      Consumer<BackupProgress> listener,
      boolean acceptsRetentionLoss) {
    this.acceptsRetentionLoss = acceptsRetentionLoss;
    this.cluster = cluster;
    this.clients = clients;
    this.security = security;
    this.listener = listener;
  }

  @Override
  public Restore progress(Consumer<BackupProgress> listener) {
    return new KafkaRestore(cluster, clients, security, listener, acceptsRetentionLoss);
  }

  @Override
  public Restore acceptRetentionLoss() {
    return new KafkaRestore(cluster, clients, security, listener, /* acceptsRetentionLoss= */ true);
  }

  @Override
  public Restore subjectTo(RestoreAdmission admission) {
    return new KafkaRestore(
        cluster, clients.subjectTo(admission), security, listener, acceptsRetentionLoss);
  }

  @Override
  public BackupReport from(Path folder) {
    return from(new FolderStore(folder));
  }

  @Override
  public BackupReport from(BackupStore store) {
    try {
      BackupReader backup = BackupReader.in(store);
      // The replaced settings of topics are known only when the topics are prepared.
      AtomicReference<TopicRestorer> prepared = new AtomicReference<>();
      RestoredChanges changes =
          new RestoredChanges(
              backup.snapshot(),
              new RestoredPermissions(backup.snapshot(), security).acls(),
              topic -> Objects.requireNonNull(prepared.get()).formerSettings(topic));
      try (KafkaRequests kafka = clients.accepting(changes).admin();
          var consumer = clients.consumer()) {
        TopicRestorer topics = new TopicRestorer(kafka, consumer, clients, backup.snapshot());
        prepared.set(topics);
        OffsetTranslator translation = new OffsetTranslator(backup.snapshot().offsets());
        TopicRestorer.Start start = topics.inspect();
        if (!acceptsRetentionLoss) {
          RetentionCheck retention =
              new RetentionCheck(backup.snapshot(), topics.finalRetention(start), Instant.now());
          retention.require(backup.topicsWithOnlyOlderRecords(retention.minTimestamps()));
        }
        RecordStatistics records = write(backup, topics.prepare(start), translation);
        topics.requireAlone(translation.counts());
        restoreOffsets(kafka, backup.snapshot(), translation);
        // Topics inherit settings of the brokers as soon as they lose their temporary ones.
        List<String> notes =
            new ArrayList<>(new BrokerSettings(kafka).restore(backup.snapshot().brokerSettings()));
        notes.addAll(topics.applyFinalSettings(records));
        // ACLs come last, because they can restrict this client.
        notes.addAll(new AclRestorer(kafka).restore(backup.snapshot(), security));
        topics.finish();
        return backup.report(notes);
      }
    } catch (IOException e) {
      throw unread(store, e);
    } catch (BackupException
        | KafkaException
        | RequestRefusedException
        | BrokersUnavailableException e) {
      throw BackupClientFactory.failure(cluster, e);
    }
  }

  private static BackupException unread(BackupStore store, IOException cause) {
    return new BackupException("The backup in " + store + " can't be read: " + cause, cause);
  }

  private RecordStatistics write(
      BackupReader backup, RestoreProgress earlier, OffsetTranslator translation)
      throws IOException {
    var producer = clients.producer(backup.largest());
    try {
      ProgressReporter progress =
          new ProgressReporter(
              listener, backup.records(), () -> backup.records() - translation.passed());
      RecordSender sender =
          new RecordSender(producer, clients::requireLease, earlier, translation, progress);
      backup.read(sender::send);
      sender.flush();
      progress.end();
      return sender.statistics();
    } finally {
      // All records are flushed, or the restore has failed.
      producer.close(Duration.ZERO);
    }
  }

  private static void restoreOffsets(
      KafkaRequests kafka, ClusterSnapshot snapshot, OffsetTranslator translation) {
    Map<String, Map<TopicPartition, OffsetAndMetadata>> byGroup = new TreeMap<>();
    for (GroupOffset offset : snapshot.offsets()) {
      if (snapshot.ends().containsKey(offset.of())) {
        byGroup
            .computeIfAbsent(offset.group(), group -> new HashMap<>())
            .put(offset.of(), new OffsetAndMetadata(translation.of(offset), offset.metadata()));
      }
    }
    byGroup.forEach((group, its) ->
        kafka
            .retry(
                UnknownTopicOrPartitionException.class,
                () -> kafka.await(kafka.admin().alterConsumerGroupOffsets(group, its).all()))
            .get(
                "offsets of group "
                    + group
                    + " can't be set (stop the group's consumers, then restore again to continue)"));
  }

  @Override
  public List<String> differencesTo(BackupStore store) {
    try {
      BackupReader backup = BackupReader.in(store);
      try (var consumer = clients.consumer()) {
        return PartitionDigest.differences(
            PartitionDigest.of(backup), digests(consumer, backup.snapshot().ends().keySet()));
      }
    } catch (IOException e) {
      throw unread(store, e);
    }
  }

  /** Returns the digests of those given partitions of a cluster that have records. */
  private static Map<TopicPartition, PartitionDigest> digests(
      org.apache.kafka.clients.consumer.Consumer<byte[], byte[]> consumer,
      Collection<TopicPartition> partitions) {
    Collection<String> there = consumer.listTopics().keySet();
    List<TopicPartition> known =
        partitions.stream().filter(partition -> there.contains(partition.topic())).toList();
    PartitionReader reader =
        new PartitionReader(consumer, consumer.beginningOffsets(known), consumer.endOffsets(known));
    Map<TopicPartition, PartitionDigest> prints = new TreeMap<>(PartitionNames.IN_ORDER);
    for (var next = reader.next(); !next.isEmpty(); next = reader.next()) {
      next.forEach((partition, records) -> PartitionDigest.add(prints, partition, records));
    }
    return prints;
  }
}
