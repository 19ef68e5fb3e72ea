package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.TrafficEdge.Reason;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.planning.internal.address.AddressScheme;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.SecurityStage;
import dev.slipway.core.planning.internal.setting.AdjustedDefaults;
import dev.slipway.core.planning.internal.setting.ConfigBuilder;
import dev.slipway.core.planning.internal.setting.ReservedSettings;
import dev.slipway.core.planning.internal.setting.SaslSettings;
import dev.slipway.core.planning.internal.setting.SecuritySettings;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A KRaft quorum of dedicated controllers, or of brokers that are also controllers. */
public final class KraftQuorum implements Quorum {
  private static final String LISTENER = "CONTROLLER";

  private final PlanningContext inputs;
  private final AddressScheme addresses;
  private final Optional<KraftSpec> own;
  private final Consumer<ConfigBuilder> further;
  private final List<VoterPlan> voters;
  private final List<VoterPlan> members;
  private final QuorumPlan.Kraft plan;

  KraftQuorum(PlanningContext inputs, AddressScheme addresses) {
    this(inputs, addresses, controller -> {});
  }

  /** Creates a quorum whose controllers have further settings. */
  KraftQuorum(PlanningContext inputs, AddressScheme addresses, Consumer<ConfigBuilder> further) {
    this.further = further;
    this.inputs = inputs;
    this.addresses = addresses;
    this.own = inputs.kraft();
    this.voters = voters(inputs.controllers());
    this.members =
        inputs.facts() instanceof KubernetesFacts kubernetes
            ? voters(kubernetes.quorumMembers())
            : List.of();
    this.plan = new QuorumPlan.Kraft(controllers(), voters, clusterId(), members);
  }

  private List<VoterPlan> voters(int count) {

    return IntStream.range(0, count)
        .mapToObj(ordinal ->
            new VoterPlan(inputs.layoutOfVoters().id(ordinal), addresses.controller(ordinal)))
        .toList();
  }

  private Optional<String> clusterId() {
    return inputs.facts() instanceof KubernetesFacts kubernetes
        ? kubernetes.clusterId()
        : Optional.empty();
  }

  private List<ControllerPlan> controllers() {
    List<ControllerPlan> controllers = new ArrayList<>();
    own.ifPresent(spec -> {
      for (int ordinal = 0; ordinal < voters.size(); ordinal++) {
        controllers.add(controller(spec, ordinal));
      }
    });
    return controllers;
  }

  private ControllerPlan controller(KraftSpec spec, int ordinal) {
    VoterPlan voter = voters.get(ordinal);
    String folder = addresses.dataFolder(NodeRole.CONTROLLER, ordinal);
    Map<String, String> ofBrokers = inputs.spec().kafka().settings();
    ConfigBuilder config = new ConfigBuilder();
    identify(config, "controller", voter.id());
    config
        .topology("listeners", listeners(voter), "listen address of the controller")
        .topology("listener.security.protocol.map", protocols(), SecuritySettings.reason(inputs));
    SecuritySettings.add(config, inputs, List.of());
    SaslSettings.add(config, inputs, List.of());
    configure(config);
    further.accept(config);
    // Controllers use their own settings for new topics and for authorization.
    config
        .topology("log.dirs", folder, "in the node's storage")
        .defaults(
            supportedSettings(
                AdjustedDefaults.ofBroker(inputs.brokers(), ofBrokers, inputs.ofBrokers())))
        .target(
            supportedSettings(
                AdjustedDefaults.ofTarget(
                    inputs.facts().kafkaDefaults(), ofBrokers, inputs.ofBrokers())),
            inputs.facts().target())
        .user(ofBrokers)
        .user(spec.settings());
    return new ControllerPlan(
        voter.id(),
        inputs.names().node(NodeRole.CONTROLLER, ordinal),
        voter.door(),
        folder,
        new ConfigFile("server.properties", config.settings()));
  }

  /** Returns the names of the controllers' listeners. Nodes connect to the first one. */
  private List<String> listenerNames() {
    SecurityStage stage = SecurityStage.of(inputs);
    if (!stage.hasTemporaryListeners()) {
      return List.of(LISTENER);
    }
    return stage.usesTemporaryListeners()
        ? List.of(SecurityPlan.MIGRATION_CONTROLLER, LISTENER)
        : List.of(LISTENER, SecurityPlan.MIGRATION_CONTROLLER);
  }

  private int port(String listener) {
    return listener.equals(LISTENER)
        ? inputs.layoutOfVoters().port(Use.CONTROLLER)
        : SecurityPlan.MIGRATION_CONTROLLER_PORT;
  }

  private String listeners(VoterPlan voter) {

    return listenerNames().stream()
        .map(name ->
            name
                + "://"
                + new Endpoint(addresses.bindHost(), addresses.controllerPort(voter, port(name))))
        .collect(Collectors.joining(","));
  }

  private String protocols() {
    ListenerProtocols protocols = new ListenerProtocols(inputs);
    return listenerNames().stream()
        .map(name ->
            name
                + ":"
                + (name.equals(LISTENER) ? protocols.ofControllers() : protocols.mutualTls())
                    .protocol())
        .collect(Collectors.joining(","));
  }

  @Override
  public QuorumPlan.Kraft plan() {
    return plan;
  }

  @Override
  public void check(ProblemList problems) {
    if (inputs.facts() instanceof KubernetesFacts) {
      QuorumChecks.checkClusterId(
          clusterId().orElse(""), inputs.spec().kafka().version(), problems);
    }
    if (own.isEmpty()) {
      QuorumChecks.checkControllers("kafka.brokers", inputs.spec().kafka(), problems);
    }
  }

  @Override
  public void identify(ConfigBuilder broker, int id) {
    identify(broker, own.isPresent() ? "broker" : "broker,controller", id);
  }

  private static void identify(ConfigBuilder node, String roles, int id) {
    node.topology("process.roles", roles, "roles of the node")
        .topology("node.id", id, "brokers and controllers have different ids");
  }

  @Override
  public void configure(ConfigBuilder node) {
    if (members.isEmpty()) {
      node.topology(
          "controller.quorum.voters",
          voters.stream().map(VoterPlan::toString).collect(Collectors.joining(",")),
          "all controllers");
    } else {
      node.topology(
          "controller.quorum.bootstrap.servers",
          bootstrapServers(),
          "addresses of the controllers");
    }
    node.topology(
        "controller.listener.names",
        String.join(",", listenerNames()),
        "listener of the controllers");
  }

  /**
   * Returns the addresses of the controllers, and then their common name, which also resolves to
   * controllers that are added later. The list has a limit, because each node's file repeats it.
   *
   * <p>The common name isn't enough, since a node stays connected to one of its addresses. Before
   * Kafka 4.2, a node that isn't a voter fetches metadata only from this list after a fetch
   * timeout. If the list lacks the leader, the node gets no metadata until the next election.
   *
   * @see <a href="https://issues.apache.org/jira/browse/KAFKA-19354">KAFKA-19354</a>
   */
  private String bootstrapServers() {
    return Stream.concat(
            voters.stream().limit(QuorumChecks.MANY).map(VoterPlan::door),
            Stream.of(addresses.controllers().orElseThrow()))
        .map(Endpoint::toString)
        .collect(Collectors.joining(","));
  }

  @Override
  public Optional<Listening> listening(int ordinal) {
    return Optional.of(
        new Listening(
            protocols(),
            own.isPresent() ? Optional.empty() : Optional.of(listeners(voters.get(ordinal)))));
  }

  @Override
  public boolean supportsSetting(String setting) {
    return !ReservedSettings.isOfZooKeeper(setting);
  }

  @Override
  public Optional<String> instead(String setting) {
    return ReservedSettings.insteadForKraft(setting);
  }

  @Override
  public Set<NodeRole> rolesOfBrokers() {
    return own.isPresent()
        ? EnumSet.of(NodeRole.BROKER)
        : EnumSet.of(NodeRole.CONTROLLER, NodeRole.BROKER);
  }

  @Override
  public List<PortPlan> portsOfBrokers() {
    return own.isPresent() ? List.of() : ports();
  }

  @Override
  public List<NodeGroup> groups() {
    KafkaSpec brokers = inputs.spec().kafka();
    return own.stream()
        .map(spec ->
            new NodeGroup(
                EnumSet.of(NodeRole.CONTROLLER),
                spec,
                WorkloadPlanner.image(brokers),
                plan.controllers(),
                ports()))
        .toList();
  }

  private List<PortPlan> ports() {
    return listenerNames().stream()
        .sorted()
        .map(name ->
            new PortPlan(
                name.equals(LISTENER)
                    ? inputs.layoutOfVoters().portName(Use.CONTROLLER)
                    : "tcp-ctrl-migr",
                port(name),
                "controllers and brokers"))
        .toList();
  }

  @Override
  public List<TrafficEdge> traffic(Party brokers) {
    return ports().stream().flatMap(port -> traffic(brokers, port.number()).stream()).toList();
  }

  private List<TrafficEdge> traffic(Party brokers, int port) {
    if (own.isEmpty()) {
      return List.of(new TrafficEdge(brokers, brokers, port, Reason.METADATA));
    }
    Party controllers =
        new Party.Nodes(NodeRole.CONTROLLER, inputs.names().identity(NodeRole.CONTROLLER));
    return List.of(
        new TrafficEdge(controllers, controllers, port, Reason.METADATA),
        new TrafficEdge(brokers, controllers, port, Reason.METADATA),
        new TrafficEdge(new Party.Machine(), controllers, port, Reason.PROBE));
  }
}
