package dev.slipway.node;

import dev.slipway.admin.internal.request.TopicReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import kafka.server.KafkaRaftServer;
import kafka.server.SharedServer;
import org.apache.kafka.image.MetadataDelta;
import org.apache.kafka.image.MetadataImage;
import org.apache.kafka.image.loader.LoaderManifest;
import org.apache.kafka.image.publisher.MetadataPublisher;
import org.apache.kafka.image.publisher.SnapshotEmitter;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a snapshot of a KRaft node's metadata soon after the settings of topics have changed.
 *
 * <p>A node that starts replays its log since the last snapshot in one step. If this step has both
 * the settings of a topic and its deletion, Kafka keeps the settings, and applies them to the next
 * topic of that name.
 */
final class TopicSnapshots implements MetadataPublisher {
  private static final Logger LOG = LoggerFactory.getLogger(TopicSnapshots.class);

  /** The time in which changes are collected for one snapshot, unless a topic is deleted. */
  private static final Duration DELAY = Duration.ofSeconds(1);

  private final SnapshotEmitter emitter;
  private final AtomicReference<@Nullable MetadataImage> pending = new AtomicReference<>();
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(task -> new Thread(task, "topic-snapshots"));

  private TopicSnapshots(SnapshotEmitter emitter) {
    this.emitter = emitter;
  }

  /**
   * Adds an instance to a running node, which closes it when it stops. Kafka has no public access
   * to its loader.
   */
  static TopicSnapshots install(KafkaRaftServer server) throws ReflectiveOperationException {
    SharedServer shared = KraftInternals.shared(server);
    TopicSnapshots snapshots = new TopicSnapshots(shared.snapshotEmitter());
    Future<?> unused = shared.loader().installPublishers(List.of(snapshots));
    return snapshots;
  }

  @Override
  public String name() {
    return "TopicSnapshots";
  }

  @Override
  public void onMetadataUpdate(MetadataDelta delta, MetadataImage image, LoaderManifest manifest) {
    if (delta.configsDelta() != null
        && delta.configsDelta().changes().keySet().stream().anyMatch(TopicReader::isTopic)) {
      pending.set(image);
      boolean deletes =
          delta.topicsDelta() != null && !delta.topicsDelta().deletedTopicIds().isEmpty();
      Future<?> unused =
          thread.schedule(this::flush, deletes ? 0 : DELAY.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  /** Writes the snapshot that is due, if any. */
  synchronized void flush() {
    MetadataImage image = pending.getAndSet(null);
    if (image != null) {
      try {
        emitter.maybeEmit(image);
      } catch (RuntimeException e) {
        LOG.warn("No snapshot of the metadata was written: {}", e.toString());
      }
    }
  }

  @Override
  public synchronized void close() {
    pending.set(null);
    thread.shutdownNow();
  }
}
