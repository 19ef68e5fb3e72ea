package dev.slipway.node;

import dev.slipway.node.internal.warm.Contacts;
import dev.slipway.node.internal.windows.LogDirectory;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaRaftServer;
import org.apache.kafka.common.utils.Utils;
import org.apache.kafka.metadata.storage.Formatter;
import org.jspecify.annotations.Nullable;

/**
 * A KRaft node: a controller, a broker, or both, depending on its configuration. What differs
 * between the versions of Kafka is in {@link KraftInternals} and {@link KraftBrokerAccess}.
 */
final class KraftNode implements HostedServer {
  /**
   * The path of the file with the cluster id, which is written into the data of all nodes. It is in
   * the parent of the node's folder.
   */
  private static final String CLUSTER_ID = "../cluster.id";

  /**
   * The time limit for moving partitions to other brokers when the whole cluster stops. It is
   * short, since no other broker is left.
   */
  private static final Duration HANDOVER_TIMEOUT = Duration.ofSeconds(1);

  private final Path config;
  private volatile @Nullable KafkaRaftServer server;
  private volatile @Nullable TopicSnapshots snapshots;

  KraftNode(Path config) {
    this.config = config;
  }

  @Override
  public void run(Runnable started) throws Exception {
    Properties settings = Utils.loadProps(config.toString());
    TokenEndpoints.allow(settings);
    LogDirectory.of(config).recover();
    format(settings);
    KafkaRaftServer running = KraftInternals.create(KafkaConfig.fromProps(settings));
    server = running;
    running.startup();
    if (KafkaRelease.isAtLeast(3, 5)) {
      snapshots = TopicSnapshots.install(running);
      RaftBuffers.share(running);
    }
    broker().ifPresent(KraftBrokerAccess::installEarlyFetchResponse);
    started.run();
    running.awaitShutdown();
  }

  /**
   * Formats the data folder as {@code kafka-storage.sh format} does. A folder that is already
   * formatted stays unchanged.
   */
  private void format(Properties settings) throws Exception {
    String folder = settings.getProperty("log.dirs");
    String clusterId = Files.readString(config.resolveSibling(CLUSTER_ID)).strip();
    if (!KafkaRelease.isAtLeast(3, 9)) {
      // These versions have no formatter to call. Without a file bootstrap.checkpoint, they use
      // their newest features.
      Path file = Files.createDirectories(Path.of(folder)).resolve("meta.properties");
      if (Files.notExists(file)) {
        Files.writeString(
            file,
            "version=1\ncluster.id="
                + clusterId
                + "\nnode.id="
                + settings.getProperty("node.id")
                + "\n");
      }
      return;
    }
    new Formatter()
        .setPrintStream(
            new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8))
        .setClusterId(clusterId)
        .setNodeId(Integer.parseInt(settings.getProperty("node.id")))
        .setDirectories(List.of(folder))
        .setMetadataLogDirectory(folder)
        .setControllerListenerName(settings.getProperty("controller.listener.names"))
        .setHasDynamicQuorum(false)
        .setIgnoreFormatted(true)
        .run();
  }

  @Override
  public Optional<MetadataWait.BrokerMetadata> clusterMetadata() {
    return broker().map(MetadataWait.BrokerMetadata.class::cast);
  }

  /** Returns the broker of this node; empty if it is only a controller. */
  private Optional<KraftBrokerAccess> broker() {
    return Optional.ofNullable(server).flatMap(KraftBrokerAccess::of);
  }

  /**
   * {@inheritDoc} Only the broker is stopped. A controller writes all data to disk before it
   * responds to requests. Stopping one after most of the others takes five seconds, in which it
   * looks for a successor.
   */
  @Override
  public void flushData() {
    flushSnapshots();
    broker().ifPresent(broker -> broker.shutdown(HANDOVER_TIMEOUT));
  }

  private void flushSnapshots() {
    TopicSnapshots writer = snapshots;
    if (writer != null) {
      writer.flush();
    }
  }

  @Override
  public void prefetchProducerIds() {
    broker().ifPresent(KraftBrokerAccess::prefetchProducerIds);
  }

  @Override
  public void discard() throws Exception {
    KafkaRaftServer running = Objects.requireNonNull(server, "not started");
    TopicSnapshots writer = snapshots;
    if (writer != null) {
      writer.close();
    }
    broker().ifPresent(broker -> broker.shutdown(Duration.ZERO));
    KraftInternals.leaveQuorum(running);
    running.shutdown();
    Gauges.removeAll();
  }

  @Override
  public void stop() {
    flushSnapshots();
    broker().ifPresent(KraftBrokerAccess::shutdownGracefully);
    KafkaRaftServer running = server;
    if (running != null) {
      running.shutdown();
      Gauges.removeAll();
    }
  }

  @Override
  public Optional<Contacts> contacts() {
    try {
      KafkaRaftServer running = Objects.requireNonNull(server, "not started");
      return Optional.of(
          KafkaRelease.isAtLeast(3, 4)
              ? new Contacts(
                  KafkaContacts.balance(KraftInternals.shared(running).metrics().metrics()), 0)
              : KafkaContacts.UNKNOWN);
    } catch (ReflectiveOperationException e) {
      return Optional.of(KafkaContacts.UNKNOWN);
    }
  }

  @Override
  public void releaseFiles() throws IOException {
    LogDirectory.of(config).releaseFiles();
  }
}
