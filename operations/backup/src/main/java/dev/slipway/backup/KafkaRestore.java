package dev.slipway.backup;

import dev.slipway.backup.ClusterSnapshot.GroupOffset;
import dev.slipway.core.backup.BackupProgress;
import dev.slipway.core.backup.BackupReport;
import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.problem.BackupException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;

/** Restores a backup into a cluster. */
final class KafkaRestore implements Restore {
  private final String cluster;
  private final BackupClientFactory clients;
  private final Optional<SecurityPlan> security;
  private final Consumer<BackupProgress> listener;

  KafkaRestore(
      String cluster,
      BackupClientFactory clients,
      Optional<SecurityPlan> security,
      Consumer<BackupProgress> listener) {
    this.cluster = cluster;
    this.clients = clients;
    this.security = security;
    this.listener = listener;
  }

  @Override
  public Restore progress(Consumer<BackupProgress> listener) {
    return new KafkaRestore(cluster, clients, security, listener);
  }

  @Override
  public BackupReport from(Path folder) {
    return from(new FolderStore(folder));
  }

  @Override
  public BackupReport from(BackupStore store) {
    try {
      BackupReader backup = BackupReader.in(store);
      try (Admin admin = clients.admin();
          var consumer = clients.consumer()) {
        TopicRestorer topics = new TopicRestorer(admin, consumer, clients, backup.moment());
        OffsetTranslator translation = write(backup, topics.prepare());
        topics.requireAlone(translation.counts());
        restoreOffsets(admin, backup.moment(), translation);
        List<String> notes = new ArrayList<>(topics.applyFinalSettings());
        // ACLs come last, because they can restrict this client.
        notes.addAll(new AclRestorer(admin).restore(backup.moment(), security));
        topics.finish();
        return backup.report(notes);
      }
    } catch (IOException e) {
      throw unread(store, e);
    } catch (BackupException | KafkaException e) {
      throw new BackupException("Cluster '" + cluster + "': " + e.getMessage(), e);
    }
  }

  private static BackupException unread(BackupStore store, IOException cause) {
    return new BackupException("The backup in " + store + " can't be read: " + cause, cause);
  }

  private OffsetTranslator write(BackupReader backup, RestoreProgress earlier) throws IOException {
    OffsetTranslator translation = new OffsetTranslator(backup.moment().offsets());
    var producer = clients.producer(backup.largest());
    try {
      ProgressReporter progress =
          new ProgressReporter(
              listener, backup.records(), () -> backup.records() - translation.passed());
      RecordSender sender = new RecordSender(producer, earlier, translation, progress);
      backup.read(sender::send);
      sender.flush();
      progress.end();
      return translation;
    } finally {
      // All records are flushed, or the restore has failed.
      producer.close(Duration.ZERO);
    }
  }

  private static void restoreOffsets(
      Admin admin, ClusterSnapshot moment, OffsetTranslator translation) {
    Map<String, Map<TopicPartition, OffsetAndMetadata>> byGroup = new TreeMap<>();
    for (GroupOffset offset : moment.offsets()) {
      if (moment.ends().containsKey(offset.of())) {
        byGroup
            .computeIfAbsent(offset.group(), group -> new HashMap<>())
            .put(offset.of(), new OffsetAndMetadata(translation.of(offset), offset.metadata()));
      }
    }
    byGroup.forEach(
        (group, its) ->
            AdminCalls.ofNewTopics(
                "offsets of group "
                    + group
                    + " can't be set (expected: an empty group); restore again to continue",
                () -> admin.alterConsumerGroupOffsets(group, its).all()));
  }

  @Override
  public List<String> differencesTo(BackupStore store) {
    try {
      BackupReader backup = BackupReader.in(store);
      try (var consumer = clients.consumer()) {
        return PartitionDigest.differences(
            PartitionDigest.of(backup),
            PartitionDigest.of(consumer, backup.moment().ends().keySet()));
      }
    } catch (IOException e) {
      throw unread(store, e);
    }
  }
}
