package dev.slipway.embedded;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.process.ChildLaunch;
import dev.slipway.embedded.internal.process.ChildResponse;
import dev.slipway.embedded.internal.process.NodeFailureLog;
import dev.slipway.embedded.internal.process.NodeProcess;
import dev.slipway.embedded.internal.process.NodeProcessSupervisor;
import dev.slipway.embedded.internal.process.WarmServerClient;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The child JVMs of a cluster: one for all nodes, or one for each node. */
final class NodeProcesses {
  private final String cluster;
  private final boolean apart;
  private final Map<String, NodeRole> nodes = new LinkedHashMap<>();
  private final JvmMemory memory;
  private final ServerBundle bundle;
  private final List<String> jvmOptions;
  private final ClusterDirectory folder;
  private final NodeFailureLog failures;
  private final Set<NodeProcessSupervisor> all = new LinkedHashSet<>();
  private @Nullable NodeProcessSupervisor shared;

  /** Creates the set without starting a process. */
  NodeProcesses(
      ClusterPlan plan,
      EmbeddedOptions options,
      ServerRuntime servers,
      ClusterDirectory folder,
      NodeFailureLog failures) {
    this.cluster = plan.name();
    this.apart = options.processPerNode();
    this.memory = new JvmMemory(options, plan);
    this.bundle = servers.bundle().with(options.plugins());
    this.jvmOptions = servers.jvmOptions();
    this.folder = folder;
    this.failures = failures;
    plan.workloads()
        .forEach(
            workload -> workload.nodes().forEach(node -> nodes.put(node.name(), workload.role())));
  }

  /** Returns the processes that {@link #assign} has returned so far. */
  Set<NodeProcessSupervisor> all() {
    return Collections.unmodifiableSet(all);
  }

  /** Places the nodes in a JVM that can host other clusters too. */
  void startWarm(Map<String, String> staticSettings) {
    all.forEach(host -> host.startWarm(staticSettings, memory.isShared()));
  }

  /** Places the nodes in the warm server. */
  void startIn(WarmServerClient server) {
    server.watch(folder.path(), List.of(), JvmMemory::serverHeap, failures);
    all.forEach(host -> host.startIn(server));
  }

  /** Sends a request of the start to each JVM in turn, and waits for its response. */
  void requestEach(Function<NodeProcess, CompletableFuture<?>> request, Deadline deadline) {
    all.forEach(host ->
        ChildResponse.await("start of the cluster", request.apply(host.ensureRunning()), deadline));
  }

  NodeProcessSupervisor assign(String node) {
    if (apart) {
      return addHost(node, Map.of(node, role(node)));
    }
    NodeProcessSupervisor all = shared;
    if (all == null) {
      all = addHost(cluster, nodes);
      shared = all;
    }
    return all;
  }

  private NodeRole role(String node) {
    return Optional.ofNullable(nodes.get(node)).orElseThrow();
  }

  private NodeProcessSupervisor addHost(String name, Map<String, NodeRole> hosted) {
    NodeProcessSupervisor host =
        new NodeProcessSupervisor(
            List.copyOf(hosted.keySet()), () -> launch(name, List.copyOf(hosted.values())));
    all.add(host);
    return host;
  }

  ChildLaunch launchOfAllNodes() {
    return launch(cluster, List.copyOf(nodes.values()));
  }

  private ChildLaunch launch(String name, List<NodeRole> roles) {
    List<String> withMemory = new ArrayList<>(jvmOptions);
    withMemory.add(memory.initialHeapOption(roles));
    withMemory.add(memory.directOption(roles));
    withMemory.addAll(memory.collectorOptions());
    return new ChildLaunch(name, bundle, folder, memory.heap(roles), withMemory, failures);
  }
}
