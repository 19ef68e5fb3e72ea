package dev.slipway.it.embedded;

import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedNode;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.Admin;

/** Kills nodes of one cluster under load. A seed decides the order and the times. */
final class Chaos {
  private static final int SERVERS = 3;
  private static final int BROKERS = 3;

  private final MetadataMode mode;
  private final long seed;
  private final Random random;

  Chaos(MetadataMode mode, long seed) {
    this.mode = mode;
    this.seed = seed;
    this.random = new Random(seed);
  }

  /** The kinds of nodes that are killed. */
  enum Victim {
    /** The leader of the ZooKeeper servers or KRaft controllers. */
    LEADER,
    /**
     * The broker that is the active controller. Without ZooKeeper it is a controller that follows.
     */
    CONTROLLER,
    BROKER
  }

  /**
   * The result of one kill.
   *
   * @param recovery the time from the kill until every partition is written and read again
   */
  record Outcome(
      long seed, Victim victim, String node, int acknowledged, long lost, Duration recovery) {
    @Override
    public String toString() {
      return "| %d | %s %s | %d | %d | %d ms |"
          .formatted(seed, victim, node, acknowledged, lost, recovery.toMillis());
    }
  }

  /** Kills one node of each kind, each under load of its own. */
  void run(Consumer<Outcome> outcomes) throws Exception {
    try (EmbeddedDeployment kafka = Layout.PROCESS_PER_NODE.target().deploy(spec())) {
      List<Victim> victims = new ArrayList<>(List.of(Victim.values()));
      Collections.shuffle(victims, random);
      for (Victim victim : victims) {
        outcomes.accept(kill(victim, kafka));
      }
    }
  }

  private ClusterSpec spec() {
    Consumer<KafkaSpec.Builder> topics =
        kafka ->
            List.of(Victim.values())
                .forEach(victim ->
                    kafka.topic(victim.name(), topic -> topic.partitions(Traffic.PARTITIONS)));
    return mode == MetadataMode.ZOOKEEPER
        ? ShortSessionTimeout.cluster("chaos", SERVERS, BROKERS, topics)
        : mode.begin("chaos", SERVERS)
            .kafka(kafka ->
                topics.accept(kafka.brokers(BROKERS).setting("broker.session.timeout.ms", "2000")))
            .expose(nodePortPerBroker())
            .build();
  }

  private Outcome kill(Victim victim, EmbeddedDeployment kafka) throws Exception {
    try (Admin admin = Clients.admin(kafka.bootstrapServers());
        Traffic traffic = Traffic.start(kafka.bootstrapServers("external"), victim.name())) {
      traffic.awaitProgress(20 + random.nextInt(200));
      EmbeddedNode node = node(victim, kafka, admin);

      long begin = System.nanoTime();
      node.kill();
      traffic.awaitProgress(20);
      Duration recovery = Duration.ofNanos(System.nanoTime() - begin);
      node.start();
      kafka.verify(Until.LIMIT).orThrow();

      long lost = traffic.lost();
      assertThat(traffic.failures()).as("seed %d, %s", seed, victim).isEmpty();
      return new Outcome(seed, victim, node.name(), traffic.acknowledged(), lost, recovery);
    }
  }

  private EmbeddedNode node(Victim victim, EmbeddedDeployment kafka, Admin admin) throws Exception {
    if (victim == Victim.BROKER) {
      return kafka.broker(random.nextInt(BROKERS));
    }
    if (mode == MetadataMode.ZOOKEEPER) {
      return victim == Victim.LEADER
          ? leader(kafka)
          : kafka.broker(admin.describeCluster().controller().get().id());
    }
    int leader = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    return kafka.nodes().stream()
        .filter(node -> kafka.plan().voters().stream().anyMatch(voter -> voter.id() == node.id()))
        .filter(node -> (node.id() == leader) == (victim == Victim.LEADER))
        .findFirst()
        .orElseThrow();
  }

  private static EmbeddedNode leader(EmbeddedDeployment kafka) throws IOException {
    for (ServerPlan server : kafka.plan().servers()) {
      if (FourLetterWord.ask("srvr", server.client(), Until.LIMIT).contains("Mode: leader")) {
        return kafka.server(server.id());
      }
    }
    throw new AssertionError("no server leads");
  }
}
