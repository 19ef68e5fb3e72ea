package dev.slipway.embedded;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.process.WarmServerClient;
import dev.slipway.embedded.internal.warm.ClusterSummary;
import dev.slipway.embedded.internal.warm.SpecHash;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.Logger;

/**
 * The use of the warm server by one cluster. Whenever the server can't be used, the cluster goes on
 * without it.
 */
final class WarmServerUse {
  private static final Logger LOG = Loggers.of(WarmServerUse.class);

  /** The first of the ports with which a plan shows its other numbers. */
  private static final int OTHER_PORTS = 20_001;

  private final EmbeddedPlanner planner;
  private final EmbeddedOptions options;
  private final SpecHash hash = new SpecHash();
  private Optional<WarmServerFinder> finder = Optional.empty();
  private Optional<WarmServerClient> client = Optional.empty();
  private boolean isHosted;
  private boolean hasRefusedFolder;

  /** Enters the server if it runs. */
  WarmServerUse(EmbeddedPlanner planner) {
    this.planner = planner;
    this.options = planner.options();
    hash.with(planner.spec())
        .with(options.ignored())
        .with(options.directMemory())
        .with(options.startsWarm())
        .with(options.networkFaults())
        .with(options.containers().isPresent())
        .with(options.reuse().isPresent());
    try {
      finder = Optional.of(new WarmServerFinder(planner, hash.digest()));
      client = finder.get().connect();
    } catch (UncheckedIOException | UnsupportedOperationException e) {
      giveUp(e);
    }
  }

  /** Returns the connection, if the server hosts the cluster or keeps its address. */
  Optional<WarmServerClient> client() {
    return client;
  }

  /** Returns the connection, if the server hosts the cluster. */
  Optional<WarmServerClient> host() {
    return isHosted ? client : Optional.empty();
  }

  /** Returns the ports of the reused cluster's last run; empty if it needs new ones. */
  List<Integer> address() {
    return client.map(WarmServerClient::address).orElse(List.of());
  }

  /** Asks the server to host a cluster that this JVM starts, and launches it if need be. */
  void join(ClusterPlan plan, ServerRuntime servers) {
    boolean fits = WarmStart.fitsServer(plan, options);
    try {
      if (client.isEmpty() && finder.isPresent() && (fits || options.reuse().isPresent())) {
        client = Optional.of(finder.get().connectOrLaunch(servers));
      }
      isHosted =
          fits
              && client.isPresent()
              && client.get().admit(new JvmMemory(options, plan).sharedHeapNeeded());
      if (!isHosted && options.reuse().isEmpty()) {
        close();
      }
    } catch (IOException | UncheckedIOException | NotReadyException e) {
      giveUp(e);
    }
  }

  /** Gives the server the folder and the address of the cluster, before its first node starts. */
  void open(ClusterDirectory folder, List<Integer> ports) {
    try {
      if (options.reuse().isPresent()) {
        client.ifPresent(server -> server.hold(folder.path(), ports));
      }
      host().ifPresent(server -> server.open(folder));
    } catch (NotReadyException e) {
      // The server may still delete the folder, so the cluster needs another one.
      hasRefusedFolder = true;
      throw e;
    }
  }

  /** Checks whether a failed start may succeed without the server. */
  boolean hasFailed() {
    return hasRefusedFolder || host().filter(WarmServerClient::isLost).isPresent();
  }

  /** Lets the server start equal clusters by itself, if their start needs nothing of a run. */
  void remember(EmbeddedDeployment cluster, List<Integer> ports) {
    if (host().isPresent()
        && !options.networkFaults()
        && options.containers().isEmpty()
        && !hash.hasForeignCode()
        && occurOnlyAsPorts(ports, cluster.folder())) {
      ClusterSummary summary =
          new ClusterSummary(
              cluster.nodes().stream().map(EmbeddedNode::hosted).toList(),
              cluster.client(),
              !cluster.plan().warnings().isEmpty());
      host().get().remember(ports, summary.fields());
    }
  }

  /** Checks that the server can replace the ports as text. A timeout can have the same number. */
  private boolean occurOnlyAsPorts(List<Integer> ports, Path folder) {
    ClusterPlan other =
        planner.plan(
            folder, IntStream.range(OTHER_PORTS, OTHER_PORTS + ports.size()).boxed().toList());
    String text =
        other.nodes().stream()
            .flatMap(node -> node.config().settings().stream())
            .map(PlannedSetting::value)
            .collect(Collectors.joining(" ", hash + " ", ""));
    return Collections.disjoint(
        Set.copyOf(List.of(text.split("\\D+", -1))), ports.stream().map(String::valueOf).toList());
  }

  /** Goes on without the server. */
  void giveUp(Exception cause) {
    if (options.reuse().isPresent()) {
      LOG.warn(
          "Cluster '{}' can't be reused, since the warm server is not available: {}",
          planner.spec().name(),
          cause.getMessage());
    } else {
      LOG.debug("Cluster '{}' starts without the warm server", planner.spec().name(), cause);
    }
    close();
  }

  void close() {
    client.ifPresent(WarmServerClient::close);
    client = Optional.empty();
    finder.ifPresent(WarmServerFinder::close);
    finder = Optional.empty();
  }
}
