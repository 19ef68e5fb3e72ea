package dev.slipway.embedded;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.version.Version;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.bundle.ServerCatalog;
import dev.slipway.embedded.internal.network.ContainerAccess;
import dev.slipway.embedded.internal.process.ClassDataArchiveMode;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The options of an embedded target, all set by the user.
 *
 * @param reuse how long the address of a cluster is kept for the next deployment; empty if it is
 *     not
 */
record EmbeddedOptions(
    boolean processPerNode,
    Optional<Path> data,
    Optional<Path> cache,
    Set<Feature> ignored,
    WaitLimit limit,
    ClassDataArchiveMode archive,
    Optional<DataSize> directMemory,
    Optional<Duration> reuse,
    boolean holdsBeforeFinalizing,
    boolean discardsDifferences,
    boolean networkFaults,
    List<Path> plugins,
    boolean startsWarm,
    boolean sharesJvm,
    boolean adaptsToWindows,
    boolean respondsEarly,
    List<Path> servers,
    Optional<String> kafkaVersion,
    Optional<ContainerAccess> containers) {
  private static final WaitLimit READY_LIMIT = WaitLimit.adaptive(Duration.ofMinutes(2));

  EmbeddedOptions {
    ignored = Set.copyOf(ignored);
    plugins = List.copyOf(plugins);
    servers = List.copyOf(servers);
    if (reuse.isPresent() && containers.isPresent()) {
      throw conflictWithReuse("reachableFromContainers(...)");
    }
    if (reuse.isPresent() && (networkFaults || !plugins.isEmpty())) {
      throw conflictWithReuse(networkFaults ? "networkFaults()" : "plugins(...)");
    }
    if (reuse.isPresent() && (processPerNode || data.isPresent())) {
      throw conflictWithReuse(
          data.map(folder -> "dataIn(" + folder + ")").orElse("oneProcessPerNode()"));
    }
  }

  private static IllegalArgumentException conflictWithReuse(String option) {
    return new IllegalArgumentException(
        "reused() can't be combined with "
            + option
            + ", since the warm server has the cluster.\n  fix: remove reused()");
  }

  /** Returns the defaults. */
  static EmbeddedOptions unspecified(ClassDataArchiveMode archive) {
    return new EmbeddedOptions(
        false,
        Optional.empty(),
        ServerBundle.defaultCache(),
        Set.of(),
        READY_LIMIT,
        archive,
        Optional.empty(),
        Optional.empty(),
        false,
        false,
        false,
        List.of(),
        true,
        false,
        true,
        false,
        List.of(),
        Optional.empty(),
        Optional.empty());
  }

  /** Returns the servers of the class path and of the folders. */
  ServerCatalog catalog() {
    return ServerCatalog.of(servers);
  }

  /**
   * Returns a specification with this target's version of Kafka, unless it names one of its own.
   */
  ClusterSpec withKafkaVersion(ClusterSpec spec) {
    if (kafkaVersion.isEmpty()
        || spec.kafka().pinVersion()
        || !spec.kafka().version().equals(KafkaSpec.DEFAULT_VERSION)) {
      return spec;
    }
    ClusterSpec.Builder changed =
        spec.toBuilder().kafka(spec.kafka().toBuilder().version(kafkaVersion.get()).build());
    if (Version.isSinceFour(kafkaVersion.get()) && spec.quorum() instanceof ZooKeeperSpec) {
      changed.quorum(new CombinedKraft());
    }
    return changed.build();
  }

  /** Returns a copy with the changes that are made to a draft. */
  EmbeddedOptions with(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return new EmbeddedOptions(
        draft.processPerNode,
        draft.data,
        draft.cache,
        draft.ignored,
        draft.limit,
        draft.archive,
        draft.directMemory,
        draft.reuse,
        draft.holdsBeforeFinalizing,
        draft.discardsDifferences,
        draft.networkFaults,
        draft.plugins,
        draft.startsWarm,
        draft.sharesJvm,
        draft.adaptsToWindows,
        draft.respondsEarly,
        draft.servers,
        draft.kafkaVersion,
        draft.containers);
  }

  /** A mutable copy of the options. */
  static final class Draft {
    boolean processPerNode;
    Optional<Path> data;
    Optional<Path> cache;
    Set<Feature> ignored;
    WaitLimit limit;
    ClassDataArchiveMode archive;
    Optional<DataSize> directMemory;
    Optional<Duration> reuse;
    boolean holdsBeforeFinalizing;
    boolean discardsDifferences;
    boolean networkFaults;
    List<Path> plugins;
    boolean startsWarm;
    boolean sharesJvm;
    boolean adaptsToWindows;
    boolean respondsEarly;
    List<Path> servers;
    Optional<String> kafkaVersion;
    Optional<ContainerAccess> containers;

    private Draft(EmbeddedOptions options) {
      this.processPerNode = options.processPerNode;
      this.data = options.data;
      this.cache = options.cache;
      this.ignored = options.ignored;
      this.limit = options.limit;
      this.archive = options.archive;
      this.directMemory = options.directMemory;
      this.reuse = options.reuse;
      this.holdsBeforeFinalizing = options.holdsBeforeFinalizing;
      this.discardsDifferences = options.discardsDifferences;
      this.networkFaults = options.networkFaults;
      this.plugins = options.plugins;
      this.startsWarm = options.startsWarm;
      this.sharesJvm = options.sharesJvm;
      this.adaptsToWindows = options.adaptsToWindows;
      this.respondsEarly = options.respondsEarly;
      this.servers = options.servers;
      this.kafkaVersion = options.kafkaVersion;
      this.containers = options.containers;
    }
  }
}
