package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.externalNames;
import static dev.slipway.exposure.Exposures.givenTemplate;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.dsl.MeshlessSentence;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.dsl.NeedsQuorum;
import dev.slipway.dsl.Sentence;
import dev.slipway.exposure.AddressSharing;
import dev.slipway.mesh.osm.LocalProxyMode;
import dev.slipway.testing.TestGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Combinations of all features in which clusters differ. Each value has the reason for its test.
 */
final class Matrix {
  static final String NAME = "orders";
  static final ServiceAccount CLIENT = serviceAccount("shop", "apps");
  private static final ExistingZooKeeper EXISTING_ZOOKEEPER =
      existing("zk-0.zk:2181,[2001:db8::1]:2182", "/teams/orders");

  private static final boolean ALL = TestGroup.REPEAT.isSelected();

  private Matrix() {}

  /** The ZooKeeper servers or controllers. */
  enum Servers {
    /**
     * A single server, which needs an address other than the wildcard and standaloneEnabled=false.
     */
    ONE(1),
    /** Two servers, which can't listen on the wildcard address, unlike three. */
    TWO(2),
    /** The most common number. */
    THREE(3),
    /** More servers than the default number of replicas. */
    FIVE(5),
    /**
     * An existing ZooKeeper with a chroot and an IPv6 address. The plan has no workload and no
     * policies for it.
     */
    EXISTING(0),
    /** Separate controllers. */
    CONTROLLERS(3),
    /** Brokers that are also controllers. */
    COMBINED(0);

    final int count;

    Servers(int count) {
      this.count = count;
    }

    boolean isKraft() {
      return this == CONTROLLERS || this == COMBINED;
    }
  }

  /** The numbers of brokers. */
  enum Brokers {
    /** One broker, for which every replication factor has to be 1. */
    ONE(1),
    /** Two brokers with two replicas, one of which has to be in sync. */
    TWO(2),
    /** The most common number. */
    THREE(3),
    /** More brokers than replicas, and more than Kubernetes nodes. */
    FOUR(4),
    /** Names and ports with two digits. */
    TWELVE(12);

    final int count;

    Brokers(int count) {
      this.count = count;
    }
  }

  /** The meshes. */
  @SuppressWarnings("ImmutableEnumChecker") // all meshes and values are immutable
  enum Mesh {
    /** No mesh, and so no rules. */
    NONE(Optional.empty()),
    /** Open Service Mesh, which excludes external ports and delivers to the pod's address. */
    OSM_POD_IP(Optional.of(OSM)),
    /**
     * Open Service Mesh that delivers to 127.0.0.1, so that the quorum has to listen on all
     * addresses.
     */
    OSM_LOCALHOST(Optional.of(OSM.localProxyMode(LocalProxyMode.LOCALHOST))),
    /** Istio, which includes external ports and accepts plaintext there. */
    ISTIO(Optional.of(istio())),
    /** Istio before 1.10, in which the quorum has to listen on all addresses. */
    ISTIO_BEFORE_1_10(Optional.of(istio().version("1.9")));

    final Optional<MeshSpec> spec;

    Mesh(Optional<MeshSpec> spec) {
      this.spec = spec;
    }
  }

  /** The exposures to external clients. */
  enum Exposure {
    /** No external clients. */
    NONE,
    /** Ports and hosts that the cluster assigns, known only after the Services exist. */
    ASSIGNED,
    /** Consecutive ports from a given one on, and hosts from a template. */
    FIXED,
    /** A common host, so that brokers differ only in their ports. */
    ONE_HOST,
    /** Two listeners, whose ports must differ in the pod and in the cluster. */
    TWO_LISTENERS,
    /**
     * Two listeners at ports of the Kubernetes nodes, whose address the brokers read at startup.
     */
    NODE_ADDRESSES,
    /** Names of Services in the brokers' and the clients' namespaces, and an external proxy. */
    NAMES,
    /** Load balancers, with an address for each broker or a shared one. */
    LOAD_BALANCERS,
    /** Forwarded ports of the user's computer, which are unknown to the cluster. */
    PORT_FORWARD;

    /** Checks whether each broker has its own NodePort for every listener. */
    boolean hasNodePorts() {
      return this != NODE_ADDRESSES
          && this != NAMES
          && this != LOAD_BALANCERS
          && this != PORT_FORWARD;
    }

    List<ListenerSpec> listeners() {
      return switch (this) {
        case NONE -> List.of();
        case ASSIGNED -> List.of(listener("external", nodePortPerBroker()));
        case FIXED ->
            List.of(
                listener(
                    "external",
                    nodePortPerBroker().from(30_100).hostTemplate("broker-{id}.example.com")));
        case ONE_HOST ->
            List.of(listener("external", nodePortPerBroker().from(30_000).host("10.1.1.1")));
        case TWO_LISTENERS ->
            List.of(
                listener("external", nodePortPerBroker().from(32_700)),
                listener("partners", nodePortPerBroker().host("partners.example.com")));
        case NODE_ADDRESSES ->
            List.of(listener("external", hostPort()), listener("shared", sharedNodePort()));
        case LOAD_BALANCERS ->
            List.of(
                listener("external", loadBalancerPerBroker().port(9_094)),
                listener(
                    "shared",
                    loadBalancerPerBroker()
                        .sharing(AddressSharing.METALLB)
                        .hostTemplate("broker-{id}.example.com")
                        .bootstrap("kafka.example.com")));
        case PORT_FORWARD ->
            List.of(listener("local", portForward().from(19_092)), listener("any", portForward()));
        case NAMES ->
            List.of(
                listener("routed", clusterIpPerBroker()),
                listener("named", externalNames("apps").bootstrap("old-kafka", 9_092)),
                listener("proxied", givenTemplate("broker-{id}.example.com").port(443)));
      };
    }

    private static ListenerSpec listener(String name, ExposureSpec exposure) {
      return ListenerSpec.builder().name(name).exposure(exposure).build();
    }
  }

  /** The namespaces of the nodes. */
  @SuppressWarnings("ImmutableEnumChecker") // all meshes and values are immutable
  enum Namespaces {
    /** One namespace with the cluster's name. */
    DEFAULT(Optional.empty()),
    /** Two namespaces, as in the guides, so that identities and host names differ. */
    TWO(Optional.of(NamespacesSpec.of("zookeeper", "kafka"))),
    /** An existing namespace whose name begins with a digit. */
    EXISTING(Optional.of(NamespacesSpec.existing("2024-data", "2024-data")));

    final Optional<NamespacesSpec> spec;

    Namespaces(Optional<NamespacesSpec> spec) {
      this.spec = spec;
    }
  }

  /** The storage of the data. */
  @SuppressWarnings("ImmutableEnumChecker") // all meshes and values are immutable
  enum Storage {
    /** Storage that is deleted with the pod. */
    EPHEMERAL(StorageSpec.ephemeral()),
    /** Volumes of a storage class. */
    PERSISTENT(persistent("10Gi", "fast"));

    final StorageSpec spec;

    Storage(StorageSpec spec) {
      this.spec = spec;
    }
  }

  /**
   * Returns a fifth of all combinations, which still contains every triple of values of different
   * features. The group {@code repeat} returns all of them.
   *
   * <p>A combination is selected if the sum of its ordinals is divisible by five. For any triple,
   * one of the remaining features has at least five values, one of which makes the sum fit.
   */
  static List<Cell> cells() {
    List<Cell> cells = new ArrayList<>();
    for (Servers servers : Servers.values()) {
      for (Brokers brokers : Brokers.values()) {
        for (Mesh mesh : Mesh.values()) {
          for (Exposure exposure : Exposure.values()) {
            for (Namespaces namespaces : Namespaces.values()) {
              for (Storage storage : Storage.values()) {
                Cell cell = new Cell(servers, brokers, mesh, exposure, namespaces, storage);
                if (ALL || cell.values().stream().mapToInt(Enum::ordinal).sum() % 5 == 0) {
                  cells.add(cell);
                }
              }
            }
          }
        }
      }
    }
    return cells;
  }

  /** A combination of values, which the fluent API and the builders can both express. */
  record Cell(
      Servers servers,
      Brokers brokers,
      Mesh mesh,
      Exposure exposure,
      Namespaces namespaces,
      Storage storage) {
    List<Enum<?>> values() {
      return List.of(servers, brokers, mesh, exposure, namespaces, storage);
    }

    boolean launchesZooKeeper() {
      return servers != Servers.EXISTING && !servers.isKraft();
    }

    private NeedsKafka quorum() {
      NeedsQuorum named = cluster(NAME);
      return switch (servers) {
        case EXISTING -> named.zookeeper(EXISTING_ZOOKEEPER);
        case CONTROLLERS -> named.kraft(k -> k.controllers(servers.count).storage(storage.spec));
        case COMBINED -> named.kraft();
        default -> named.zookeeper(z -> z.servers(servers.count).storage(storage.spec));
      };
    }

    /** Returns the specification from the fluent API. */
    ClusterSpec fromFluentApi() {
      MeshlessSentence plain = quorum().kafka(k -> k.brokers(brokers.count).storage(storage.spec));
      for (ListenerSpec listener : exposure.listeners()) {
        plain = plain.expose(listener.name(), listener.exposure());
      }
      if (mesh.spec.isPresent()) {
        plain = plain.allow(CLIENT);
      }
      Sentence sentence = mesh.spec.isPresent() ? plain.mesh(mesh.spec.get()) : plain;
      if (namespaces.spec.isEmpty()) {
        return sentence.build();
      }
      NamespacesSpec in = namespaces.spec.get();
      return (in.existing()
              ? sentence.inExistingNamespaces(in.zookeeper(), in.kafka())
              : sentence.inNamespaces(in.zookeeper(), in.kafka()))
          .build();
    }

    /** Returns the specification from the builders. */
    ClusterSpec fromBuilders() {
      ClusterSpec.Builder builder =
          ClusterSpec.builder()
              .name(NAME)
              .kafka(k -> k.brokers(brokers.count).storage(storage.spec));
      switch (servers) {
        case EXISTING -> builder.quorum(EXISTING_ZOOKEEPER);
        case CONTROLLERS -> builder.kraft(k -> k.controllers(servers.count).storage(storage.spec));
        case COMBINED -> builder.quorum(new CombinedKraft());
        default -> builder.zookeeper(z -> z.servers(servers.count).storage(storage.spec));
      }
      exposure.listeners().forEach(builder::listener);
      mesh.spec.ifPresent(given -> builder.mesh(given).client(CLIENT));
      namespaces.spec.ifPresent(builder::namespaces);
      return builder.build();
    }

    /** Returns the complete plan, with the ports that are assigned to Services. */
    ClusterPlan plan() {
      return complete(fromFluentApi());
    }
  }

  static KubernetesFacts.Builder facts() {
    return KubernetesFacts.builder()
        .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
        .machine(MachineFacts.of("node-a", NodeAddressType.INTERNAL_IP, "10.0.0.1"))
        .machine(MachineFacts.of("node-b", NodeAddressType.INTERNAL_IP, "10.0.0.2"))
        .machine(MachineFacts.of("node-c", NodeAddressType.INTERNAL_IP, "2001:db8::c"));
  }

  /**
   * Plans a cluster like the target does: the first plan has the Services, and the second one their
   * assigned ports.
   */
  static ClusterPlan complete(ClusterSpec spec) {
    ClusterPlan first = Planner.plan(spec, facts().build());
    if (first.complete()) {
      return first;
    }
    KubernetesFacts.Builder known = facts();
    int port = 31_000;
    for (ListenerPlan listener : first.listeners()) {
      for (String service : listener.services()) {
        known.assignedNodePort(service, port++);
      }
    }
    return Planner.plan(spec, known.build());
  }
}
