package dev.slipway.strimzi.internal.rendering;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.version.Version;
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
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.planning.internal.check.MisreadValues;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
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
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plans a cluster as the operator runs it. The checks, defaults and listeners are those of other
 * targets; names, addresses and folders are Strimzi's.
 */
public final class StrimziPlanner {
  public static final String TARGET = "strimzi";

  private static final int IMAGE_USER = 1001;

  private static final String PROVIDERS = "config.providers";

  /** The configuration providers that the operator adds to those of the user. */
  private static final String OPERATOR_PROVIDERS =
      "strimzienv,strimzifile,strimzidir,strimzisecrets";

  /** The image of a workload for which the operator chooses one. */
  private static final String NO_IMAGE = "";

  /** No plan depends on the Kubernetes cluster, which only the operator inspects. */
  private static final KubernetesFacts FACTS = KubernetesFacts.builder().target(TARGET).build();

  /** The problems of missing facts, which the operator supplies when it starts a node. */
  private static final Set<ProblemCode> LEFT_TO_OPERATOR =
      Set.of(ProblemCode.CLUSTER_ID_INVALID, ProblemCode.NODE_ADDRESS_UNKNOWN);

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
   * Returns the plan of a specification that isn't deployed yet.
   *
   * @param stored the stored specification, whose misread values aren't refused
   * @throws InvalidPlanException with all problems, if Strimzi can't run the specification
   */
  public static ClusterPlan planNew(
      ClusterSpec spec, ApiVersion api, Optional<ClusterSpec> stored) {
    return plan(spec, api, Optional.empty(), Optional.empty(), stored);
  }

  /**
   * Returns the plan of a specification that is stored, or that {@link #planNew} has accepted.
   *
   * @param running the version of Kafka that the operator has reported
   * @throws InvalidPlanException with all problems, if Strimzi can't run the specification
   */
  public static ClusterPlan plan(
      ClusterSpec specified, ApiVersion api, Optional<String> running, Optional<String> clusterId) {
    return plan(specified, api, running, clusterId, Optional.of(specified));
  }

  private static ClusterPlan plan(
      ClusterSpec specified,
      ApiVersion api,
      Optional<String> running,
      Optional<String> clusterId,
      Optional<ClusterSpec> stored) {
    ClusterSpec spec = withVersion(specified, api, running);
    List<Problem> all = Planner.problems(withOperatorProviders(spec), FACTS);
    List<Problem> errors =
        new ArrayList<>(
            stored.map(former -> MisreadValues.tolerateStored(all, former)).orElse(all));
    errors.removeIf(problem -> isWarning(problem) || LEFT_TO_OPERATOR.contains(problem.code()));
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

  /** Returns a copy with the configuration providers that the operator's files declare. */
  private static ClusterSpec withOperatorProviders(ClusterSpec spec) {
    String own = spec.kafka().settings().getOrDefault(PROVIDERS, "");
    String all = own.isBlank() ? OPERATOR_PROVIDERS : own + "," + OPERATOR_PROVIDERS;
    return spec.toBuilder().kafka(kafka -> kafka.setting(PROVIDERS, all)).build();
  }

  private static boolean isWarning(Problem problem) {
    return problem.severity() != Severity.ERROR;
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
    String version = running.orElse(api.kafkaVersion());
    if (!usesKraft(spec) && Version.isSinceFour(version)) {
      version = KafkaSpec.DEFAULT_VERSION;
    }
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
    generic.ifPresent(checks::checkLoadBalancerPorts);
    if (spec.security().isPresent()) {
      UnsupportedSecurity security =
          new UnsupportedSecurity(Names.of(spec), spec.security().get(), refusals);
      security.run();
      generic.flatMap(SecurityPlan::of).ifPresent(security::checkAuthentication);
    }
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
    for (ListenerPlan listener : listeners) {
      if (lacksHostNames(listener)) {
        notes.add(
            "clients of listener "
                + listener.name()
                + " can't verify host names, since Strimzi's certificates have no addresses of Kubernetes nodes; set a host name with host(...) of the exposure");
      }
    }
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
        MisreadValues.tolerateStored(generic.warnings(), spec).stream()
            .filter(StrimziPlanner::isWarning)
            // The operator reads that ConfigMap.
            .filter(warning -> !warning.place().equals("monitoring.rulesConfigMap"))
            .toList());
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
        listener.allotment().map(allotment -> allotment(listener, allotment)),
        listener.security());
  }

  private Allotment allotment(ListenerPlan listener, Allotment allotment) {
    List<Allotment.Share> shares = new ArrayList<>();
    for (int id : generic.brokerIds()) {
      shares.add(share(listener, allotment.shares().get(generic.ordinalOfBroker(id)), id));
    }
    return new Allotment(
        allotment.needs(),
        shares,
        allotment.bootstrap().map(bootstrap -> bootstrap(listener, bootstrap.address())));
  }

  private Allotment.Bootstrap bootstrap(ListenerPlan listener, Endpoint address) {
    return new Allotment.Bootstrap(
        names.bootstrapService(listener.name()),
        listener.exposure().orElseThrow() instanceof LoadBalancerPerBroker
            ? new Endpoint(address.host(), listener.port())
            // The operator has yet to choose the Kubernetes nodes.
            : nodeAddressType(listener).isPresent() ? new Endpoint("", address.port()) : address);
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
        workload.spec() instanceof VersionedSpec own ? own.image() : spec.kafka().image();
    return new WorkloadPlan(
        workload.roles(),
        names.podSet(role),
        names.cluster() + (isZooKeeper ? "-zookeeper-client" : "-kafka-bootstrap"),
        new ServiceAccount(
            names.cluster() + (isZooKeeper ? "-zookeeper" : "-kafka"), names.namespace()),
        workload.spec().layout().userId().orElse(IMAGE_USER),
        workload.spec(),
        workload.nodes().stream().map(node -> node(workload, node)).toList(),
        workload.minAvailable(),
        workload.ports().stream()
            .map(port -> port.name().equals(MonitoringPlan.PORT) ? metricsPort() : port)
            .toList(),
        image.orElse(NO_IMAGE));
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
            + (workload.spec().storage() instanceof StorageSpec.Persistent ? "-0" : "")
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
    if (spec.monitoring().flatMap(MonitoringSpec::rulesConfigMap).isPresent()) {
      // The rules are unknown, but every exporter has the metrics of its JVM.
      Stream.of(NodeRole.BROKER, NodeRole.CONTROLLER)
          .forEach(
              role -> proofs.computeIfPresent(role.word(), (job, proof) -> "jvm_threads_current"));
    }
    List<MetricsTarget> targets = new ArrayList<>();
    for (WorkloadPlan workload : workloads) {
      String job = workload.role().word();
      String proof = proofs.get(job);
      if (proof != null) {
        workload.nodes().forEach(node -> targets.add(target(job, node.name(), node.host(), proof)));
      }
    }
    Optional<ConsumerLagSpec> lag = spec.monitoring().flatMap(MonitoringSpec::consumerLag);
    if (lag.isEmpty()) {
      return new MonitoringPlan(targets, List.of(), false, Optional.empty());
    }
    String name = names.lagExporter();
    CompanionPlan exporter =
        new CompanionPlan(
            CompanionPlan.Role.LAG_EXPORTER,
            name,
            new ServiceAccount(name, names.namespace()),
            lag.get().version(),
            lag.get().image().orElse(NO_IMAGE),
            metricsPort());
    String job = exporter.role().word();
    targets.add(target(job, name, name, Objects.requireNonNull(proofs.get(job))));
    return new MonitoringPlan(targets, List.of(exporter), false, Optional.empty());
  }

  private static MetricsTarget target(String job, String name, String host, String proof) {
    return new MetricsTarget(job, name, new Endpoint(host, Names.METRICS_PORT), proof);
  }
}
