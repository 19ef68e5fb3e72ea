package dev.slipway.it.kubernetes;

import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.externalNames;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static dev.slipway.exposure.Exposures.tlsPassthrough;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.exposure.AddressSharing;
import dev.slipway.it.plan.ThreeKubernetesNodes;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** Clusters whose manifests are tested, each with the reason for it. */
enum ManifestCase {
  /** The main example, before the API server has assigned ports. */
  NODE_PORT_UNASSIGNED(34) {
    @Override
    ClusterSpec spec() {
      return exposed().build();
    }
  },
  /** The main example as it is deployed. */
  NODE_PORT_ASSIGNED(34) {
    @Override
    ClusterSpec spec() {
      return exposed().build();
    }

    @Override
    KubernetesFacts facts() {
      KubernetesFacts.Builder facts = ThreeKubernetesNodes.facts();
      for (int broker = 0; broker < 3; broker++) {
        facts.assignedNodePort("kafka-broker-" + broker + "-external", 31_700 + 11 * broker);
      }
      return facts.build();
    }
  },
  /** Brokers at host ports, which read the address of their Kubernetes node at startup. */
  HOST_PORT(34) {
    @Override
    ClusterSpec spec() {
      return exposedBy(hostPort());
    }
  },
  /** Brokers behind one shared NodePort, on Kubernetes nodes with a label. */
  SHARED_NODE_PORT(34) {
    @Override
    ClusterSpec spec() {
      return exposedBy(sharedNodePort().port(31_980).on("runapp", "kafka"));
    }
  },
  /** Load balancers with all options. One of them has its address already. */
  LOAD_BALANCERS(34) {
    @Override
    ClusterSpec spec() {
      return exposedBy(
          loadBalancerPerBroker()
              .sharing(AddressSharing.CILIUM)
              .annotation("example.com/tier", "internal")
              .loadBalancerClass("example.com/own")
              .sourceRange("10.0.0.0/8")
              .addresses("192.0.2.10")
              .local()
              .withoutNodePorts());
    }

    @Override
    KubernetesFacts facts() {
      return ThreeKubernetesNodes.facts()
          .loadBalancer("kafka-broker-1-external", List.of("lb-1.example.com", "192.0.2.10"))
          .build();
    }
  },
  /** Several exposures at the same time, some of which have no objects. */
  NAMED_LOAD_BALANCERS(34) {
    @Override
    ClusterSpec spec() {
      String hostname = "external-dns.alpha.kubernetes.io/hostname";
      return ClusterSpec.builder()
          .quorum(new CombinedKraft())
          .kafka(kafka -> kafka.brokers(3).firstId(7))
          .listener(
              ListenerSpec.of(
                  loadBalancerPerBroker()
                      .hostTemplate("broker-{id}.example.com")
                      .annotation("example.com/pool", "all")
                      .brokerAnnotation("example.com/pool", "pool-{id}")
                      .brokerAnnotation(hostname, "{host}")
                      .bootstrap("kafka.example.com")
                      .bootstrapAnnotation(hostname, "kafka.example.com")))
          .build();
    }
  },

  SERVICES_AND_GIVEN_HOSTS(34) {
    @Override
    ClusterSpec spec() {
      return three("kafka")
          .listener(listener("routed", clusterIpPerBroker()))
          .listener(listener("proxied", given("kafka.example.com").from(19_092)))
          .listener(listener("forwarded", portForward().from(19_092)))
          .build();
    }
  },
  /** Objects in an existing namespace that has no nodes of the cluster. */
  TLS_PASSTHROUGH(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .quorum(new CombinedKraft())
          .kafka(kafka -> kafka.brokers(1).firstId(7))
          .listener(
              listener(
                  "gateway",
                  tlsPassthrough("a.example.com", "b{id}.a.example.com")
                      .viaGateway("gateways", "public", "kafka")
                      .port(9_443)))
          .listener(
              listener(
                  "ingress",
                  tlsPassthrough("b.example.com", "b{id}.b.example.com")
                      .viaIngress("nginx")
                      .annotation("example.com/tier", "internal")))
          .listener(
              listener(
                  "router",
                  tlsPassthrough("c.example.com", "b{id}.c.example.com")
                      .viaOpenShiftRouter()
                      .label("shard", "private")))
          .security(security -> {})
          .build();
    }
  },

  EXTERNAL_NAMES(34) {
    @Override
    ClusterSpec spec() {
      return exposedBy(externalNames("shop").bootstrap("old-kafka", 9_092).bootstrap("events"));
    }
  },
  /** Consecutive ports from a given one on, with the oldest Kubernetes version. */
  NODE_PORT_FROM_BASE_ON_1_20(20) {
    @Override
    ClusterSpec spec() {
      return three("kafka")
          .listener(
              ListenerSpec.of(
                  nodePortPerBroker().from(31_093).hostTemplate("broker-{id}.example.com")))
          .build();
    }
  },
  /** The smallest cluster, without external clients. */
  SINGLE_NODE(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .name("tiny")
          .zookeeper(zookeeper -> zookeeper.servers(1))
          .kafka(kafka -> kafka.brokers(1))
          .build();
    }
  },
  /** Separate namespaces for ZooKeeper and Kafka, as in the guides. */
  TWO_NAMESPACES(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .zookeeper(zookeeper -> zookeeper.servers(3).chroot("/kafka-root"))
          .kafka(kafka -> kafka.brokers(3).topic("hello"))
          .namespaces(NamespacesSpec.of("zookeeper", "kafka"))
          .build();
    }
  },
  /** All options for pods. */
  EVERYTHING_OF_PODS(34) {
    @Override
    ClusterSpec spec() {
      return everything();
    }
  },
  /** All options for pods, with a Kubernetes version that lacks some of the fields. */
  EVERYTHING_OF_PODS_ON_1_20(20) {
    @Override
    ClusterSpec spec() {
      return everything();
    }
  },
  /** A cluster without ZooKeeper, on volumes that store the cluster id. */
  KRAFT(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .name("orders")
          .kraft(kraft -> kraft.controllers(3).storage(StorageSpec.persistent("5Gi")))
          .kafka(kafka -> kafka.brokers(3).storage(StorageSpec.persistent("100Gi")))
          .listener(ListenerSpec.of(hostPort()))
          .build();
    }
  },
  /** Brokers that are also controllers, of a Kafka version that logs with Log4j 2. */
  COMBINED_KRAFT_4(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .quorum(new CombinedKraft())
          .kafka(kafka -> kafka.brokers(3).version("4.3.1"))
          .build();
    }
  },
  /**
   * All options for monitoring. The agent is part of the image, so that no golden file contains a
   * program.
   */
  MEASURED(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .zookeeper(zookeeper -> zookeeper.servers(3))
          .kafka(kafka -> kafka.brokers(3).storage(StorageSpec.persistent("100Gi")))
          .namespaces(NamespacesSpec.of("zookeeper", "kafka"))
          .monitoring(m ->
              m.agent("/opt/jmx/agent.jar")
                  .consumerLag(lag -> lag.groups("shop-.*").topics("orders"))
                  .dashboards()
                  .operator()
                  .prometheus(p ->
                      p.storage("20Gi")
                          .retention(Duration.ofDays(30))
                          .alertmanager("alerts.monitoring:9093")
                          .resources(r -> r.memory("512Mi").cpu("200m"))))
          .build();
    }

    @Override
    KubernetesFacts facts() {
      return ThreeKubernetesNodes.facts().prometheusOperator(true).build();
    }
  },
  /** Three exposures of ports that are no listeners of brokers: ZooKeeper, JMX and Prometheus. */
  ENTRANCES(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .zookeeper(z -> z.servers(3).expose(loadBalancerPerBroker().sourceRange("192.0.2.0/24")))
          .kafka(k ->
              k.brokers(2).jmx(nodePortPerBroker().from(31_550).hosts("a.example.com", "b"), "jmx"))
          .monitoring(m -> m.nodes(false).prometheus(p -> p.expose(clusterIpPerBroker())))
          .build();
    }
  },
  /** An existing ZooKeeper and existing namespaces, so that no object is cluster-scoped. */
  NETWORK_POLICIES(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .zookeeper(zookeeper -> zookeeper.servers(1))
          .kafka(kafka -> kafka.brokers(1))
          .namespaces(NamespacesSpec.of("zookeeper", "kafka"))
          .listener(ListenerSpec.of(nodePortPerBroker().from(31_000)))
          .monitoring(m -> m.agent("/opt/jmx/agent.jar").consumerLag())
          .networkPolicies(p ->
              p.client(c -> c.namespace("shop").podLabel("app", "till"))
                  .client(c -> c.podLabel("kafka", "client"))
                  .scraper(s -> s.namespaceLabel("team", "monitoring")))
          .build();
    }
  },

  EXISTING_ZOOKEEPER(34) {
    @Override
    ClusterSpec spec() {
      return ClusterSpec.builder()
          .name("orders")
          .quorum(new ExistingZooKeeper("zk-0.zk:2181,zk-1.zk:2181", "/orders"))
          .kafka(kafka -> kafka.brokers(3))
          .namespaces(NamespacesSpec.existing("platform", "platform"))
          .build();
    }
  };

  private final int minor;

  ManifestCase(int minor) {
    this.minor = minor;
  }

  abstract ClusterSpec spec();

  KubernetesFacts facts() {
    return ThreeKubernetesNodes.facts().build();
  }

  /** Returns the plan, which is created once for all tests. */
  ClusterPlan plan() {
    return Cache.PLANS.computeIfAbsent(this, ManifestCase::createPlan);
  }

  private ClusterPlan createPlan() {
    return Planner.plan(spec(), facts());
  }

  /** Returns the manifests, which are rendered once for all tests. */
  Manifests manifests() {
    return Cache.MANIFESTS.computeIfAbsent(this, one -> one.render());
  }

  Manifests render() {
    return KubernetesRenderer.render(createPlan(), version(), providers());
  }

  ServerVersion version() {
    return new ServerVersion(1, minor);
  }

  static ProviderSource providers() {
    return Providers.SOURCE;
  }

  static Stream<ManifestCase> all() {
    return Stream.of(values());
  }

  private static ClusterSpec.Builder three(String name) {
    return ClusterSpec.builder()
        .name(name)
        .zookeeper(zookeeper -> zookeeper.servers(3))
        .kafka(kafka -> kafka.brokers(3));
  }

  private static ClusterSpec.Builder exposed() {
    return three("kafka").listener(ListenerSpec.of(nodePortPerBroker()));
  }

  private static ClusterSpec exposedBy(ExposureSpec exposure) {
    return three("kafka").listener(ListenerSpec.of(exposure)).build();
  }

  private static ListenerSpec listener(String name, ExposureSpec exposure) {
    return ListenerSpec.builder().name(name).exposure(exposure).build();
  }

  private static ClusterSpec everything() {
    return ClusterSpec.builder()
        .name("orders")
        .zookeeper(zookeeper ->
            zookeeper
                .servers(5)
                .image("registry.example.com/zookeeper:3.9.4")
                .storage(StorageSpec.persistent("10Gi", "fast"))
                .resources(r -> r.heap("512Mi").memory("1Gi").cpu("500m"))
                .placement(p -> p.antiAffinity(AntiAffinity.NONE))
                .pod(p -> p.imagePullSecret("registry")))
        .kafka(kafka ->
            kafka
                .brokers(4)
                .version("3.8.1")
                .storage(StorageSpec.persistent("100Gi"))
                .resources(r -> r.memory("4Gi").cpu("2"))
                .placement(p ->
                    p.nodeSelector("disk", "ssd")
                        .antiAffinity(AntiAffinity.REQUIRED)
                        .spread(SpreadSpec.overZones(3))
                        .toleration(Toleration.of("dedicated", "kafka"))
                        .toleration(Toleration.of("spot")))
                .pod(p ->
                    p.label("team", "data")
                        .annotation("example.com/backup", "no")
                        .environment("TZ", "UTC")
                        .environment("KAFKA_OPTS", "-Dmine=1"))
                .setting("num.io.threads", "16"))
        .label("example.com/owner", "data")
        .annotation("example.com/cost", "42")
        .build();
  }

  private static final class Providers {
    static final ProviderSource SOURCE = ProviderSource.of(ManifestCase.class.getClassLoader());
  }

  /** A cache that all tests of a JVM share. */
  private static final class Cache {
    static final Map<ManifestCase, ClusterPlan> PLANS = new ConcurrentHashMap<>();
    static final Map<ManifestCase, Manifests> MANIFESTS = new ConcurrentHashMap<>();
  }
}
