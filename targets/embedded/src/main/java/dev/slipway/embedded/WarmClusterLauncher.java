package dev.slipway.embedded;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.warning.WarningLog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.network.ClusterProxies;
import dev.slipway.embedded.internal.port.PortReservations;
import dev.slipway.embedded.internal.process.ChildLaunch;
import dev.slipway.embedded.internal.process.NodeDescriptor;
import dev.slipway.embedded.internal.process.NodeFailureLog;
import dev.slipway.embedded.internal.process.NodeProcessSupervisor;
import dev.slipway.embedded.internal.process.WarmServerClient;
import dev.slipway.embedded.internal.warm.ClusterSummary;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;

/**
 * Takes a new cluster from the warm server, or else launches one. A taken cluster is planned only
 * when its plan is needed, since that takes a while in a new JVM.
 */
final class WarmClusterLauncher {
  private static final Logger LOG = Loggers.of(WarmClusterLauncher.class);

  private final ClusterSpec spec;
  private final EmbeddedOptions options;
  private final WarningLog warnings;
  private final EmbeddedPlanner planner;
  private final NodeFailureLog failures = new NodeFailureLog();
  private final StartupTimings phases = new StartupTimings();

  WarmClusterLauncher(ClusterSpec spec, EmbeddedOptions options, WarningLog warnings) {
    this.spec = spec;
    this.options = options;
    this.warnings = warnings;
    this.planner =
        new EmbeddedPlanner(spec, options, options.catalog().versions(spec.kafka().version()));
  }

  EmbeddedDeployment run() {
    WarmServerUse server = new WarmServerUse(planner);
    try {
      Optional<EmbeddedDeployment> taken = phases.measure("take cluster", () -> take(server));
      return taken.isPresent()
          ? taken.get()
          : new ClusterLauncher(spec, options).logWarningsTo(warnings).using(server).run();
    } catch (RuntimeException e) {
      if (!server.hasFailed()) {
        server.close();
        throw e;
      }
      server.giveUp(e);
      return new ClusterLauncher(spec, options).run();
    }
  }

  private Optional<EmbeddedDeployment> take(WarmServerUse server) {
    try {
      if (server.client().isPresent()) {
        Optional<WarmServerClient.Taken> taken =
            server.client().get().take(options.limit().start());
        if (taken.isPresent()) {
          return Optional.of(deployment(server.client().get(), taken.get()));
        }
      }
    } catch (IOException | NotReadyException e) {
      server.giveUp(e);
    }
    return Optional.empty();
  }

  private EmbeddedDeployment deployment(WarmServerClient server, WarmServerClient.Taken taken)
      throws IOException {
    ClusterDirectory folder = ClusterDirectory.adopt(taken.folder());
    ClusterSummary summary = ClusterSummary.of(taken.summary());
    Supplier<ClusterPlan> planning = () -> planner.plan(folder.path(), taken.ports());
    List<String> names = new ArrayList<>();
    for (NodeDescriptor node : summary.nodes()) {
      names.add(node.name());
    }
    NodeProcessSupervisor host =
        new NodeProcessSupervisor(names, () -> ownJvm(planning.get(), folder));
    server.watch(folder.path(), summary.nodes(), JvmMemory::serverHeap, failures);
    host.startIn(server);
    Map<String, EmbeddedNode> nodes = new LinkedHashMap<>();
    for (NodeDescriptor node : summary.nodes()) {
      nodes.put(
          node.name(), new EmbeddedNode(node, host, EmbeddedNode.State.RUNNING, options.limit()));
    }
    EmbeddedDeployment deployment =
        new EmbeddedDeployment(
            spec.name(),
            summary.client(),
            planning,
            new ClusterRuntime(
                folder,
                PortReservations.open(),
                Set.of(host),
                new ClusterProxies(),
                Optional.of(server),
                options.reuse().isPresent()),
            nodes,
            failures,
            phases);
    deployment.allowUpdates(
        () -> planner.facts(folder.path(), taken.ports()),
        options.limit(),
        () -> ClusterData.of(spec, folder));
    if (summary.hasWarnings()) {
      warnings.log(deployment.plan());
    }
    LOG.info("Took a new cluster '{}' from the warm server, in {}", spec.name(), folder.path());
    return deployment;
  }

  /** Returns the launch of a JVM for the nodes, after a kill or the end of the server. */
  private ChildLaunch ownJvm(ClusterPlan plan, ClusterDirectory folder) {
    ServerRuntime servers = ServerRuntime.unpack(spec, options);
    servers.letNativeLibrariesLoad(folder);
    return new NodeProcesses(plan, options, servers, folder, failures).launchOfAllNodes();
  }
}
