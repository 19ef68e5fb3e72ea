package dev.slipway.core.planning.internal.input;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.model.MeshRules.Outsiders;
import dev.slipway.core.model.MeshSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.problem.Severity;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * The input of all planners, without the features that the target ignores.
 *
 * @param spec the specification
 * @param facts the facts about the target
 * @param names the names of all resources
 * @param needs the requirements of the exposures
 * @param monitoring the specified monitoring
 * @param security the specified security
 * @param mesh the specified service mesh
 * @param rules the rules of the mesh
 */
public record PlanningContext(
    ClusterSpec spec,
    TargetFacts facts,
    ResourceNames names,
    ListenerNeeds needs,
    Optional<MonitoringSpec> monitoring,
    Optional<SecuritySpec> security,
    Optional<MeshSpec> mesh,
    Optional<MeshRules> rules) {
  public static PlanningContext of(ClusterSpec spec, TargetFacts facts) {
    Optional<MeshSpec> mesh =
        facts.ignored().contains(Feature.MESH) ? Optional.empty() : spec.mesh();
    return new PlanningContext(
        spec,
        facts,
        new ResourceNames(spec, facts instanceof KubernetesFacts),
        ListenerNeeds.of(spec),
        facts.ignored().contains(Feature.MONITORING) ? Optional.empty() : spec.monitoring(),
        facts.ignored().contains(Feature.SECURITY) ? Optional.empty() : spec.security(),
        mesh,
        mesh.map(MeshSpec::rules));
  }

  /** Returns the specified SASL; empty if it needs a Secret, and the target ignores that. */
  public Optional<SaslSpec> sasl() {
    return spec.kafka()
        .sasl()
        .filter(sasl -> !sasl.passwords().isEmpty() || !facts.ignored().contains(Feature.SASL));
  }

  /**
   * Returns whether the user's settings add SASL to the listener for clients. Only a temporary
   * cluster allows that, and Slipway then has no credentials for the listener.
   */
  public boolean hasSaslInSettings() {
    return isTemporary() && SaslUsers.isInSettings(spec);
  }

  /** Returns whether this is an embedded cluster whose data ends with it. */
  public boolean isTemporary() {
    return facts instanceof LoopbackFacts local && local.temporary();
  }

  /** Returns the severity of a problem with which a cluster starts, but is unfit for production. */
  public Severity productionSeverity() {
    return isTemporary() ? Severity.WARNING : Severity.ERROR;
  }

  /** Returns the ports to expose to external clients, other than the brokers' listeners. */
  public List<ExposedPortRequest> exposedPorts() {
    List<ExposedPortRequest> exposedPorts = new ArrayList<>();
    zookeeper()
        .flatMap(ZooKeeperSpec::exposure)
        .ifPresent(exposure ->
            exposedPorts.add(
                exposedPort(
                    ListenerNeeds.ZOOKEEPER,
                    EntrancePlan.OUTSIDE,
                    new Party.Nodes(NodeRole.ZOOKEEPER, names.identity(NodeRole.ZOOKEEPER)),
                    nodes(NodeRole.ZOOKEEPER, servers()),
                    names.layout(NodeRole.ZOOKEEPER).port(Use.CLIENT),
                    exposure)));
    spec.kafka()
        .jmx()
        .ifPresent(jmx ->
            exposedPorts.add(
                exposedPort(
                    ListenerNeeds.JMX,
                    EntrancePlan.JMX,
                    new Party.Nodes(NodeRole.BROKER, names.identity(NodeRole.BROKER)),
                    nodes(NodeRole.BROKER, brokers()),
                    KubernetesPorts.JMX,
                    jmx.exposure())));
    monitoring
        .flatMap(MonitoringSpec::prometheus)
        .flatMap(PrometheusSpec::exposure)
        .ifPresent(exposure ->
            exposedPorts.add(
                exposedPort(
                    ListenerNeeds.PROMETHEUS,
                    EntrancePlan.OUTSIDE,
                    new Party.Companion(
                        CompanionPlan.Role.PROMETHEUS,
                        names.identity(CompanionPlan.Role.PROMETHEUS)),
                    List.of(names.monitoringWorkload(CompanionPlan.Role.PROMETHEUS) + "-0"),
                    KubernetesPorts.PROMETHEUS,
                    exposure)));
    return exposedPorts;
  }

  private List<String> nodes(NodeRole role, int count) {
    return IntStream.range(0, count).mapToObj(ordinal -> names.node(role, ordinal)).toList();
  }

  private ExposedPortRequest exposedPort(
      String place,
      String name,
      Party.Member of,
      List<String> pods,
      int port,
      ExposureSpec exposure) {
    ExposureNeeds requirements = Objects.requireNonNull(needs.entrances().get(place), place);
    return new ExposedPortRequest(place, name, of, pods, port, exposure, requirements);
  }

  /**
   * Returns whether ports for external clients are excluded from the mesh, so that its members
   * can't use them.
   */
  public boolean takesOpenPortsOut() {
    return rules.map(MeshRules::outsiders).equals(Optional.of(Outsiders.PORT_EXCLUDED));
  }

  /** Returns the specification of the running cluster, if the target changes running clusters. */
  public Optional<ClusterSpec> deployed() {
    return facts instanceof KubernetesFacts kubernetes ? kubernetes.deployed() : Optional.empty();
  }

  /** Returns the specification of the running cluster, or of the data that an earlier one left. */
  public Optional<ClusterSpec> former() {
    return facts instanceof LoopbackFacts local ? local.stored() : deployed();
  }

  /** Returns whether every node has a metrics endpoint. */
  public boolean measuresNodes() {
    return monitoring.map(MonitoringSpec::nodes).orElse(false);
  }

  /** Returns the settings that this version of Kafka has for brokers. */
  public SettingsCatalog ofBrokers() {
    return SettingsCatalog.kafkaBroker(spec.kafka().version());
  }

  public int brokers() {
    return needs.brokers();
  }

  public int servers() {
    return Math.min(ZooKeeperSpec.MOST_SERVERS, zookeeper().map(ZooKeeperSpec::servers).orElse(0));
  }

  /** Returns the specification of all nodes to start, by role. */
  public Map<NodeRole, NodeSpec> nodes() {
    Map<NodeRole, NodeSpec> nodes = new EnumMap<>(NodeRole.class);
    zookeeper().ifPresent(zookeeper -> nodes.put(NodeRole.ZOOKEEPER, zookeeper));
    kraft().ifPresent(kraft -> nodes.put(NodeRole.CONTROLLER, kraft));
    nodes.put(NodeRole.BROKER, spec.kafka());
    return nodes;
  }

  /**
   * Returns the number of KRaft controllers, including brokers with this role; 0 in a cluster with
   * ZooKeeper.
   */
  public int controllers() {
    return kraft()
        .map(kraft -> Math.min(KraftSpec.MOST_CONTROLLERS, kraft.controllers()))
        .orElse(spec.quorum() instanceof CombinedKraft ? brokers() : 0);
  }

  /** Returns the specification of dedicated KRaft controllers; empty if there are none. */
  public Optional<KraftSpec> kraft() {
    return Migrations.controllersOf(spec);
  }

  /**
   * Returns the specification of ZooKeeper servers to start; empty if there are none, or if
   * existing ones are used.
   */
  public Optional<ZooKeeperSpec> zookeeper() {
    return spec.quorum() instanceof ZooKeeperSpec zookeeper
        ? Optional.of(zookeeper)
        : Optional.empty();
  }

  /** Returns the layout of the nodes that are KRaft controllers, which may be the brokers. */
  public NodeLayout layoutOfVoters() {
    return names.layout(kraft().isPresent() ? NodeRole.CONTROLLER : NodeRole.BROKER);
  }

  /** Returns the specified host of a broker. */
  public Optional<String> hostOfBroker(HostSource hosts, int ordinal) {
    return hosts.given(ordinal, names.layout(NodeRole.BROKER).id(ordinal));
  }

  /**
   * Returns the port between brokers. A new cluster leaves the default to a listener that asks for
   * it. A running cluster keeps its choice, since its brokers must reach each other throughout.
   */
  public int internalPort() {
    int port = spec.kafka().internalPort();
    boolean isAsked =
        spec.listeners().stream().anyMatch(listener -> listener.port().orElse(0) == port);
    boolean isLeft =
        runningInternalPort()
            .map(running -> running == KubernetesPorts.OTHER_INTERNAL)
            .orElse(isAsked);
    return port == KafkaSpec.DEFAULT_INTERNAL_PORT && isLeft
        ? KubernetesPorts.OTHER_INTERNAL
        : port;
  }

  /** Returns the port between the brokers of a deployed cluster. */
  public Optional<Integer> runningInternalPort() {
    return facts instanceof KubernetesFacts kubernetes
        ? Optional.ofNullable(
            kubernetes.listenerPorts().get(names.layout(NodeRole.BROKER).internalListener()))
        : Optional.empty();
  }
}
