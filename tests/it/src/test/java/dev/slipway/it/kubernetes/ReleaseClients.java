package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.kubernetes.internal.forward.BrokerForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.stream.PortForwardDialer;
import dev.slipway.testing.ChartStandIn;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.ScramCredentialInfo;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.UserScramCredentialUpsertion;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Applications that use a release with its own credentials, and are neither changed nor restarted.
 */
final class ReleaseClients implements AutoCloseable {
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 4;
  private static final Duration GOAL = Duration.ofSeconds(3);
  private static final Duration BETWEEN_RECORDS = Duration.ofMillis(100);

  private final ChartStandIn release;
  private final Optional<BrokerForwarder> forwarder;
  private final Ledger ledger;
  private final List<Thread> writers = new ArrayList<>();
  private final List<Exception> failures = new CopyOnWriteArrayList<>();
  private final AtomicLong longestPause = new AtomicLong();
  private final List<Object> identity;
  private volatile boolean ended;

  /**
   * Starts a ledger, and a writer for each SASL mechanism. Without external access, they use
   * forwarded ports.
   */
  ReleaseClients(KubernetesClient client, ChartStandIn release) throws Exception {
    this.release = release;
    Map<Integer, PodPort> pods = new TreeMap<>();
    release.brokerPods().forEach((id, pod) -> pods.put(id, new PodPort(pod, 9092)));
    this.forwarder =
        Optional.of(release)
            .filter(chart -> chart.externalAddresses().isEmpty())
            .map(chart ->
                BrokerForwarder.open(
                        "CLIENT",
                        new ListenerProtocol.Plaintext(),
                        pods,
                        PortForwardDialer.of(client, chart.namespace()))
                    .withAddedBrokers(id ->
                        new PodPort(
                            pods.values()
                                .iterator()
                                .next()
                                .node()
                                .replaceFirst("\\d+$", String.valueOf(id % 100)),
                            9092)));
    try (Admin admin = admin()) {
      Until.met(() -> admin.describeCluster().nodes().get().size() == pods.size());
      admin
          .createTopics(
              List.of(
                  new NewTopic(TOPIC, Optional.of(PARTITIONS), Optional.empty())
                      .configs(Map.of("retention.ms", "86400001"))))
          .all()
          .get();
      for (ScramMechanism mechanism :
          release.hasSasl()
              ? List.of(ScramMechanism.SCRAM_SHA_256, ScramMechanism.SCRAM_SHA_512)
              : List.<ScramMechanism>of()) {
        admin
            .alterUserScramCredentials(
                List.of(
                    new UserScramCredentialUpsertion(
                        "user2",
                        new ScramCredentialInfo(mechanism, 4096),
                        ChartStandIn.USERS.get("user2"))))
            .all()
            .get();
      }
      this.ledger = Ledger.open(settings(SaslMechanism.PLAIN, "user1"));
      ledger.awaitMore(10);
      admin
          .alterConsumerGroupOffsets(
              "billing", Map.of(new TopicPartition(TOPIC, 0), new OffsetAndMetadata(7)))
          .all()
          .get();
    }
    this.identity = identity();
    for (SaslMechanism mechanism :
        release.hasSasl() ? List.of(SaslMechanism.values()) : List.of(SaslMechanism.PLAIN)) {
      writers.add(new Thread(() -> write(mechanism), "writer-" + mechanism));
    }
    writers.forEach(Thread::start);
  }

  Map<String, Object> settings(SaslMechanism mechanism, String user) {
    Map<String, Object> settings =
        new HashMap<>(
            release.hasSasl()
                ? SaslUsers.login(
                        mechanism, user, Objects.requireNonNull(ChartStandIn.USERS.get(user)))
                    .clientSettings()
                : Map.of());
    settings.put(
        "bootstrap.servers",
        forwarder
            .map(ports -> ports.door().brokers().stream().map(Endpoint::toString))
            .orElseGet(release.externalAddresses().values()::stream)
            .collect(Collectors.joining(",")));
    return settings;
  }

  Admin admin() {
    return Admin.create(settings(SaslMechanism.PLAIN, "user1"));
  }

  private List<Object> identity() throws Exception {
    try (Admin admin = admin()) {
      TopicDescription topic =
          Objects.requireNonNull(
              admin.describeTopics(List.of(TOPIC)).allTopicNames().get().get(TOPIC));
      return List.of(
          admin.describeCluster().clusterId().get(),
          topic.topicId(),
          topic.partitions().stream().map(partition -> partition.replicas().size()).toList(),
          admin
              .listConsumerGroupOffsets("billing")
              .partitionsToOffsetAndMetadata()
              .get()
              .values()
              .stream()
              .map(OffsetAndMetadata::offset)
              .toList());
    }
  }

  /** Returns the settings in force on a broker, but for its folder and its logins. */
  Map<String, String> brokerSettings(int id) throws Exception {
    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, String.valueOf(id));
    try (Admin admin = admin()) {
      return Objects.requireNonNull(admin.describeConfigs(List.of(broker)).all().get().get(broker))
          .entries()
          .stream()
          .filter(entry ->
              entry.value() != null && !entry.name().matches("log\\.dirs?|config\\.providers.*"))
          .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
    }
  }

  private void write(SaslMechanism mechanism) {
    Map<String, Object> config = settings(mechanism, "user2");
    config.put("delivery.timeout.ms", (int) Until.LIMIT.toMillis());
    config.put("max.block.ms", Until.LIMIT.toMillis());
    try (KafkaProducer<String, String> producer =
        new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
      for (int number = 0; !ended; number++) {
        long begin = System.nanoTime();
        producer
            .send(new ProducerRecord<>(TOPIC, number % PARTITIONS, null, mechanism + " " + number))
            .get();
        if (number >= PARTITIONS) {
          long pause = System.nanoTime() - begin;
          longestPause.accumulateAndGet(pause, Math::max);
          if (pause > GOAL.toNanos()) {
            System.out.printf(
                Locale.ROOT,
                "%tT %s: a writer of partition %d has waited %.1f s%n",
                Instant.now().toEpochMilli(),
                release.namespace(),
                number % PARTITIONS,
                pause / 1e9);
          }
        }
        LockSupport.parkNanos(BETWEEN_RECORDS.toNanos());
      }
    } catch (ExecutionException | InterruptedException | RuntimeException e) {
      failures.add(e);
    }
  }

  /**
   * Checks that the writers go on and that the ids and offsets are the same, and prints the longest
   * wait of a writer since the last call.
   */
  void assertUndisturbed(String after) throws Exception {
    ledger.awaitMore(50);
    System.out.printf(
        Locale.ROOT,
        "%s, %s: writers waited at most %.1f s (goal: %d s)%n",
        release.namespace(),
        after,
        longestPause.getAndSet(0) / 1e9,
        GOAL.toSeconds());
    assertThat(failures).isEmpty();
    assertThat(identity()).isEqualTo(identity);
  }

  /** Ends all writers, and checks that no acknowledged record is missing. */
  void check() throws InterruptedException {
    ended = true;
    for (Thread writer : writers) {
      writer.join();
    }
    assertThat(failures).isEmpty();
    ledger.check();
  }

  @Override
  public void close() {
    ended = true;
    writers.forEach(Thread::interrupt);
    ledger.close();
    forwarder.ifPresent(BrokerForwarder::close);
  }
}
