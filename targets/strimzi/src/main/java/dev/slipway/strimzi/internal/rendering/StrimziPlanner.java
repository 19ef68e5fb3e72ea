package dev.slipway.strimzi.internal.rendering;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.VersionedSpec;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Advertised;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerEndpoints;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.exposure.ClusterIpPerBroker;
import dev.slipway.exposure.LoadBalancerPerBroker;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.IgnoredSettings;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Plans a cluster as the operator runs it. The checks, defaults and listeners are those of other
 * targets; names, addresses and folders are Strimzi's.
 */
public final class StrimziPlanner {
  public static final String TARGET = "strimzi";

  private static final int IMAGE_USER = 1001;

  /** Placeholders for what the operator decides. They don't appear in the plan. */
  private static final KubernetesFacts FACTS =
      KubernetesFacts.builder()
          .target(TARGET)
          .clusterId("AAAAAAAAAAAAAAAAAAAAAg")
          .machine(MachineFacts.of("node", NodeAddressType.INTERNAL_IP, "192.0.2.1"))
          .build();

  private final ClusterPlan generic;
  private final ClusterSpec spec;
  private final Names names;
  private final ApiVersion api;
  private final List<ListenerPlan> listeners;

  private StrimziPlanner(ClusterPlan generic, ApiVersion api) {
    this.generic = generic;
    this.spec = generic.spec();
    this.names = Names.of(spec);
    this.api = api;
    this.listeners = generic.listeners().stream().map(this::listener).toList();
  }

  /**
   * Returns the plan of a specification.
   *
   * @param running the version of Kafka that the operator has reported
   * @throws InvalidPlanException with all problems, if Strimzi can't run the specification
   */
  public static ClusterPlan plan(
      ClusterSpec specified, ApiVersion api, Optional<String> running, Optional<String> clusterId) {
    ClusterSpec spec = withVersion(specified, api, running);
    List<Problem> errors = new ArrayList<>(Planner.problems(spec, FACTS));
    errors.removeIf(problem -> problem.severity() != Severity.ERROR);
    Optional<ClusterPlan> generic =
        errors.isEmpty() ? Optional.of(Planner.adopt(spec, FACTS)) : Optional.empty();
    List<Problem> refused = refusals(specified, api, generic);
    // The fix of a refusal makes other problems of the same option irrelevant.
    errors.removeIf(
        error -> refused.stream().anyMatch(refusal -> error.place().startsWith(refusal.place())));
    errors.addAll(refused);
    if (!errors.isEmpty()) {
      throw new InvalidPlanException(spec.name(), TARGET, errors);
    }
    return new StrimziPlanner(generic.orElseThrow(), api).build(namesVersion(specified), clusterId);
  }

  /**
   * Checks whether a specification pins its version, or has another one than the default, which
   * stands for the operator's choice.
   */
  static boolean namesVersion(ClusterSpec spec) {
    return spec.kafka().pinVersion() || !spec.kafka().version().equals(KafkaSpec.DEFAULT_VERSION);
  }

  private static ClusterSpec withVersion(
      ClusterSpec spec, ApiVersion api, Optional<String> running) {
    if (namesVersion(spec)) {
      return spec;
    }
    String version =
        usesKraft(spec)
            ? running.orElse(api.kafkaVersion())
            : running
                .filter(reported -> !KafkaSpec.isSinceFour(reported))
                .orElse(KafkaSpec.DEFAULT_VERSION);
    return spec.toBuilder().kafka(spec.kafka().toBuilder().version(version).build()).build();
  }

  public static boolean usesKraft(ClusterSpec spec) {
    return spec.quorum() instanceof KraftSpec || spec.quorum() instanceof CombinedKraft;
  }

  private static List<Problem> refusals(
      ClusterSpec spec, ApiVersion api, Optional<ClusterPlan> generic) {
    Refusals refusals = new Refusals();
    SpecChecks checks = new SpecChecks(spec, api, refusals);
    checks.run();
    generic.ifPresent(checks::loadBalancerPorts);
    spec.security()
        .map(security -> new UnsupportedSecurity(Names.of(spec), security, refusals))
        .ifPresent(
            security -> {
              security.run();
              generic.flatMap(SecurityPlan::of).ifPresent(security::authentication);
            });
    return refusals.problems().stream()
        .distinct()
        .sorted(Comparator.comparing(Problem::place))
        .toList();
  }

  private ClusterPlan build(boolean namesVersion, Optional<String> clusterId) {
    List<WorkloadPlan> workloads = generic.workloads().stream().map(this::workload).toList();
    List<NodePlan> nodes =
        workloads.stream().flatMap(workload -> workload.nodes().stream()).toList();
    NodeRole voters = generic.controllers().isEmpty() ? NodeRole.BROKER : NodeRole.CONTROLLER;
    QuorumPlan quorum =
        usesKraft(spec)
            ? new QuorumPlan.Kraft(
                only(ControllerPlan.class, nodes),
                generic.voters().stream()
                    .map(voter -> new VoterPlan(voter.id(), controllerAddress(voters, voter.id())))
                    .toList(),
                clusterId,
                List.of())
            : new QuorumPlan.Launched(only(ServerPlan.class, nodes), "");
    List<String> notes = new ArrayList<>(generic.notes());
    if (!namesVersion) {
      notes.add("the operator chooses the version of Kafka");
    }
    if (spec.networkPolicies().isPresent()) {
      notes.add(
          "the operator creates the NetworkPolicies, which admit every scraper of metrics; verify() doesn't test them");
    }
    listeners.stream()
        .filter(StrimziPlanner::lacksHostNames)
        .forEach(
            listener ->
                notes.add(
                    "clients of listener "
                        + listener.name()
                        + " can't verify host names, since Strimzi's certificates have no addresses of Kubernetes nodes; host(...) of the exposure sets one"));
    return new ClusterPlan(
        spec,
        TARGET,
        workloads,
        quorum,
        only(BrokerPlan.class, nodes),
        listeners,
        List.of(),
        generic.topics(),
        List.of(),
        generic.monitoring().map(monitoring -> monitoring(monitoring, workloads)),
        Optional.empty(),
        notes,
        generic.warnings());
  }

  /** Checks whether a listener has TLS, and advertises addresses that its certificates lack. */
  public static boolean lacksHostNames(ListenerPlan listener) {
    return listener.security().encrypts() && nodeAddressType(listener).isPresent();
  }

  /** Returns the preferred type of address, if each broker advertises its Kubernetes node. */
  public static Optional<NodeAddressType> nodeAddressType(ListenerPlan listener) {
    return listener
        .allotment()
        .flatMap(allotment -> allotment.needs().hostSource())
        .filter(HostSource.OfNodes.class::isInstance)
        .map(nodes -> ((HostSource.OfNodes) nodes).preferred());
  }

  private static <N extends NodePlan> List<N> only(Class<N> type, List<NodePlan> nodes) {
    return nodes.stream().filter(type::isInstance).map(type::cast).toList();
  }

  private ListenerPlan listener(ListenerPlan listener) {
    return new ListenerPlan(
        listener.name(),
        listener.kafkaName() + "-" + listener.port(),
        listener.port(),
        listener.audience(),
        listener.exposure(),
        listener
            .allotment()
            .map(
                allotment ->
                    new Allotment(
                        allotment.needs(),
                        generic.brokerIds().stream()
                            .map(
                                id ->
                                    share(
                                        listener,
                                        allotment.shares().get(generic.ordinalOfBroker(id)),
                                        id))
                            .toList(),
                        allotment
                            .bootstrap()
                            .map(bootstrap -> bootstrap(listener, bootstrap.address())))),
        listener.security());
  }

  private Allotment.Bootstrap bootstrap(ListenerPlan listener, Endpoint address) {
    return new Allotment.Bootstrap(
        names.bootstrapService(listener.name()),
        listener.exposure().orElseThrow() instanceof LoadBalancerPerBroker
            ? new Endpoint(address.host(), listener.port())
            : address);
  }

  private Allotment.Share share(ListenerPlan listener, Allotment.Share share, int broker) {
    if (listener.forwarded()) {
      return new Allotment.Share(Optional.empty(), share.port(), inside(listener, broker));
    }
    String service = names.service(listener.name(), listener.port(), broker);
    ExposureSpec exposure = listener.exposure().orElseThrow();
    OptionalInt port = share.port();
    Advertised advertised = share.advertised();
    if (exposure instanceof LoadBalancerPerBroker) {
      port = OptionalInt.of(listener.port());
      advertised =
          advertised instanceof Advertised.Known named
              ? new Advertised.Known(
                  new Endpoint(named.endpoint().host(), listener.port()), named.source())
              : new Advertised.OfLoadBalancer(service, listener.port());
    } else if (exposure instanceof ClusterIpPerBroker) {
      advertised =
          new Advertised.Known(
              new Endpoint(names.inCluster(service), listener.port()), AddressSource.SERVICE_NAME);
    } else if (nodeAddressType(listener).isPresent()) {
      advertised = new Advertised.OfMachine(port, Optional.of(service));
    } else if (advertised instanceof Advertised.PortOfService unassigned) {
      advertised = new Advertised.PortOfService(unassigned.host(), service, unassigned.source());
    }
    return new Allotment.Share(Optional.of(service), port, advertised);
  }

  private Advertised.Known inside(ListenerPlan listener, int broker) {
    return new Advertised.Known(
        new Endpoint(names.host(NodeRole.BROKER, broker), listener.port()),
        AddressSource.CLUSTER_DNS);
  }

  private WorkloadPlan workload(WorkloadPlan workload) {
    NodeRole role = workload.role();
    boolean isZooKeeper = role == NodeRole.ZOOKEEPER;
    Optional<String> image =
        workload.asked() instanceof VersionedSpec own ? own.image() : spec.kafka().image();
    return new WorkloadPlan(
        workload.roles(),
        names.podSet(role),
        names.cluster() + (isZooKeeper ? "-zookeeper-client" : "-kafka-bootstrap"),
        new ServiceAccount(
            names.cluster() + (isZooKeeper ? "-zookeeper" : "-kafka"), names.namespace()),
        workload.asked().layout().userId().orElse(IMAGE_USER),
        workload.asked(),
        workload.nodes().stream().map(node -> node(workload, node)).toList(),
        workload.fewest(),
        workload.ports().stream()
            .map(port -> port.name().equals(MonitoringPlan.PORT) ? metricsPort() : port)
            .toList(),
        image.orElse("the operator's"));
  }

  private static PortPlan metricsPort() {
    return new PortPlan(MonitoringPlan.PORT, Names.METRICS_PORT, "metrics");
  }

  private NodePlan node(WorkloadPlan workload, NodePlan node) {
    NodeRole role = workload.role();
    int id = node.id();
    String pod = names.pod(role, id);
    if (node instanceof ServerPlan server) {
      String host = names.host(role, id);
      return new ServerPlan(
          id,
          pod,
          new Endpoint(host, server.client().port()),
          new Endpoint(host, server.peer().port()),
          new Endpoint(host, server.election().port()),
          "/var/lib/zookeeper/data",
          new ConfigFile(
              node.config().name(),
              node.config().settings().stream()
                  .filter(setting -> setting.origin() == PlannedSetting.Origin.USER)
                  .toList()));
    }
    String folder =
        "/var/lib/kafka/data"
            + (workload.asked().storage() instanceof StorageSpec.Persistent ? "-0" : "")
            + "/kafka-log"
            + id;
    ConfigFile config =
        new ConfigFile(
            node.config().name(), node.config().settings().stream().filter(this::isKept).toList());
    if (role == NodeRole.CONTROLLER) {
      return new ControllerPlan(id, pod, controllerAddress(role, id), folder, config);
    }
    return new BrokerPlan(
        id,
        pod,
        listeners.stream().map(listener -> endpoints(listener, id)).toList(),
        folder,
        config);
  }

  /** Checks whether a setting applies under the operator, which decides on the topology itself. */
  private boolean isKept(PlannedSetting setting) {
    return setting.origin() == PlannedSetting.Origin.TOPOLOGY
        ? setting.key().equals("process.roles")
        : !IgnoredSettings.isOfBrokers(setting.key(), api);
  }

  private Endpoint controllerAddress(NodeRole role, int id) {
    return new Endpoint(names.host(role, id), 9090);
  }

  private ListenerEndpoints endpoints(ListenerPlan listener, int broker) {
    Advertised.Known inside = inside(listener, broker);
    return new ListenerEndpoints(
        listener.kafkaName(),
        new Endpoint("", listener.port()),
        inside.endpoint(),
        listener
            .allotment()
            .map(allotment -> allotment.shares().get(generic.ordinalOfBroker(broker)).advertised())
            .orElse(inside));
  }

  private MonitoringPlan monitoring(MonitoringPlan monitoring, List<WorkloadPlan> workloads) {
    Map<String, String> proofs = new HashMap<>();
    monitoring.targets().forEach(target -> proofs.put(target.job(), target.proof()));
    proofs.computeIfPresent(
        NodeRole.ZOOKEEPER.word(), (job, proof) -> MetricsRules.OF_EVERY_SERVER);
    List<MetricsTarget> targets = new ArrayList<>();
    for (WorkloadPlan workload : workloads) {
      String job = workload.role().word();
      Optional.ofNullable(proofs.get(job))
          .ifPresent(
              proof ->
                  workload
                      .nodes()
                      .forEach(
                          node ->
                              targets.add(
                                  new MetricsTarget(
                                      job,
                                      node.name(),
                                      new Endpoint(node.host(), Names.METRICS_PORT),
                                      proof))));
    }
    List<CompanionPlan> exporters = new ArrayList<>();
    monitoring
        .companion(CompanionPlan.Role.LAG_EXPORTER)
        .ifPresent(
            exporter -> {
              String name = names.lagExporter();
              String job = exporter.role().word();
              exporters.add(
                  new CompanionPlan(
                      exporter.role(),
                      name,
                      new ServiceAccount(name, names.namespace()),
                      exporter.version(),
                      spec.monitoring()
                          .flatMap(MonitoringSpec::consumerLag)
                          .flatMap(ConsumerLagSpec::image)
                          .orElse("the operator's"),
                      metricsPort()));
              targets.add(
                  new MetricsTarget(
                      job,
                      name,
                      new Endpoint(name, Names.METRICS_PORT),
                      Objects.requireNonNull(proofs.get(job))));
            });
    return new MonitoringPlan(targets, exporters, false);
  }
}
