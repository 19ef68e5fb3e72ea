package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedNode;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.clients.producer.RecordMetadata;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests of clusters without ZooKeeper. */
class KraftTest {
  private static final long SECONDS = Until.LIMIT.toSeconds();

  private static ClusterSpec spec(MetadataMode mode, String version) {
    return mode.begin("orders", 3)
        .kafka(kafka -> kafka.brokers(3).version(version).topic("kept"))
        .build();
  }

  private static ClusterSpec spec(MetadataMode mode) {
    return spec(mode, KafkaSpec.DEFAULT_VERSION);
  }

  @ParameterizedTest
  @CsvSource("ONE_PROCESS, CONTROLLERS, 4.3.1")
  void verifiesAndServesClients(Layout layout, MetadataMode mode, String version) throws Exception {
    verifyAndUse(layout, mode, version);
  }

  @Tag("thorough")
  @ParameterizedTest
  @CsvSource("PROCESS_PER_NODE, BROKERS, 4.3.1")
  void verifiesAndServesClientsWithCombinedBrokers(Layout layout, MetadataMode mode, String version)
      throws Exception {
    verifyAndUse(layout, mode, version);
  }

  @Repeat
  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({
    "ONE_PROCESS, CONTROLLERS, 3.9.2",
    "ONE_PROCESS, BROKERS, 3.9.2",
    "ONE_PROCESS, BROKERS, 4.3.1",
    "PROCESS_PER_NODE, CONTROLLERS, 3.9.2"
  })
  void verifiesAndServesClientsWithOtherLayouts(Layout layout, MetadataMode mode, String version)
      throws Exception {
    verifyAndUse(layout, mode, version);
  }

  private static void verifyAndUse(Layout layout, MetadataMode mode, String version)
      throws Exception {
    try (EmbeddedDeployment kafka = layout.target().deploy(spec(mode, version))) {
      VerificationReport report = kafka.verify().orThrow();

      assertThat(report.results())
          .filteredOn(result -> result.probe().equals("quorum"))
          .extracting(ProbeResult::seen)
          .singleElement()
          .asString()
          .endsWith(" is the leader, with 2 of 2 followers in sync");
      Clients.write(kafka.bootstrapServers(), "kept", "hello");
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 1)).containsExactly("hello");
      assertThat(kafka.nodes())
          .filteredOn(node -> node.role() == NodeRole.CONTROLLER)
          .extracting(EmbeddedNode::id)
          .isEqualTo(
              mode == MetadataMode.CONTROLLERS ? List.of(10_000, 10_001, 10_002) : List.of());
      try (ClusterAdmin admin =
          ClusterAdmin.Factory.load().open(DurationsTest.clientListener(kafka))) {
        assertThat(admin.ensureMembers(kafka.plan().voters(), DurationsTest.MAX_DURATION))
            .isEmpty();
        admin.ensureMemberListeners(List.of(), Map.of(), DurationsTest.MAX_DURATION);
      }
      assertThatThrownBy(kafka::zookeeperConnect)
          .isInstanceOf(IllegalStateException.class)
          .hasMessageContaining("no ZooKeeper");
    }
  }

  @Tag("thorough")
  @Test
  @Repeat
  void reusesDataOfCombinedBrokers(@TempDir Path folder) throws Exception {
    deployTwiceWithSameData(MetadataMode.BROKERS, folder);
  }

  @Repeat
  @Tag("thorough")
  @Test
  void reusesDataOfSeparateControllers(@TempDir Path folder) throws Exception {
    deployTwiceWithSameData(MetadataMode.CONTROLLERS, folder);
  }

  /**
   * Tests that a second deployment uses the data of the first one, although ports and thus the
   * addresses of the quorum's members differ.
   */
  private static void deployTwiceWithSameData(MetadataMode mode, Path folder) throws Exception {
    EmbeddedTarget target = EmbeddedTarget.create().dataIn(folder);
    String identity;
    try (EmbeddedDeployment kafka = target.deploy(spec(mode))) {
      Clients.write(kafka.bootstrapServers(), "kept", "hello");
      identity = id(kafka);
    }

    try (EmbeddedDeployment kafka = target.deploy(spec(mode))) {
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 1)).containsExactly("hello");
      assertThat(id(kafka)).isEqualTo(identity);
      kafka.verify().orThrow();
    }
  }

  @Repeat
  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"3.9.2", "4.3.1"})
  void supportsStandardAuthorizer(String version) throws Exception {
    try (EmbeddedDeployment kafka =
            cluster()
                .kraft(1)
                .kafka(brokers ->
                    brokers
                        .brokers(1)
                        .version(version)
                        .setting(
                            "authorizer.class.name",
                            "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                        .setting("super.users", "User:ANONYMOUS"))
                .deployTo(EmbeddedTarget.create());
        Admin admin = Clients.admin(kafka.bootstrapServers())) {
      kafka.verify().orThrow();
      assertThat(admin.describeAcls(AclBindingFilter.ANY).values().get()).isEmpty();
    }
  }

  @Tag("thorough")
  @Test
  void survivesLossOfActiveController() throws Exception {
    try (EmbeddedDeployment kafka =
            Layout.PROCESS_PER_NODE.target().deploy(spec(MetadataMode.CONTROLLERS));
        KafkaProducer<String, String> producer =
            Clients.producer(kafka.bootstrapServers(), Map.of("acks", "all"))) {
      int leader = leader(kafka);
      List<Future<RecordMetadata>> sent = new ArrayList<>();
      for (int i = 0; i < 100; i++) {
        sent.add(producer.send(new ProducerRecord<>("kept", Integer.toString(i))));
        if (i == 50) {
          kafka.controller(leader).kill();
        }
      }
      for (Future<RecordMetadata> record : sent) {
        record.get(SECONDS, TimeUnit.SECONDS);
      }
      Until.met(() -> leader(kafka) != leader);
      Until.expected(
          Duration.ofSeconds(6),
          kafka::verify,
          report ->
              assertThat(report.failures())
                  .anyMatch(failure -> failure.cause().contains("[" + leader + "] are down")));

      // On a slow computer, the other two controllers can be in another election.
      String behind = "controllers [" + leader + "] have not caught up";
      Until.met(() -> quorumProblem(kafka).orElseThrow().startsWith(behind));

      kafka.controller(leader).start();

      kafka.verify().orThrow();
      Until.met(() -> quorumProblem(kafka).isEmpty());
      assertThat(Clients.read(kafka.bootstrapServers(), "kept", 100)).hasSize(100);
      // pause() needs signals.
      if (!OS.WINDOWS.isCurrentOs()) {
        pauseActiveController(kafka);
      }
    }
  }

  /** Tests that a broker doesn't forward a request twice, which fails with "already exists". */
  @Tag("thorough")
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void createsTopicWithSlowController() throws Exception {
    try (EmbeddedDeployment kafka =
            Layout.PROCESS_PER_NODE
                .target()
                .deploy(
                    cluster()
                        .kraft(1)
                        .kafka(brokers ->
                            brokers.brokers(1).setting("broker.session.timeout.ms", "60000"))
                        .build());
        Admin admin = Clients.admin(kafka.bootstrapServers())) {
      // Opens the connection on which the broker forwards requests.
      leader(kafka);
      kafka.controller(10_000).pause();
      Future<Void> created = admin.createTopics(List.of(new NewTopic("slow", 1, (short) 1))).all();
      assertThatThrownBy(() -> created.get(3, TimeUnit.SECONDS))
          .isInstanceOf(TimeoutException.class);

      kafka.controller(10_000).resume();

      assertThat(created).succeedsWithin(Until.LIMIT);
    }
  }

  private static void pauseActiveController(EmbeddedDeployment kafka) throws Exception {
    int leader = leader(kafka);

    kafka.controller(leader).pause();
    Until.met(() -> quorumStatus(kafka, Duration.ofMillis(500)).leader().isPresent());
    Clients.write(kafka.bootstrapServers(), "kept", "without it");
    kafka.controller(leader).resume();

    kafka.verify().orThrow();
    Until.met(() -> quorumProblem(kafka).isEmpty());
  }

  /**
   * Returns why the controller quorum is incomplete, as the check before a restart of pods does.
   */
  private static Optional<String> quorumProblem(EmbeddedDeployment kafka) {
    return quorumStatus(kafka, DurationsTest.MAX_DURATION).whyNotWhole();
  }

  private static ControllerLook quorumStatus(EmbeddedDeployment kafka, Duration limit) {
    return ControllerLook.at(kafka.plan().voters(), voter -> Optional.of(voter.door()), limit);
  }

  private static int leader(EmbeddedDeployment kafka) throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
      return admin.describeMetadataQuorum().quorumInfo().get(SECONDS, TimeUnit.SECONDS).leaderId();
    }
  }

  private static String id(EmbeddedDeployment kafka) throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers())) {
      return admin.describeCluster().clusterId().get(SECONDS, TimeUnit.SECONDS);
    }
  }
}
