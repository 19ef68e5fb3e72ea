package dev.slipway.core.planning;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.PortRange;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.Format;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.TextFormat;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/** Specifications and facts for tests of plans, which need no other module than core. */
public final class Samples {
  /** Three Kubernetes nodes with an address each. */
  public static final KubernetesFacts KUBERNETES =
      KubernetesFacts.builder()
          .machine(MachineFacts.of("node-a", NodeAddressType.INTERNAL_IP, "10.0.0.1"))
          .machine(MachineFacts.of("node-b", NodeAddressType.INTERNAL_IP, "10.0.0.2"))
          .machine(MachineFacts.of("node-c", NodeAddressType.INTERNAL_IP, "10.0.0.3"))
          .nodePorts(new PortRange(30_000, 32_767))
          .build();

  /** An exposure at the addresses of Kubernetes nodes, with ports that the target chooses. */
  public static final TestExposure NODE_PORT =
      new TestExposure(OptionalInt.empty(), new HostSource.OfNodes(NodeAddressType.EXTERNAL_DNS));

  /**
   * A mesh like Open Service Mesh: it reserves ports, excludes external ones, and separates the
   * parts of identities by dots.
   */
  public static final TestMesh EXCLUDING =
      new TestMesh(
          "osm",
          MeshRules.builder()
              .reservedPorts(15000, 15001)
              .reservedUid(1500)
              .delivery(MeshRules.Delivery.POD_ADDRESS)
              .outsiders(MeshRules.Outsiders.PORT_EXCLUDED)
              .mostExcludedPorts(2)
              .dotInIdentityAllowed(false)
              .build());

  /** A mesh like Istio: it includes external ports and accepts plaintext there. */
  public static final TestMesh PERMISSIVE =
      new TestMesh(
          "istio",
          MeshRules.builder()
              .reservedUid(1337)
              .delivery(MeshRules.Delivery.POD_ADDRESS)
              .outsiders(MeshRules.Outsiders.PORT_PERMISSIVE)
              .build());

  private Samples() {}

  /** Returns a cluster of three servers and three brokers with more settings. */
  public static ClusterSpec cluster(Consumer<ClusterSpec.Builder> customizer) {
    return cluster(zookeeper -> zookeeper.servers(3), kafka -> kafka.brokers(3), customizer);
  }

  /** Returns a cluster of three servers with the given brokers. */
  public static ClusterSpec kafka(Consumer<KafkaSpec.Builder> kafka) {
    return cluster(zookeeper -> zookeeper.servers(3), kafka, cluster -> {});
  }

  /** Returns a cluster of three brokers with the given servers. */
  public static ClusterSpec zookeeper(Consumer<ZooKeeperSpec.Builder> zookeeper) {
    return cluster(zookeeper, kafka -> kafka.brokers(3), cluster -> {});
  }

  public static ClusterSpec cluster(
      Consumer<ZooKeeperSpec.Builder> zookeeper,
      Consumer<KafkaSpec.Builder> kafka,
      Consumer<ClusterSpec.Builder> customizer) {
    ClusterSpec.Builder builder = ClusterSpec.builder().zookeeper(zookeeper).kafka(kafka);
    customizer.accept(builder);
    return builder.build();
  }

  /** Returns an exposed cluster of three servers and three brokers. */
  public static ClusterSpec exposed(ExposureSpec exposure) {
    return cluster(cluster -> cluster.listener(ListenerSpec.of(exposure)));
  }

  /** Returns a cluster with the given number of brokers, exposed at consecutive ports. */
  public static ClusterSpec exposedFrom(int brokers, int firstPort) {
    return cluster(
        zookeeper -> zookeeper.servers(3),
        kafka -> kafka.brokers(brokers),
        cluster -> cluster.listener(ListenerSpec.of(NODE_PORT.from(firstPort))));
  }

  public static ListenerSpec listener(String name, ExposureSpec exposure) {
    return ListenerSpec.builder().name(name).exposure(exposure).build();
  }

  /** Returns the facts of a local target with as many ports as the cluster needs. */
  public static LoopbackFacts loopback(ClusterSpec spec) {
    return loopback(spec, KafkaSpec.DEFAULT_VERSION);
  }

  /** Returns the facts of a local target with another Kafka version. */
  public static LoopbackFacts loopback(ClusterSpec spec, String kafkaVersion) {
    return LoopbackFacts.builder()
        .folder("/tmp/cluster")
        .ports(IntStream.range(40_000, 40_000 + LoopbackFacts.portsNeeded(spec)).boxed().toList())
        .kafkaVersion(kafkaVersion)
        .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
        .honoured(EnumSet.of(Feature.SECURITY))
        .build();
  }

  public static List<Problem> problems(ClusterSpec spec) {
    return problems(spec, KUBERNETES);
  }

  /** Returns the problems, without the warning that each of these exposures has. */
  public static List<Problem> problems(ClusterSpec spec, TargetFacts facts) {
    return Planner.problems(spec, facts).stream()
        .filter(problem -> problem.code() != ProblemCode.OPEN_EXPOSURE)
        .toList();
  }

  /** An exposure with a given port and host. */
  public record TestExposure(OptionalInt firstPort, HostSource host) implements ExposureSpec {
    TestExposure from(int port) {
      return new TestExposure(OptionalInt.of(port), host);
    }

    TestExposure host(String given) {
      return new TestExposure(firstPort, new HostSource.OneForAll(given));
    }

    TestExposure hosts(String... given) {
      return new TestExposure(firstPort, new HostSource.OneEach(List.of(given)));
    }

    TestExposure template(String given) {
      return new TestExposure(firstPort, new HostSource.Template(given));
    }

    @Override
    public String kind() {
      return "node-port-per-broker";
    }

    @Override
    public ExposureNeeds needs() {
      return new ExposureNeeds.PortOnEveryMachine(firstPort, host);
    }
  }

  /** An exposure with a text that has a format. */
  public record SourceRangeExposure(@Format(TextFormat.CIDR) List<String> sourceRanges)
      implements ExposureSpec {
    @Override
    public String kind() {
      return "test-guarded";
    }

    @Override
    public ExposureNeeds needs() {
      return NODE_PORT.needs();
    }
  }

  /** An exposure with given requirements. The manual shows its kind, so that is a real one. */
  public record StubExposure(ExposureNeeds needs) implements ExposureSpec {
    private static final Map<Class<?>, String> KINDS =
        Map.of(
            ExposureNeeds.AliasOfOwn.class, "external-names",
            ExposureNeeds.ForwardedPort.class, "port-forward",
            ExposureNeeds.LoadBalancerOfOwn.class, "load-balancer-per-broker",
            ExposureNeeds.PortOfOwnMachine.class, "host-port",
            ExposureNeeds.ServerNameRouting.class, "tls-passthrough",
            ExposureNeeds.SharedNodePort.class, "shared-node-port");

    @Override
    public String kind() {
      return KINDS.getOrDefault(needs.getClass(), "given");
    }
  }

  /** A mesh with given rules. */
  public record TestMesh(String kind, MeshRules rules) implements MeshSpec {
    @Override
    public String toString() {
      return kind;
    }
  }
}
