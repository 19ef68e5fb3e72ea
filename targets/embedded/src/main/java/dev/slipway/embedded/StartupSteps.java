package dev.slipway.embedded;

import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.network.ClusterProxies;
import dev.slipway.embedded.internal.port.PortReservations;
import dev.slipway.embedded.internal.process.NodeDescriptor;
import dev.slipway.embedded.internal.process.NodeFailureLog;
import dev.slipway.embedded.internal.process.NodeProcess;
import dev.slipway.embedded.internal.process.NodeProcessSupervisor;
import dev.slipway.embedded.internal.process.WarmServerClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The steps that start a planned cluster. {@link ClusterLauncher} has their order. */
final class StartupSteps {
  private final ClusterPlan plan;
  private final EmbeddedOptions options;
  private final ClusterData data;
  private final StartupTimings phases;
  private final Deadline deadline;
  private final ClusterProxies proxies = new ClusterProxies();
  private final NodeFailureLog failures = new NodeFailureLog();
  private final NodeProcesses hosts;
  private final Map<String, EmbeddedNode> nodes;
  private final ClusterRuntime runtime;
  private final EmbeddedDeployment deployment;

  /** Creates the steps without starting a process. */
  StartupSteps(
      ClusterPlan plan,
      EmbeddedOptions options,
      ServerRuntime servers,
      ClusterDirectory folder,
      ClusterData data,
      PortReservations ports,
      Optional<WarmServerClient> server,
      StartupTimings phases,
      Deadline deadline) {
    this.plan = plan;
    this.options = options;
    this.data = data;
    this.phases = phases;
    this.deadline = deadline;
    this.hosts = new NodeProcesses(plan, options, servers, folder, failures);
    this.nodes = createNodes(data.files());
    this.runtime =
        new ClusterRuntime(
            folder,
            ports,
            hosts.all(),
            proxies,
            server,
            server.isPresent() && options.reuse().isPresent());
    this.deployment = new EmbeddedDeployment(plan, runtime, nodes, failures, phases);
  }

  void openProxies() {
    try {
      if (options.networkFaults()) {
        proxies.open(plan, runtime.ports()::any);
      }
      if (options.containers().isPresent()) {
        proxies.openForContainers(options.containers().get(), plan, runtime.ports()::any);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cluster '%s' can't open the ports for networkFaults() or reachableFromContainers(...): %s"
              .formatted(plan.name(), e.getMessage()),
          e);
    }
  }

  /**
   * Starts the child JVMs, and writes the configuration of the nodes while the JVMs boot.
   *
   * @param host the warm server, if it hosts the nodes instead
   */
  void launchJvms(Optional<WarmServerClient> host) {
    phases.measure(
        "launch",
        () -> {
          host.ifPresentOrElse(
              hosts::startIn,
              () -> WarmStart.staticSettings(plan, options).ifPresent(hosts::startWarm));
          nodes.values().forEach(node -> node.host().ensureRunning());
          data.files().access(plan.name(), files -> files.write(plan, proxies::settings));
          WindowsChecks.requireAdapted(
              plan, nodes.values().iterator().next().host().ensureRunning(), deadline);
        });
  }

  /** Starts the ZooKeeper servers, and changes their znodes. */
  void changeZnodes(Consumer<MetadataStores> change) {
    starter(role -> role == NodeRole.ZOOKEEPER).run();
    change.accept(deployment.metadata(deadline.left()));
  }

  /** Starts the ZooKeeper servers and the controllers. */
  void startQuorums() {
    starter(role -> role != NodeRole.BROKER).run();
  }

  void startAllNodes() {
    phases.measure("start nodes", starter(role -> true)::run);
  }

  /** Waits for the phase of a migration. Brokers refuse changes while the metadata is copied. */
  void awaitMigrationPhase() {

    phases.measure(
        "migrate",
        () -> deployment.metadata(deadline.left(), options.discardsDifferences()).awaitPhase());
  }

  /** Waits for the brokers, and creates or changes the topics. */
  void configureCluster() {
    data.recordNodesStarted();
    phases.measure("await brokers", () -> data.configureCluster(starter(role -> true), plan));
    data.recordClusterConfigured();
  }

  void ensureUsers() {
    new ScramPasswords(plan, deadline).ensure(data.files().previousSpec());
    EmbeddedSecurity.of(plan)
        .ifPresent(security ->
            phases.measure("set users", () -> data.ensureUsers(security, deadline.left())));
  }

  void prepareForProducers() {
    data.prepareForProducers(hosts, deadline);
  }

  EmbeddedDeployment deployment() {
    return deployment;
  }

  /** Ends the processes of a failed start, and removes its files. */
  void abort() {
    hosts.all().forEach(NodeProcessSupervisor::close);
    data.deleteFailedStart();
    runtime.forgetAddress();
    deployment.abandon();
  }

  private NodeStarter starter(Predicate<NodeRole> roles) {
    Map<String, EmbeddedNode> selected = new LinkedHashMap<>(nodes);
    selected.values().removeIf(node -> !roles.test(node.role()));
    return new NodeStarter(plan, selected, failures, deadline);
  }

  private Map<String, EmbeddedNode> createNodes(DataFolder files) {
    Map<String, EmbeddedNode> created = new LinkedHashMap<>();
    for (WorkloadPlan workload : plan.workloads()) {
      for (NodePlan node : workload.nodes()) {
        created.put(
            node.name(),
            new EmbeddedNode(
                new NodeDescriptor(
                    node.name(),
                    workload.role(),
                    node.id(),
                    kind(plan, workload),
                    files.config(node.name(), node.config()),
                    files.log(node.name())),
                hosts.assign(node.name()),
                EmbeddedNode.State.STOPPED,
                options.limit()));
      }
    }
    return created;
  }

  private static NodeProcess.Kind kind(ClusterPlan plan, WorkloadPlan workload) {
    if (workload.role() == NodeRole.ZOOKEEPER) {
      return NodeProcess.Kind.ZOOKEEPER;
    }
    return plan.usesKraft(workload.role()) ? NodeProcess.Kind.KRAFT : NodeProcess.Kind.KAFKA;
  }
}
