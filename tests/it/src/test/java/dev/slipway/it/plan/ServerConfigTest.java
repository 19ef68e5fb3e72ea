package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.machine.NodeAddressVariable;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.it.settings.NewerKafka;
import dev.slipway.it.settings.RestoreSystemProperties;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.stream.IntStream;
import kafka.cluster.EndPoint;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.security.auth.SecurityProtocol;
import org.apache.zookeeper.server.quorum.QuorumPeer.QuorumServer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Tests that the parsers of ZooKeeper and Kafka accept every planned file and read the planned
 * values.
 */
@ExtendWith(RestoreSystemProperties.class)
class ServerConfigTest {
  // One node for each distinct file, since some features, such as storage, don't change it.
  private static final Map<String, BrokerPlan> BROKERS = new LinkedHashMap<>();
  private static final Map<String, Server> SERVERS = new LinkedHashMap<>();

  @BeforeAll
  static void planAll() {
    Matrix.cells().stream()
        .map(Matrix.Cell::plan)
        .forEach(plan -> {
          List<BrokerPlan> brokers = plan.brokers();
          for (BrokerPlan broker : List.of(brokers.get(0), brokers.get(brokers.size() - 1))) {
            BROKERS.putIfAbsent(broker.config().whenKnown().orElseThrow().render(), broker);
          }
          plan.servers()
              .forEach(server ->
                  SERVERS.putIfAbsent(server.config().render(), new Server(server, plan)));
        });
  }

  @Test
  void kafkaAcceptsEveryBroker() throws IOException {
    assertThat(BROKERS).hasSizeGreaterThan(100);
    for (Map.Entry<String, BrokerPlan> entry : BROKERS.entrySet()) {
      BrokerPlan broker = entry.getValue();
      KafkaConfig config = KafkaConfig.fromProps(properties(entry.getKey()), false);

      assertThatKafkaDefinesSettingsOf(broker);
      assertThat(config.brokerId()).isEqualTo(broker.id());
      if (config.requiresZookeeper()) {
        assertThat(config.brokerIdGenerationEnable()).isFalse();
        assertThat(config.zkConnect())
            .isEqualTo(broker.config().value("zookeeper.connect").orElseThrow());
        assertThat(config.zkConnectionTimeoutMs()).isEqualTo(120_000);
      }
      assertThat(config.interBrokerListenerName().value()).isEqualTo("INTERNAL");
      assertThat(CollectionConverters.asJava(config.logDirs())).containsExactly(broker.logDir());
      assertThat(
              CollectionConverters.asJava(config.listeners()).stream()
                  .map(ServerConfigTest::text)
                  .filter(listener -> !listener.startsWith("CONTROLLER://")))
          .containsExactlyElementsOf(
              broker.listeners().stream().map(at -> at.listener() + "://" + at.bind()).toList());
      assertThat(
              CollectionConverters.asJava(config.effectiveAdvertisedBrokerListeners()).stream()
                  .map(ServerConfigTest::text))
          .containsExactlyElementsOf(
              broker.listeners().stream()
                  .filter(at -> !at.advertised().comesLater())
                  .map(ServerConfigTest::advertised)
                  .toList());
      assertThat(
              CollectionConverters.asJava(config.effectiveAdvertisedBrokerListeners()).stream()
                  .map(EndPoint::securityProtocol))
          .containsOnly(SecurityProtocol.PLAINTEXT);
    }
  }

  @Test
  void kafkaAcceptsNodesWithoutZooKeeper() throws IOException {
    for (ClusterSpec spec :
        List.of(cluster().kraft(3).kafka(2).build(), cluster().kraft().kafka(3).build())) {
      parseNodesWithoutZooKeeper(GoldenPlansTest.embedded(spec, Set.of()));
      parseNodesWithoutZooKeeper(Matrix.complete(spec));
    }
  }

  @Test
  void newerKafkaAcceptsNodesWithoutZooKeeper(@TempDir Path jars) throws IOException {
    try (NewerKafka newer = NewerKafka.in(jars)) {
      for (NeedsKafka stage : List.of(cluster().kraft(3), cluster().kraft())) {
        ClusterPlan plan =
            Matrix.complete(
                stage
                    .kafka(kafka -> kafka.brokers(3).version("4.3.1"))
                    .expose(nodePortPerBroker())
                    .expose("machine", hostPort())
                    .build());
        assertThat(plan.warnings()).allMatch(one -> one.code() == ProblemCode.OPEN_EXPOSURE);
        for (NodePlan node : plan.nodes()) {
          newer.read(properties(node.config().whenKnown().orElseThrow().render()));
        }
      }
    }
  }

  /**
   * Checks that Kafka defines all settings of a node, except those of configuration providers,
   * which every configuration may have.
   */
  private static void assertThatKafkaDefinesSettingsOf(NodePlan node) {
    assertThat(KafkaConfig.configDef().names())
        .containsAll(
            node.config().values().keySet().stream()
                .filter(key -> !key.startsWith(AbstractConfig.CONFIG_PROVIDERS_CONFIG))
                .toList());
  }

  private static void parseNodesWithoutZooKeeper(ClusterPlan plan) throws IOException {
    List<Integer> controllers = new ArrayList<>();
    for (NodePlan node : plan.nodes()) {
      String text = node.config().whenKnown().orElseThrow().render();
      KafkaConfig config = KafkaConfig.fromProps(properties(text), false);

      assertThat(config.nodeId()).isEqualTo(node.id());
      assertThat(config.requiresZookeeper()).isFalse();
      assertThatKafkaDefinesSettingsOf(node);
      if (config.processRoles().mkString().contains("controller")) {
        controllers.add(node.id());
      }
    }
    assertThat(controllers).isEqualTo(plan.voters().stream().map(VoterPlan::id).toList());
  }

  @Test
  void zooKeeperAcceptsEveryServer(@TempDir Path folder)
      throws IOException, QuorumPeerConfig.ConfigException {
    assertThat(SERVERS).hasSizeGreaterThan(50);
    for (Map.Entry<String, Server> entry : SERVERS.entrySet()) {
      ServerPlan server = entry.getValue().server;
      QuorumPeerConfig config = parse(folder, server);

      assertThat(config.getServerId()).as(entry.getKey()).isEqualTo(server.id());
      assertThat(config.getClientPortAddress().getPort()).isEqualTo(server.client().port());
      assertThat(config.isDistributed()).isTrue();
      assertThat(config.getQuorumListenOnAllIPs())
          .isEqualTo(server.config().value("quorumListenOnAllIPs").isPresent());
      assertThat(config.getPurgeInterval()).isEqualTo(1);
      assertThat(config.getTickTime()).isEqualTo(2_000);
      List<ServerPlan> members = entry.getValue().plan.servers();
      assertThat(config.getServers()).hasSameSizeAs(members);
      for (ServerPlan member : members) {
        QuorumServer read =
            Objects.requireNonNull(config.getServers().get((long) member.id()), member.name());
        boolean wildcard = member.id() == server.id() && members.size() > 2;
        assertThat(read.type.name()).isEqualTo("PARTICIPANT");
        assertThat(read.addr.getOne().getHostString())
            .isEqualTo(wildcard ? "0.0.0.0" : member.peer().host());
        assertThat(read.addr.getOne().getPort()).isEqualTo(member.peer().port());
        assertThat(read.electionAddr.getOne().getPort()).isEqualTo(member.election().port());
      }
    }
  }

  @Test
  void zooKeeperAcceptsLargestQuorum(@TempDir Path folder)
      throws IOException, QuorumPeerConfig.ConfigException {
    ClusterPlan plan = Matrix.complete(cluster().zookeeper(255).kafka(1).build());

    QuorumPeerConfig config = parse(folder, plan.servers().get(254));

    assertThat(config.getServerId()).isEqualTo(255);
    assertThat(config.getServers().keySet())
        .containsExactlyInAnyOrderElementsOf(
            IntStream.rangeClosed(1, 255).mapToObj(Long::valueOf).toList());
  }

  /**
   * Parses the file of a server. Only the data folder is replaced, since the server reads its id
   * there.
   */
  private static QuorumPeerConfig parse(Path folder, ServerPlan server)
      throws IOException, QuorumPeerConfig.ConfigException {
    Path data = Files.createDirectories(folder.resolve("data"));
    Files.writeString(data.resolve("myid"), Integer.toString(server.id()));
    String text = server.config().render();
    assertThat(text).contains("dataDir=" + server.dataDir() + "\n");
    Path file = folder.resolve(server.config().name());
    Files.writeString(
        file,
        text.replace(
            "dataDir=" + server.dataDir() + "\n",
            "dataDir=" + data.toString().replace('\\', '/') + "\n"));
    QuorumPeerConfig config = new QuorumPeerConfig();
    config.parse(file.toString());
    return config;
  }

  private static String advertised(ListenerEndpoints endpoints) {
    Advertised advertised = endpoints.advertised();
    String address =
        advertised.portOfMachine().isPresent()
            ? System.getenv(NodeAddressVariable.NAME) + ":" + advertised.portOfMachine().getAsInt()
            : advertised.toString();
    return endpoints.listener() + "://" + address;
  }

  private static String text(EndPoint endpoint) {
    String host = endpoint.host() == null ? "" : endpoint.host();
    return endpoint.listenerName().value()
        + "://"
        + (host.contains(":") ? "[" + host + "]" : host)
        + ":"
        + endpoint.port();
  }

  private static Properties properties(String text) throws IOException {
    Properties properties = new Properties();
    properties.load(new StringReader(text));
    return properties;
  }

  private record Server(ServerPlan server, ClusterPlan plan) {}
}
