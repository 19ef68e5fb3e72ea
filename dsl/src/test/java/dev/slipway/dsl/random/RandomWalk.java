package dev.slipway.dsl.random;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.dsl.MeshlessSentence;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.dsl.NeedsQuorum;
import dev.slipway.dsl.Sentence;
import dev.slipway.exposure.NodePortPerBroker;
import dev.slipway.mesh.osm.LocalProxyMode;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A sequence of random calls from {@code cluster()} to {@code build()}, with valid and invalid
 * arguments.
 */
final class RandomWalk {
  private static final int MAX_CALLS = 8;

  private final RandomValues random;
  private final RefusalMessages refusals;
  private int steps;

  RandomWalk(RandomValues random, RefusalMessages refusals) {
    this.random = random;
    this.refusals = refusals;
  }

  int steps() {
    return steps;
  }

  /** Runs all steps. If a call is refused, another one replaces it. */
  ClusterSpec run() {
    NeedsQuorum named = call(() -> cluster(random.text("kafka", "orders", "a-1")), () -> cluster());
    NeedsKafka withQuorum = call(() -> quorum(named), () -> named.zookeeper(3));
    MeshlessSentence plain =
        call(
            () ->
                random.percent(50)
                    ? withQuorum.kafka(random.count(1, 2, 3, 5, 12))
                    : withQuorum.kafka(this::brokers),
            () -> withQuorum.kafka(3));
    for (int calls = random.below(MAX_CALLS); calls > 0; calls--) {
      MeshlessSentence before = plain;
      plain = call(() -> meshless(before), () -> before);
    }
    if (random.percent(40)) {
      return plain.build();
    }
    MeshlessSentence last = plain;
    Sentence meshed = call(() -> mesh(last), () -> last);
    for (int calls = random.below(MAX_CALLS); calls > 0; calls--) {
      Sentence before = meshed;
      meshed = call(() -> meshed(before), () -> before);
    }
    return meshed.build();
  }

  /** Runs a call. If it is refused, the message is checked and the alternative runs. */
  private <T> T call(Supplier<T> call, Supplier<T> alternative) {
    steps++;
    try {
      return call.get();
    } catch (IllegalArgumentException | IllegalStateException e) {
      refusals.check(e);
      return alternative.get();
    }
  }

  private NeedsKafka quorum(NeedsQuorum named) {
    return switch (random.below(4)) {
      case 0 -> named.zookeeper(random.count(1, 3, 5));
      case 1 ->
          named.zookeeper(
              existing(
                  random.text("zk:2181", "zk-0:2181,zk-1:2181", "[::1]:2181"),
                  random.text("", "/kafka", "/a/b")));
      default -> named.zookeeper(this::servers);
    };
  }

  private void servers(ZooKeeperSpec.Builder zookeeper) {
    zookeeper.servers(random.count(1, 2, 3, 5));
    for (int options = random.below(5); options > 0; options--) {
      steps++;
      switch (random.below(9)) {
        case 0 -> zookeeper.version(random.text("3.9.4", "3.8.4", "3.9"));
        case 1 ->
            zookeeper.image(random.text("zookeeper:3.9.4", "reg:5000/zk@sha256:" + "0".repeat(64)));
        case 2 -> zookeeper.chroot(random.text("/kafka", "/a/b"));
        case 3 -> zookeeper.resources(this::resources);
        case 4 -> zookeeper.storage(persistent(random.text("1Gi", "10G"), random.text("fast")));
        case 5 -> zookeeper.placement(this::placement);
        case 6 -> zookeeper.pod(this::pod);
        default ->
            zookeeper.setting(
                random.text("tickTime", "maxClientCnxns", "dataDir", "server.1", "snapCount"),
                random.text("1", "2000", "true"));
      }
    }
  }

  private void brokers(KafkaSpec.Builder kafka) {
    kafka.brokers(random.count(1, 2, 3, 4, 12));
    for (int options = random.below(6); options > 0; options--) {
      steps++;
      switch (random.below(9)) {
        case 0 -> kafka.version(random.text("3.9.2", "3.8.1", "4.0.0", "3.9"));
        case 1 -> kafka.image(random.text("apache/kafka:3.9.2", "r.example.com/k"));
        case 2 -> kafka.clientPort(random.number(9_092, 19_092, 15_001));
        case 3 -> kafka.internalPort(random.number(9_093, 9_092, 9_094));
        case 4 -> kafka.resources(this::resources);
        case 5 -> kafka.storage(persistent(random.text("1Gi", "10G")));
        case 6 -> kafka.placement(this::placement);
        case 7 -> kafka.pod(this::pod);
        case 8 ->
            kafka.topic(random.text("orders", "a.b", "a_b", "__consumer_offsets"), this::topic);
        default ->
            kafka.setting(
                random.text(
                    "num.io.threads",
                    "default.replication.factor",
                    "min.insync.replicas",
                    "offsets.topic.replication.factor",
                    "transaction.state.log.min.isr",
                    "log.retention.hours",
                    "ssl.keystore.password",
                    "advertised.listeners",
                    "process.roles",
                    "num.io.thread"),
                random.text("1", "2", "3", "4", "${env:X}"));
      }
    }
  }

  private void topic(TopicSpec.Builder topic) {
    if (random.percent(50)) {
      topic.partitions(random.number(1, 12));
    }
    if (random.percent(50)) {
      topic.replicas(random.number(1, 2, 3));
    }
    if (random.percent(50)) {
      topic.setting(
          random.text("retention.ms", "min.insync.replicas", "cleanup.policy"),
          random.text("1", "2", "compact"));
    }
  }

  private void resources(ResourcesSpec.Builder resources) {
    if (random.percent(70)) {
      resources.heap(random.text("512Mi", "1Gi"));
    }
    if (random.percent(70)) {
      resources.memory(random.text("1Gi", "100Mi", "4Gi"));
    }
    if (random.percent(30)) {
      resources.cpu(random.text("500m", "1.5", "2"));
    }
  }

  private void placement(PlacementSpec.Builder placement) {
    switch (random.below(4)) {
      case 0 -> placement.nodeSelector(random.text("disk", "a/b"), random.text("ssd"));
      case 1 -> placement.antiAffinity(random.of(List.of(AntiAffinity.values())));
      case 2 -> placement.spread(new SpreadSpec(random.text("zone"), random.number(1, 3)));
      default ->
          placement.toleration(Toleration.of(random.text("dedicated"), random.text("kafka")));
    }
  }

  private void pod(PodSpec.Builder pod) {
    switch (random.below(4)) {
      case 0 -> pod.label(random.text("team"), random.text("data"));
      case 1 -> pod.annotation(random.text("note"), random.text("words"));
      case 2 -> pod.environment(random.text("TZ"), random.text("UTC"));
      default -> pod.imagePullSecret(random.text("pull"));
    }
  }

  private NodePortPerBroker exposure() {
    NodePortPerBroker exposure = nodePortPerBroker();
    for (int options = random.below(3); options > 0; options--) {
      steps++;
      exposure =
          switch (random.below(6)) {
            case 0, 1 -> exposure.from(random.number(30_000, 30_002, 32_000));
            case 2 -> exposure.host(random.text("kafka.example.com", "10.0.0.9", "localhost"));
            case 3 -> exposure.hosts(random.text("a"), random.text("b"), random.text("c"));
            case 4 -> exposure.hostTemplate(random.text("b{id}.example.com", "{id}"));
            default -> exposure.prefer(random.of(List.of(NodeAddressType.values())));
          };
    }
    return exposure;
  }

  private Sentence mesh(MeshlessSentence sentence) {
    return switch (random.below(5)) {
      case 0 -> sentence.mesh(OSM);
      case 1 -> sentence.mesh(OSM.localProxyMode(LocalProxyMode.LOCALHOST).named(random.text("m")));
      case 2 -> sentence.mesh(istio());
      case 3 -> sentence.mesh(istio().version(random.text("1.9", "1.22.3")));
      default -> sentence.mesh(istio().revision(random.text("1-22")));
    };
  }

  private void monitoring(MonitoringSpec.Builder monitoring) {
    for (int options = random.below(4); options > 0; options--) {
      steps++;
      switch (random.below(7)) {
        case 0 -> monitoring.nodes(random.percent(80));
        case 1 -> monitoring.consumerLag(lag -> lag.groups(random.text("shop", ".*")));
        case 2 ->
            monitoring.prometheus(
                p -> p.storage(random.text("1Gi", "20Gi")).image(random.text("prom:1")));
        case 3 -> monitoring.dashboards(random.percent(50));
        case 4 -> monitoring.scrapedBy(random.text("prometheus"), random.text("monitoring"));
        case 5 -> monitoring.scrapedFromOutside(random.percent(50));
        default -> monitoring.agent(random.text("/opt/agent.jar"));
      }
    }
  }

  private MeshlessSentence meshless(MeshlessSentence sentence) {
    // Before the call of {@code mesh}, these methods return a stage that still has it.
    return (MeshlessSentence) nextCall().apply(sentence);
  }

  private Sentence meshed(Sentence sentence) {
    return nextCall().apply(sentence);
  }

  private Function<Sentence, Sentence> nextCall() {
    return switch (random.below(10)) {
      case 0 -> stage -> stage.expose(exposure());
      case 1 -> stage -> stage.expose(random.text("partners", "a", "internal"), exposure());
      case 2 ->
          stage ->
              stage.listener(
                  l -> l.name(random.text("more")).port(random.number(9_100)).exposure(exposure()));
      case 3 ->
          stage -> stage.allow(serviceAccount(random.text("shop", "a.b"), random.text("apps")));
      case 4 -> stage -> stage.inNamespace(random.text("kafka", "data"));
      case 5 -> stage -> stage.inNamespaces(random.text("zk"), random.text("kafka"));
      case 6 -> stage -> stage.inExistingNamespace(random.text("there"));
      case 7 -> stage -> stage.label(random.text("team", "slipway.dev/x"), random.text("data"));
      case 8 -> stage -> stage.monitoring(this::monitoring);
      default -> stage -> stage.annotation(random.text("note"), random.text("words"));
    };
  }
}
