package dev.slipway.core.plan;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.VersionedSpec;
import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The complete plan of a cluster: every node with its names, ports, addresses and configuration.
 *
 * @param spec the specification
 * @param target the name of the target
 * @param workloads the groups of servers, controllers and brokers to launch
 * @param quorum the quorum that stores the metadata
 * @param brokers the brokers, by id
 * @param listeners the listeners; CLIENT and INTERNAL come first
 * @param entrances the exposed ports of JMX, ZooKeeper and Prometheus
 * @param topics the topics that are created before the cluster is reported as ready
 * @param traffic the connections that the cluster needs
 * @param monitoring the monitoring of the cluster; empty if there is none
 * @param mesh the adaptation to the rules of the mesh; empty without a mesh
 * @param notes the parts of the specification that are ignored because the user has configured the
 *     target that way
 * @param warnings the problems that don't prevent the plan
 */
public record ClusterPlan(
    ClusterSpec spec,
    String target,
    List<WorkloadPlan> workloads,
    QuorumPlan quorum,
    List<BrokerPlan> brokers,
    List<ListenerPlan> listeners,
    List<EntrancePlan> entrances,
    List<TopicPlan> topics,
    List<TrafficEdge> traffic,
    Optional<MonitoringPlan> monitoring,
    Optional<MeshPlan> mesh,
    List<String> notes,
    List<Problem> warnings) {
  /**
   * The topic to which {@code verify()} writes. It stays on the cluster until the cluster is
   * deleted.
   */
  public static final String PROBE_TOPIC = "__slipway_probe";

  /** Copies the collections. */
  public ClusterPlan {
    workloads = List.copyOf(workloads);
    brokers = List.copyOf(brokers);
    listeners = List.copyOf(listeners);
    entrances = List.copyOf(entrances);
    topics = List.copyOf(topics);
    traffic = List.copyOf(traffic);
    notes = List.copyOf(notes);
    warnings = List.copyOf(warnings);
  }

  /** Returns the name of the cluster. */
  public String name() {
    return spec.name();
  }

  /**
   * Returns the ZooKeeper servers to launch. It is empty in KRaft mode, and if existing servers are
   * used.
   */
  public List<ServerPlan> servers() {
    return quorum
        .find(QuorumPlan.Launched.class)
        .map(QuorumPlan.Launched::servers)
        .orElse(List.of());
  }

  /**
   * Returns the broker with an id.
   *
   * @throws IllegalArgumentException if there is none
   */
  public BrokerPlan broker(int id) {
    return brokers.get(ordinalOfBroker(id));
  }

  /**
   * Returns the position of a broker in {@link #brokers()} and in other lists with an element for
   * each broker. It is also the ordinal of its pod.
   *
   * @throws IllegalArgumentException if there is no broker with that id
   */
  public int ordinalOfBroker(int id) {
    int first = brokers.get(0).id();
    if (id < first || id - first >= brokers.size()) {
      throw new IllegalArgumentException(
          "broker " + id + " (expected: " + first + " to " + (first + brokers.size() - 1) + ")");
    }
    return id - first;
  }

  /** Returns the ids of the brokers, in ascending order. */
  public List<Integer> brokerIds() {
    return brokers.stream().map(BrokerPlan::id).toList();
  }

  /** Returns the members of the KRaft quorum. It is empty if the cluster uses ZooKeeper. */
  public List<VoterPlan> voters() {
    return quorum.find(QuorumPlan.Kraft.class).map(QuorumPlan.Kraft::voters).orElse(List.of());
  }

  /** Returns the dedicated KRaft controllers to launch. */
  public List<ControllerPlan> controllers() {
    return quorum.find(QuorumPlan.Kraft.class).map(QuorumPlan.Kraft::controllers).orElse(List.of());
  }

  /**
   * Returns whether the nodes of a role run in KRaft mode. In a migration, controllers do before
   * brokers.
   */
  public boolean usesKraft(NodeRole role) {
    return workload(role)
        .flatMap(nodes -> nodes.nodes().get(0).config().value("process.roles"))
        .isPresent();
  }

  /** Returns the cluster id in KRaft mode, if the plan contains it. */
  public Optional<String> clusterId() {
    return quorum.find(QuorumPlan.Kraft.class).flatMap(QuorumPlan.Kraft::clusterId);
  }

  /**
   * Returns the version of ZooKeeper or Kafka that the nodes of a workload run. Controllers run the
   * version of the brokers.
   */
  public String versionOf(WorkloadPlan workload) {
    return workload.spec() instanceof VersionedSpec own ? own.version() : spec.kafka().version();
  }

  /**
   * Returns the nodes of all workloads in the order in which they start: ZooKeeper servers and
   * controllers before the brokers, which depend on them.
   */
  public List<NodePlan> nodes() {
    return workloads.stream().flatMap(workload -> workload.nodes().stream()).toList();
  }

  /** Returns the exposed port with the given name of a workload, if there is one. */
  public Optional<EntrancePlan> entrance(Party.Member of, String name) {
    return entrances.stream()
        .filter(entrance -> entrance.of().equals(of) && entrance.name().equals(name))
        .findFirst();
  }

  /** Returns the monitoring workloads, such as Prometheus. */
  public List<CompanionPlan> companions() {
    return monitoring.map(MonitoringPlan::companions).orElse(List.of());
  }

  /**
   * Returns everything that has pods of its own: the workloads of ZooKeeper and Kafka, then the
   * monitoring workloads.
   */
  public List<Party.Member> members() {
    return Stream.<Party.Member>concat(
            workloads.stream().map(WorkloadPlan::party),
            companions().stream().map(CompanionPlan::party))
        .toList();
  }

  /**
   * Returns the ports of a workload that are excluded from the mesh, since external clients use
   * them.
   */
  public List<Integer> excludedPorts(Party.Member of) {
    return usedByExternalClients(of, mesh.map(MeshPlan::excludedPorts).orElse(List.of()));
  }

  /**
   * Returns the ports of a workload on which the sidecar accepts plaintext, since external clients
   * use them.
   */
  public List<Integer> permissivePorts(Party.Member of) {
    return usedByExternalClients(of, mesh.map(MeshPlan::permissivePorts).orElse(List.of()));
  }

  /**
   * Returns those of the given ports that external clients use on this workload. The port number
   * alone isn't enough: another workload may use the same number for internal traffic.
   */
  private List<Integer> usedByExternalClients(Party.Member of, List<Integer> among) {
    return traffic.stream()
        .filter(edge -> edge.from() instanceof Party.Outsiders && edge.to().equals(of))
        .map(TrafficEdge::port)
        .filter(among::contains)
        .distinct()
        .toList();
  }

  /**
   * Returns the workloads in the order in which they can be stopped: brokers before the ZooKeeper
   * servers or controllers that they depend on.
   */
  public List<WorkloadPlan> inOrderOfEnding() {
    List<WorkloadPlan> reversed = new ArrayList<>(workloads);
    Collections.reverse(reversed);
    return reversed;
  }

  /**
   * Returns the workload of a node.
   *
   * @throws IllegalArgumentException if there is no node with that name
   */
  public WorkloadPlan workloadOf(String node) {
    return workloads.stream()
        .filter(workload -> workload.nodes().stream().anyMatch(its -> its.name().equals(node)))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "node: "
                    + PrintableText.of(node)
                    + " (expected: one of "
                    + nodes().stream().map(NodePlan::name).toList()
                    + ")"));
  }

  /**
   * Returns the listener at which brokers connect to each other. Controllers use the same security
   * protocol.
   */
  public ListenerPlan interBrokerListener() {
    Optional<String> name = brokers.get(0).config().value("inter.broker.listener.name");
    return listeners.stream()
        .filter(listener -> name.equals(Optional.of(listener.kafkaName())))
        .findFirst()
        .orElseGet(() -> listeners.get(1));
  }

  /** Returns the workload with the given role, if it is launched. */
  public Optional<WorkloadPlan> workload(NodeRole role) {
    return workloads.stream().filter(workload -> workload.role() == role).findFirst();
  }

  /**
   * Returns the listener with the given name.
   *
   * @param name the name in the specification, such as {@code client} or {@code external}
   * @throws IllegalArgumentException if there is no such listener
   */
  public ListenerPlan listener(String name) {
    return listeners.stream()
        .filter(listener -> listener.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            new IllegalArgumentException(
                "listener: "
                    + PrintableText.of(name)
                    + " (expected: one of "
                    + listeners.stream().map(ListenerPlan::name).toList()
                    + ")"));
  }

  /**
   * Returns whether the configuration of every node is complete, so that the plan can be carried
   * out.
   */
  public boolean complete() {
    return nodes().stream().allMatch(node -> node.config().whenKnown().isPresent());
  }

  /**
   * Returns whether some advertised or bootstrap addresses become known only after the brokers have
   * started.
   */
  public boolean awaitsAddresses() {
    return brokers.stream()
            .flatMap(broker -> broker.listeners().stream())
            .anyMatch(listener -> listener.advertised().comesLater())
        || !lateServices().isEmpty();
  }

  /**
   * Returns whether advertised addresses depend on the Kubernetes nodes on which the pods are
   * scheduled.
   */
  public boolean followsPlacement() {
    return advertises(AddressSource.MACHINE_ADDRESS);
  }

  private boolean advertises(AddressSource source) {
    return brokers.stream()
        .flatMap(broker -> broker.listeners().stream())
        .anyMatch(listener -> listener.advertised().source() == source);
  }

  /**
   * Returns the Services of brokers and the bootstrap Services whose addresses are yet to be
   * assigned.
   */
  public List<String> lateServices() {
    return Stream.concat(
            brokers.stream()
                .flatMap(broker -> broker.listeners().stream())
                .map(ListenerEndpoints::advertised)
                .filter(Advertised::comesLater)
                .flatMap(late -> late.awaitedService().stream()),
            listeners.stream().flatMap(listener -> listener.awaitedBootstrapService().stream()))
        .toList();
  }

  /** Returns the whole plan as readable text, with masked secrets. */
  public String describe() {
    return new PlanFormatter(this).toString();
  }

  /**
   * Returns the nodes with their ports and external addresses as a self-contained SVG image, for
   * light and dark pages.
   */
  public String toSvg() {
    return new PlanDiagram(this).draw();
  }

  /** Returns a summary on one line. See {@link #describe()} for the whole plan. */
  @Override
  public String toString() {
    return name()
        + ": "
        + PlanFormatter.servers(this)
        + (warnings.isEmpty() ? "" : ", " + Quantities.count(warnings.size(), "warning"));
  }
}
