package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.admin.internal.request.KafkaRequests;
import dev.slipway.admin.internal.request.TopicWriter;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationException;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.probe.Verifier;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedNode;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewPartitionReassignment;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.assertj.core.api.ThrowingConsumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests that the report on a cluster which differs from its plan names exactly the differences. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
@Timeout(value = 10, unit = TimeUnit.MINUTES)
class VerifyFailuresTest {
  /** The first time limit: long enough for responses of healthy nodes on an idle computer. */
  private static final Duration MIN_TIMEOUT = Duration.ofSeconds(3);

  /** The timeout in milliseconds of sessions and replicas: longer than any test. */
  private static final String LONG_TIMEOUT = "600000";

  private static final String SEGMENT = "log.segment.bytes";

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private EmbeddedDeployment kafka;

  @BeforeAll
  void launch() {
    kafka =
        EmbeddedTarget.create()
            .oneProcessPerNode()
            .deploy(
                cluster("bad")
                    .zookeeper(zookeeper ->
                        zookeeper.servers(3).setting("maxSessionTimeout", LONG_TIMEOUT))
                    .kafka(brokers ->
                        brokers
                            .brokers(3)
                            .setting("zookeeper.session.timeout.ms", LONG_TIMEOUT)
                            .setting("replica.lag.time.max.ms", LONG_TIMEOUT))
                    .expose(nodePortPerBroker())
                    .build());
    kafka.verify().orThrow();
  }

  @AfterEach
  void restartNodes() {
    List<CompletableFuture<Void>> restarts =
        kafka.nodes().stream()
            .map(node ->
                CompletableFuture.runAsync(
                    () -> {
                      node.resume();
                      node.start();
                    },
                    threads))
            .toList();
    restarts.forEach(CompletableFuture::join);
    kafka.verify().orThrow();
  }

  @AfterAll
  void close() {
    kafka.close();
    threads.shutdown();
  }

  @Test
  void reportsStoppedBroker() throws Exception {
    kafka.broker(1).stop();
    // The other brokers are notified one after the other.
    for (int other : List.of(0, 2)) {
      Until.met(
          () -> !BrokerQuestion.advertised(addresses().get(other), Until.LIMIT).containsKey(1));
    }

    verify(report -> {
      assertThat(report.failures())
          .extracting(ProbeResult::probe)
          .containsOnly("registration", "replication", "who answers", "round trip");
      assertThat(report.failures())
          .filteredOn(failure -> !failure.probe().equals("replication"))
          .allMatch(failure -> failure.subject().endsWith(" of broker 1"))
          .hasSize(7);
      ProbeResult registration = failure(report, "registration", "CLIENT of broker 1");
      assertThat(registration.seen()).isEqualTo("not registered");
      assertThat(registration.expected()).isEqualTo(kafka.bootstrapServers().split(",", -1)[1]);
      assertThat(registration.cause()).contains("the broker is down");
      assertThat(failure(report, "replication", "kafka").seen()).contains("__slipway_probe-0");
      assertThat(failure(report, "round trip", "CLIENT of broker 1").toString())
          .contains("depends on the failed probe 'registration'")
          .hasLineCount(1);
      assertThatThrownBy(report::orThrow)
          .isInstanceOfSatisfying(
              VerificationException.class, e -> assertThat(e.report()).isSameAs(report))
          .hasMessage(report.toString())
          .hasMessageContaining("FAIL  registration  CLIENT of broker 1  not registered")
          .hasMessageContaining("likely cause: the broker is down");
      GoldenReport.assertMatches("stopped-broker", report);
      JsonNode json = new ObjectMapper().readTree(report.toJson());
      assertThat(json.path("passed").booleanValue()).isFalse();
      assertThat(json.path("probes"))
          .filteredOn(probe -> !probe.path("passed").booleanValue())
          .hasSameSizeAs(report.failures())
          .allMatch(probe -> !probe.path("cause").textValue().isBlank());
    });
  }

  @Test
  void reportsStoppedServer() {
    EmbeddedNode follower = kafka.server(2);
    follower.stop();

    verify(report -> {
      assertThat(report.failures())
          .extracting(ProbeResult::probe)
          .containsExactly("role", "quorum");
      ProbeResult role = failure(report, "role", follower.name());
      assertThat(role.seen()).contains("refused");
      assertThat(role.expected()).isEqualTo("leader or follower");
      assertThat(role.cause()).contains("the ZooKeeper server does not run");
      ProbeResult quorum = failure(report, "quorum", "zookeeper");
      assertThat(quorum.seen()).contains("is the leader, with 1 of 2 followers in sync");
      assertThat(quorum.expected()).isEqualTo("one leader, 2 followers in sync");
      assertThat(quorum.cause()).contains("a follower is down");
    });
  }

  @Test
  void reportsLostQuorum() throws Exception {
    kafka.server(1).kill();
    kafka.server(2).kill();
    // A leader detects the loss of its followers after one or two ticks.
    Endpoint third = kafka.plan().servers().get(2).client();
    Until.met(() -> !FourLetterWord.ask("srvr", third, Until.LIMIT).contains("Mode:"));

    verify(report -> {
      assertThat(report.failures()).extracting(ProbeResult::probe).contains("role", "quorum");
      assertThat(failure(report, "role", kafka.server(1).name()).cause()).contains("does not run");
      assertThat(failure(report, "role", kafka.server(3).name()).cause()).contains("has no quorum");
      ProbeResult quorum = failure(report, "quorum", "zookeeper");
      assertThat(quorum.seen()).isEqualTo("0 leaders");
      assertThat(quorum.cause()).contains("more than half of the servers must run");
    });
  }

  @Test
  @Repeat
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void reportsPausedBroker() {
    kafka.broker(2).pause();

    verify(report -> {
      assertThat(report.failures())
          .extracting(ProbeResult::probe)
          .containsOnly("who answers", "round trip");
      assertThat(failure(report, "who answers", "EXTERNAL of broker 2").seen())
          .startsWith("no response from ");
      assertThat(failure(report, "round trip", "EXTERNAL of broker 2").cause())
          .startsWith("the broker does not respond");
      // Records of other brokers still wait for its replica.
      assertThat(failure(report, "round trip", "EXTERNAL of broker 0").cause())
          .contains("has to wait for broker [2]");
    });
  }

  @Test
  void reportsAddressChangedAtRuntime() throws Exception {
    String planned = kafka.bootstrapServers("external").split(",", -1)[0];
    String advertised =
        kafka.plan().brokers().get(0).config().value("advertised.listeners").orElseThrow();
    String elsewhere = "127.0.0.1:1";
    ConfigResource broker = new ConfigResource(ConfigResource.Type.BROKER, "0");
    alter(broker, "advertised.listeners", advertised.replace(planned, elsewhere));
    try {
      // The brokers are notified one after the other.
      for (Endpoint address : addresses()) {
        Until.met(() ->
            elsewhere.equals(
                String.valueOf(BrokerQuestion.advertised(address, Until.LIMIT).get(0))));
      }

      verify(report -> {
        assertThat(report.failures())
            .extracting(ProbeResult::subject)
            .containsOnly("EXTERNAL of broker 0");
        ProbeResult registration = failure(report, "registration", "EXTERNAL of broker 0");
        assertThat(registration.seen()).isEqualTo(elsewhere);
        assertThat(registration.expected()).isEqualTo(planned);
        assertThat(registration.cause()).contains("advertised address was changed");
        assertThat(failure(report, "round trip", "EXTERNAL of broker 0").cause()).isNotBlank();
      });
    } finally {
      removeSetting(broker, "advertised.listeners");
    }
  }

  /** Tests an address that leads to the wrong broker, as with a misconfigured load balancer. */
  @Test
  void reportsSwappedBrokerAddresses() {
    List<Endpoint> exchanged = List.of(addresses().get(1), addresses().get(0), addresses().get(2));
    Access access =
        new Access() {
          @Override
          public Optional<Endpoint> server(int id) {
            return Optional.of(kafka.plan().servers().get(id - 1).client());
          }

          @Override
          public List<Door> doors() {
            return List.of(new Door("EXTERNAL", new ListenerProtocol.Plaintext(), exchanged));
          }
        };

    verify(
        limit -> Verifier.load().verify(kafka.plan(), access, limit),
        report -> {
          assertThat(failure(report, "who answers", "EXTERNAL of broker 0").seen())
              .isEqualTo("broker 1 at " + exchanged.get(0));
          assertThat(failure(report, "who answers", "EXTERNAL of broker 1").seen())
              .isEqualTo("broker 0 at " + exchanged.get(1));
          assertThat(report.results())
              .filteredOn(result -> result.probe().equals("who answers") && result.passed())
              .extracting(ProbeResult::subject)
              .containsExactly("EXTERNAL of broker 2");
        });
  }

  @Test
  void reportsBootstrapServiceWithoutAddress() {
    Access access =
        new Access() {
          @Override
          public Optional<Endpoint> server(int id) {
            return Optional.of(kafka.plan().servers().get(id - 1).client());
          }

          @Override
          public List<Door> doors() {
            return List.of(new Door("EXTERNAL", new ListenerProtocol.Plaintext(), addresses()));
          }
        };

    verify(
        limit -> Verifier.load().verify(withBootstrap(addresses().get(1)), access, limit),
        report ->
            assertThat(report.results())
                .anyMatch(result -> result.probe().equals("bootstrap") && result.passed()));
    verify(
        limit -> Verifier.load().verify(withBootstrap(new Endpoint("", 9_093)), access, limit),
        report ->
            assertThat(failure(report, "bootstrap", "EXTERNAL").seen())
                .isEqualTo("no address of Service all"));
  }

  private ClusterPlan withBootstrap(Endpoint address) {
    ClusterPlan plan = kafka.plan();
    Optional<Allotment.Bootstrap> bootstrap = Optional.of(new Allotment.Bootstrap("all", address));
    List<ListenerPlan> listeners =
        plan.listeners().stream()
            .map(one ->
                new ListenerPlan(
                    one.name(),
                    one.kafkaName(),
                    one.port(),
                    one.audience(),
                    one.exposure(),
                    one.allotment()
                        .map(given -> new Allotment(given.needs(), given.shares(), bootstrap)),
                    one.security()))
            .toList();
    return new ClusterPlan(
        plan.spec(),
        plan.target(),
        plan.workloads(),
        plan.quorum(),
        plan.brokers(),
        listeners,
        plan.entrances(),
        plan.topics(),
        plan.traffic(),
        plan.monitoring(),
        plan.mesh(),
        plan.notes(),
        plan.warnings());
  }

  private List<Endpoint> addresses() {
    return kafka.plan().brokers().stream()
        .map(broker -> broker.listener("EXTERNAL").advertised().whenKnown().orElseThrow())
        .toList();
  }

  @Test
  void reportsUnderReplicatedPartition() throws Exception {
    ConfigResource leader = new ConfigResource(ConfigResource.Type.BROKER, "0");
    ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, "lagging");
    try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
      admin.createTopics(List.of(new NewTopic("lagging", Map.of(0, List.of(0))))).all().get();
      String value = "x".repeat(900_000);
      Clients.write(kafka.bootstrapServers(), "lagging", value, value, value, value);
      alter(topic, "leader.replication.throttled.replicas", "*");
      alter(leader, "leader.replication.throttled.rate", "1");
      // A broker applies changes in order: once it has this one, it has the earlier ones, too.
      alter(leader, SEGMENT, "1073741823");
      Until.met(() ->
          admin.describeConfigs(List.of(leader)).all().get().values().stream()
              .anyMatch(now -> now.get(SEGMENT).value().equals("1073741823")));
      admin
          .alterPartitionReassignments(
              Map.of(
                  new TopicPartition("lagging", 0),
                  Optional.of(new NewPartitionReassignment(List.of(0, 1)))))
          .all()
          .get();
      // The controller notifies brokers one after the other, and any of them may answer the
      // request.
      verify(report -> {
        assertThat(report.failures()).extracting(ProbeResult::probe).containsExactly("replication");
        ProbeResult replication = failure(report, "replication", "kafka");
        assertThat(replication.seen()).contains("1 of 4 partitions").contains("lagging-0");
        assertThat(replication.expected()).isEqualTo("every partition in sync");
        assertThat(replication.cause()).contains("still replicates");
      });
    } finally {
      removeSetting(leader, "leader.replication.throttled.rate");
      removeSetting(leader, SEGMENT);
      try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
        admin.deleteTopics(List.of("lagging")).all().get();
      }
    }
  }

  /** Tests a partition whose only replica stays in the ISR while it has no leader. */
  @Test
  void reportsPartitionWithoutLeader() throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
      new TopicWriter(KafkaRequests.of(admin))
          .create(new NewTopic("single", Map.of(0, List.of(1))));
      kafka.broker(1).stop();
      try {
        verify(report ->
            assertThat(failure(report, "replication", "kafka").seen())
                .endsWith("partitions without a leader: single-0"));
      } finally {
        kafka.broker(1).start();
        admin.deleteTopics(List.of("single")).all().get();
      }
    }
  }

  @Test
  void reportsInTimeWhenAllNodesAreDown() {
    // Brokers are stopped regularly, so that they can start again without waiting for sessions to
    // expire.
    List.of(0, 1, 2).forEach(id -> kafka.broker(id).stop());
    List.of(1, 2, 3).forEach(id -> kafka.server(id).kill());

    verify(report -> {
      assertThat(report.results()).isNotEmpty().allMatch(result -> !result.passed());
      assertThat(report.results())
          .extracting(ProbeResult::cause)
          .allMatch(cause -> !cause.isBlank());
      assertThat(report.failures())
          .extracting(ProbeResult::probe)
          .contains("role", "quorum", "registration", "controller", "replication", "round trip");
    });
  }

  @Test
  void reportsNodeThatEndedUnexpectedly() throws Exception {
    // This needs a server, since a broker couldn't start again before its session expires.
    kafka.server(1).kill();
    Set<ProcessHandle> others = ProcessHandle.current().children().collect(Collectors.toSet());
    kafka.server(1).start();
    ProcessHandle.current()
        .children()
        .filter(child -> !others.contains(child))
        .forEach(ProcessHandle::destroyForcibly);
    Until.met(() -> stopped().isPresent());

    verify(report -> {
      String victim = stopped().orElseThrow().name();
      assertThat(report.notes())
          .anyMatch(note -> note.startsWith(victim + " ended unexpectedly: its JVM"));
    });
  }

  private Optional<EmbeddedNode> stopped() {
    return kafka.nodes().stream()
        .filter(node -> node.state() == EmbeddedNode.State.STOPPED)
        .findFirst();
  }

  private void verify(ThrowingConsumer<VerificationReport> expected) {
    verify(kafka::verify, expected);
  }

  /**
   * Verifies with increasing time limits until the report is as expected, because the response time
   * of healthy nodes depends on the computer. The attempts end before the timeout of the test,
   * whose message wouldn't contain the difference.
   */
  private static void verify(
      Function<Duration, VerificationReport> verification,
      ThrowingConsumer<VerificationReport> expected) {
    Until.expected(MIN_TIMEOUT, verification, expected);
  }

  private static ProbeResult failure(VerificationReport report, String probe, String subject) {
    return report.failures().stream()
        .filter(failure -> failure.probe().equals(probe) && failure.subject().equals(subject))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no failure of " + probe + " in " + report));
  }

  private void alter(ConfigResource resource, String key, String value) throws Exception {
    alter(resource, new ConfigEntry(key, value), AlterConfigOp.OpType.SET);
  }

  private void removeSetting(ConfigResource resource, String key) throws Exception {
    alter(resource, new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE);
  }

  private void alter(ConfigResource resource, ConfigEntry entry, AlterConfigOp.OpType operation)
      throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
      admin
          .incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(entry, operation))))
          .all()
          .get();
    }
  }
}
