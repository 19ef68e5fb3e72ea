package dev.slipway.node;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.node.internal.fetch.EarlyFetchResponse;
import dev.slipway.node.internal.warm.Contacts;
import dev.slipway.node.internal.windows.LogDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import kafka.server.KafkaConfig;
import kafka.server.KafkaServer;
import kafka.server.MetadataCache;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.common.utils.Utils;
import org.apache.zookeeper.KeeperException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.Option;

/** A Kafka broker of the 3.x line whose metadata is in ZooKeeper. */
final class KafkaBroker implements HostedServer {

  private static final Logger LOG = LoggerFactory.getLogger(KafkaBroker.class);

  private static final Duration RETRY_INTERVAL = Duration.ofMillis(500);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(5);

  /**
   * The time limit for receiving the first metadata. It is needed because a cluster may have no
   * controller for some time, and then no broker gets metadata.
   */
  private static final Duration FIRST_METADATA_LIMIT = Duration.ofSeconds(5);

  private final Path config;
  private volatile @Nullable KafkaServer server;
  private volatile boolean discarded;

  KafkaBroker(Path config) {
    this.config = config;
  }

  @Override
  public void run(Runnable started) throws Exception {
    Properties settings = Utils.loadProps(config.toString());
    TokenEndpoints.allow(settings);
    KafkaConfig parsed =
        new KafkaConfig(settings, true) {
          @Override
          public Boolean controlledShutdownEnable() {
            return !discarded && super.controlledShutdownEnable();
          }
        };
    LogDirectory.of(config).recover();
    new QuorumWait(parsed.zkConnect()).await();
    KafkaServer broker = startWithRetries(parsed);
    EarlyFetchResponse.install(broker);
    awaitFirstMetadata(parsed.brokerId());
    started.run();
    broker.awaitShutdown();
  }

  /**
   * Waits until the broker has received metadata from the controller. Before that, it responds to
   * clients that topics do not exist.
   */
  private void awaitFirstMetadata(int own) throws InterruptedException {
    MetadataWait.BrokerMetadata metadata = clusterMetadata().orElseThrow();
    if (!Deadline.adaptive(FIRST_METADATA_LIMIT).until(CHECK_INTERVAL, () -> metadata.ofBroker(own))
        && Thread.interrupted()) {
      throw new InterruptedException("The broker was stopped while it waited for metadata");
    }
  }

  /**
   * Starts a broker, with repeated attempts. After a kill, the old registration exists until its
   * ZooKeeper session expires, and a new broker refuses to start until then. A start also fails if
   * the new session expires meanwhile, as on an overloaded machine. The attempts go on for much
   * longer than this takes with a working ZooKeeper.
   */
  private KafkaServer startWithRetries(KafkaConfig parsed) {
    return Deadline.adaptive(Duration.ofMillis(10L * parsed.zkSessionTimeoutMs()))
        .retry(
            RETRY_INTERVAL,
            () -> {
              KafkaServer broker =
                  new KafkaServer(
                      parsed,
                      Time.SYSTEM,
                      Option.empty(),
                      KafkaRelease.isAtLeast(3, 4) && parsed.migrationEnabled());
              server = broker;
              broker.startup();
              return broker;
            },
            e -> {
              LOG.info("Broker {} could not start yet: {}", parsed.brokerId(), e.toString());
              return passes(e);
            });
  }

  /** Checks whether another attempt may succeed after this failure. */
  static boolean passes(Exception failure) {
    return isStillRegistered(failure) || failure instanceof KeeperException.SessionExpiredException;
  }

  /**
   * Checks whether the old registration of the broker still exists. If it expires while Kafka reads
   * it, Kafka fails with a missing Stat (3.9.2, KafkaZkClient.CheckedEphemeral.getAfterNodeExists
   * reads it before the result code).
   */
  private static boolean isStillRegistered(Exception e) {
    return e instanceof KeeperException.NodeExistsException
        || (e instanceof NullPointerException
            && e.getStackTrace().length > 0
            && e.getStackTrace()[0].getClassName().contains("CheckedEphemeral"));
  }

  @Override
  public Optional<MetadataWait.BrokerMetadata> clusterMetadata() {
    MetadataCache cache = Objects.requireNonNull(server, "not started").metadataCache();
    return Optional.of(
        new MetadataWait.BrokerMetadata() {
          @Override
          public boolean ofBroker(int id) {
            return cache.hasAliveBroker(id);
          }

          @Override
          public boolean ofTopic(String name) {
            return cache.contains(name);
          }
        });
  }

  /**
   * {@inheritDoc} The session ends beside the other steps, since ZooKeeper's client sleeps at its
   * end.
   */
  @Override
  public void discard() {
    discarded = true;
    Thread session =
        new Thread(Objects.requireNonNull(server, "not started").zkClient()::close, "session-end");
    session.start();
    stop();
  }

  @Override
  public void prefetchProducerIds() {
    ProducerIds.prefetch(Objects.requireNonNull(server, "not started").transactionCoordinator());
  }

  @Override
  public void stop() {
    KafkaServer running = server;
    if (running != null) {
      running.shutdown();
      Gauges.removeAll();
    }
  }

  /** {@inheritDoc} The broker has opened one more connection, to ZooKeeper. */
  @Override
  public Optional<Contacts> contacts() {
    return Optional.ofNullable(server)
        .map(running -> new Contacts(KafkaContacts.balance(running.metrics().metrics()) - 1, 0));
  }

  @Override
  public void releaseFiles() throws IOException {
    LogDirectory.of(config).releaseFiles();
  }
}
