package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeSet;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the checks of the last broker in sync against a real broker and a real controller. */
@Tag("thorough")
class VolumeGuardTest {

  private static final int PARTITIONS = 40;

  @TempDir private Path root;
  private int closedPort;

  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  void findsOutdatedCopyUnderQuota(String version) throws Exception {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("guard")
            .kraft(quorum -> quorum.controllers(1))
            .kafka(kafka -> kafka.brokers(2).version(version))
            .build();
    try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec);
        Admin admin = Admin.create(kafka.clientSettings())) {
      admin
          .createTopics(
              List.of(
                  new NewTopic("ledger", PARTITIONS, (short) 2)
                      .configs(Map.of("min.insync.replicas", "1"))))
          .all()
          .get();
      Path logs =
          Path.of(
              admin
                  .describeLogDirs(List.of(1))
                  .allDescriptions()
                  .get()
                  .values()
                  .iterator()
                  .next()
                  .keySet()
                  .iterator()
                  .next());
      write(kafka);
      Path copy = copyLogs(logs);
      write(kafka);
      // A follower learns of the commit of a record only with its next fetch.
      write(kafka);
      admin
          .alterClientQuotas(
              List.of(
                  new ClientQuotaAlteration(
                      new ClientQuotaEntity(
                          Map.of(ClientQuotaEntity.CLIENT_ID, CatchUpAgent.CLIENT_ID)),
                      List.of(new ClientQuotaAlteration.Op("consumer_byte_rate", 500.0)))))
          .all()
          .get();
      kafka.broker(0).stop();
      kafka.broker(1).stop();
      kafka.broker(0).start();
      String intact = kafka.bootstrapServers().split(",", -1)[0];

      Until.met(() -> check(logs, intact, closed(), 0).endsWith("a clean shutdown, and starts"));
      Until.met(() ->
          check(copy, intact, closed(), 0)
              .contains("an outdated volume, and waits: it lacks records of: ledger-0 ledger-1 "));
      assertThat(check(copy, closed(), intact, 600))
          .endsWith("an outdated volume, and waits: no other broker responds");
    }
  }

  @Test
  void tellsClosedPortsFromMissingNetwork() throws IOException {
    Path logs = Files.createDirectories(root.resolve("logs/ledger-0")).resolveSibling(".");
    int port = Integer.parseInt(closed().replaceFirst(".*:", ""));
    try (WaitingVoter voter = new WaitingVoter(OptionalInt.of(port));
        ServerSocket sidecar = new ServerSocket(0)) {
      voter.open();
      closedPort = 0;
      new Thread(() -> closeEachConnection(sidecar)).start();
      String waiting = "127.0.0.1:" + port;
      String proxied = "127.0.0.1:" + sidecar.getLocalPort();

      assertThat(List.of(check(logs, closed(), closed(), 600), check(logs, proxied, proxied, 600)))
          .allMatch(line -> line.endsWith("its own network may not be ready"));
      assertThat(List.of(check(logs, closed(), waiting, 600), check(logs, proxied, waiting, 600)))
          .allMatch(line -> line.contains("starts without a comparison"));
      assertThat(QuorumProbe.responds(waiting, false, port)).as("its own port").isFalse();
    }
  }

  /** Acts as a sidecar that can't reach the other end. */
  private static void closeEachConnection(ServerSocket sidecar) {
    try {
      while (true) {
        sidecar.accept().close();
      }
    } catch (IOException closed) {
      // The test has ended.
    }
  }

  /** Returns the line after a first check and another one that follows some seconds later. */
  private String check(Path logs, String other, String controller, int seconds) throws IOException {
    Path folder = Files.createDirectories(root.resolve("files"));
    Files.writeString(
        folder.resolve("broker-0.properties"),
        "node.id=0\nadvertised.listeners=INTERNAL://" + other);
    CatchUpAgent agent =
        new CatchUpAgent(
            root.resolve("marker"),
            Map.of(
                "node.id",
                "1",
                "inter.broker.listener.name",
                "INTERNAL",
                "listener.security.protocol.map",
                "INTERNAL:PLAINTEXT",
                "controller.quorum.voters",
                "7@" + controller));
    GuardDecision decision = new GuardDecision(1, "broker", new LocalLogs(logs.toString()));
    PeerAddresses addresses = new PeerAddresses(agent, folder.resolve("broker-1.properties"));
    Optional<String> reason = Optional.empty();
    for (int second : new TreeSet<>(List.of(0, seconds))) {
      try (AdminReader admin = new AdminReader(agent);
          RemotePeers peers = new RemotePeers(agent, addresses, admin, true)) {
        reason = decision.whyWait(peers, Duration.ofSeconds(second));
      }
    }
    return decision.line(reason);
  }

  private String closed() throws IOException {
    if (closedPort == 0) {
      try (ServerSocket free = new ServerSocket(0)) {
        closedPort = free.getLocalPort();
      }
    }
    return "127.0.0.1:" + closedPort;
  }

  private Path copyLogs(Path logs) throws IOException {
    Path copy = root.resolve("copy");
    for (int partition = 0; partition < PARTITIONS; partition++) {
      String name = "ledger-" + partition + "/00000000000000000000.log";
      Files.createDirectories(copy.resolve("ledger-" + partition));
      Files.copy(logs.resolve(name), copy.resolve(name));
    }
    return copy;
  }

  private static void write(EmbeddedDeployment kafka) throws Exception {
    try (KafkaProducer<byte[], byte[]> producer =
        new KafkaProducer<>(
            kafka.clientSettings(), new ByteArraySerializer(), new ByteArraySerializer())) {
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (int partition = 0; partition < PARTITIONS; partition++) {
        sent.add(producer.send(new ProducerRecord<>("ledger", partition, null, new byte[100_000])));
      }
      for (Future<RecordMetadata> one : sent) {
        one.get();
      }
    }
  }
}
