package dev.slipway.embedded;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.trust.CertificateAuthority;
import dev.slipway.core.internal.warning.WarningLog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.internal.check.LimitChecks;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import dev.slipway.embedded.internal.port.ClusterPorts;
import dev.slipway.embedded.internal.port.PortReservations;
import dev.slipway.embedded.internal.process.ClassDataArchive;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import org.slf4j.Logger;

/** Launches one cluster. If that fails, its processes and temporary files are removed. */
final class ClusterLauncher {
  private static final Logger LOG = Loggers.of(ClusterLauncher.class);

  private final ClusterSpec spec;
  private final EmbeddedOptions options;
  private final StartupTimings phases = new StartupTimings();
  private final Deadline limit;
  private final Optional<Consumer<MetadataStores>> beforeBrokers;
  private boolean startsBrokers = true;
  private Optional<WarningLog> warnings = Optional.empty();
  private Optional<WarmServerUse> warm = Optional.empty();

  ClusterLauncher(ClusterSpec spec, EmbeddedOptions options) {
    this(spec, options, Optional.empty());
  }

  /** Creates a launcher that may change the znodes before the brokers start. */
  ClusterLauncher(
      ClusterSpec spec, EmbeddedOptions options, Optional<Consumer<MetadataStores>> beforeBrokers) {
    this.beforeBrokers = beforeBrokers;
    this.spec = spec;
    this.options = options;
    this.limit = options.limit().start();
  }

  /** Logs the warnings of the plan before any process starts. */
  ClusterLauncher logWarningsTo(WarningLog log) {
    warnings = Optional.of(log);
    return this;
  }

  /** Uses the warm server, if it can host the cluster or has to keep its address. */
  ClusterLauncher using(WarmServerUse server) {
    warm = Optional.of(server);
    return this;
  }

  /** Starts only the ZooKeeper servers and the controllers. */
  EmbeddedDeployment runWithoutBrokers() {
    startsBrokers = false;
    return run();
  }

  EmbeddedDeployment run() {
    LimitChecks.require(spec, "embedded");
    if (spec.security().isPresent() && !options.ignored().contains(Feature.SECURITY)) {
      // Fails before anything is started if an artifact is missing.
      CertificateAuthority.Factory.load();
      ClusterAdmin.Factory.load();
    }
    if (ScramPasswords.occurIn(spec)) {
      ClusterAdmin.Factory.load();
    }
    options.containers().ifPresent(containers -> containers.requirePossible(spec));
    EmbeddedPlanner planner =
        new EmbeddedPlanner(spec, options, options.catalog().versions(spec.kafka().version()));
    // This runs in parallel to the planning, since both take a while in a new JVM. In the common
    // pool it could wait for blocked tasks of the application.
    CompletableFuture<ServerRuntime> unpacking =
        CompletableFuture.supplyAsync(
            () -> ServerRuntime.unpack(spec, options), DaemonThreads.executor("unpack"));
    PortReservations ports = PortReservations.open();
    try {
      ClusterPorts wanted = new ClusterPorts(spec, ports);
      List<Integer> chosen = wanted.choose(warm.map(WarmServerUse::address).orElse(List.of()));
      // This comes before any folder is created, so that a specification that can't be planned
      // leaves no files.
      ClusterPlan draft =
          phases.measure(
              "plan", () -> planner.plan(options.data().orElse(Path.of("data")), chosen));
      WindowsChecks.requireSupported(draft);
      warnings.ifPresent(log -> log.log(draft));
      ServerRuntime servers = phases.measure("unpack", () -> awaitUnpacking(unpacking));
      warm.ifPresent(use -> phases.measure("find server", () -> use.join(draft, servers)));
      ClusterDirectory folder = reserve(wanted);
      try {
        servers.letNativeLibrariesLoad(folder);
        ClusterData data = ClusterData.of(spec, folder);

        ClusterPlan plan = planner.plan(folder.path(), chosen);
        data.claim();
        LOG.info("Starting {} in {}", plan, folder.path());
        warm.ifPresent(use -> use.open(folder, chosen));
        EmbeddedDeployment launched =
            deploy(
                new StartupSteps(
                    plan,
                    options,
                    servers,
                    folder,
                    data,
                    ports,
                    warm.flatMap(WarmServerUse::client),
                    phases,
                    limit));
        launched.allowUpdates(
            () -> planner.facts(folder.path(), chosen), options.limit(), () -> data);
        warm.ifPresent(use -> use.remember(launched, chosen));
        // The archive is created after the start, since it would slow the start down.
        servers
            .archive()
            .filter(it -> options.archive().makes())
            .ifPresent(ClassDataArchive::makeInBackground);
        return launched;
      } catch (RuntimeException e) {
        folder.close();
        throw e;
      }
    } catch (RuntimeException e) {
      ports.close();
      throw e;
    }
  }

  private static ServerRuntime awaitUnpacking(CompletableFuture<ServerRuntime> unpacking) {
    try {
      return unpacking.join();
    } catch (CompletionException e) {
      throw e.getCause() instanceof RuntimeException cause ? cause : e;
    }
  }

  /** Creates a folder. That of the warm server is in one that the server keeps from deletion. */
  private ClusterDirectory createTemporaryFolder() {
    return warm.flatMap(WarmServerUse::host).isPresent()
        ? ClusterDirectory.temporary(spec.name(), UserTempFolder.ofThisUser().warm())
        : ClusterDirectory.temporary(spec.name());
  }

  /** Reserves the ports that the specification names, and the folder. */
  private ClusterDirectory reserve(ClusterPorts wanted) {
    Path data = options.data().orElse(null);
    if (data == null || Files.notExists(data)) {
      wanted.reserveNamed();
      return data == null ? createTemporaryFolder() : ClusterDirectory.at(data);
    }
    // The folder comes first: taking it ends the processes of a killed owner, which may still use
    // the ports.
    ClusterDirectory folder = ClusterDirectory.at(data);
    try {
      wanted.reserveNamed();
      return folder;
    } catch (RuntimeException e) {
      folder.close();
      throw e;
    }
  }

  /** Runs the steps of a start, in order. */
  private EmbeddedDeployment deploy(StartupSteps steps) {
    try {
      steps.openProxies();
      steps.launchJvms(warm.flatMap(WarmServerUse::host));
      beforeBrokers.ifPresent(steps::changeZnodes);
      if (startsBrokers) {
        steps.startAllNodes();
        if (spec.migration().isPresent()) {
          steps.awaitMigrationPhase();
        }
        steps.configureCluster();
        steps.ensureUsers();
        steps.prepareForProducers();
        LOG.info("Started cluster '{}': {}", spec.name(), phases);
      } else {
        steps.startQuorums();
      }
      return steps.deployment();
    } catch (RuntimeException e) {
      steps.abort();
      throw e;
    }
  }
}
