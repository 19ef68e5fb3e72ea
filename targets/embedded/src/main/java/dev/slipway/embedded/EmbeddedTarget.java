package dev.slipway.embedded;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.configuration.ConfigurationProperty;
import dev.slipway.core.internal.configuration.RunSettings;
import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.version.LibraryVersions;
import dev.slipway.core.internal.warning.WarningLog;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Target;
import dev.slipway.embedded.internal.network.ContainerAccess;
import dev.slipway.embedded.internal.process.ClassDataArchive;
import dev.slipway.embedded.internal.process.ClassDataArchiveMode;
import java.net.InetAddress;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Launches clusters on the loopback interface of this machine: real ZooKeeper servers and Kafka
 * brokers in child JVMs. It needs no container, no root permission, and none of the server jars on
 * the caller's class path.
 *
 * <pre>{@code
 * try (EmbeddedDeployment kafka = EmbeddedTarget.create().deploy(spec)) {
 *   use(kafka.bootstrapServers());
 * }
 * }</pre>
 *
 * <p>A target is an immutable value that can be shared; each option returns another target.
 * Processes and temporary files are removed when a deployment is closed, when this JVM ends, and
 * when it is killed. The exception is the warm server of {@link #reused()}.
 *
 * <p>All nodes can be reached from this machine only. Options for Kubernetes, such as images,
 * volumes or meshes, are refused, unless they are {@linkplain #ignoring ignored}. {@code
 * docs/embedded.md} describes the files and the memory, and {@code docs/embedded-windows.md} the
 * limits on Windows.
 */
public final class EmbeddedTarget implements Target<EmbeddedDeployment> {
  /** The time that a reused cluster waits for the next run if no other is set. */
  public static final Duration DEFAULT_IDLE_TIMEOUT = Duration.ofMinutes(10);

  private static final DataSize MIN_DIRECT_MEMORY = DataSize.mebibytes(1);

  private final EmbeddedOptions options;

  private EmbeddedTarget(EmbeddedOptions options) {
    this.options = options;
  }

  /**
   * Returns a target with default options: one child JVM hosts all nodes of a cluster, and the data
   * is in a temporary folder.
   *
   * @throws IllegalArgumentException if the setting {@code slipway.archive} has none of the values
   *     that {@link #withoutArchive()} lists
   */
  public static EmbeddedTarget create() {
    return create(RunSettings.ofProcess());
  }

  static EmbeddedTarget create(RunSettings configuration) {
    EmbeddedTarget target =
        new EmbeddedTarget(EmbeddedOptions.unspecified(ClassDataArchiveMode.of(configuration)));
    String servers = configuration.value(ConfigurationProperty.SERVERS);
    String version = configuration.value(ConfigurationProperty.KAFKA_VERSION);
    if (!servers.isEmpty()) {
      target = target.serversIn(Path.of(servers));
    }
    if (!version.isEmpty()) {
      target = target.defaultKafkaVersion(version);
    }
    if (!configuration.value(ConfigurationProperty.WINDOWS_ADAPTATION)) {
      target = target.with(draft -> draft.adaptsToWindows = false);
    }
    return configuration.value(ConfigurationProperty.WARM_START)
        ? target
        : target.withoutWarmStart();
  }

  /**
   * Adds the servers of Apache Kafka 3.3 or later in a folder, which the version of a specification
   * can then select. If unspecified, there are those of the server artifacts on the class path, and
   * those in the folder of the setting {@code slipway.servers}. ZooKeeper always comes from the
   * server artifact.
   *
   * @param folder a distribution, a folder with {@code kafka_2.13} and its dependencies, or a
   *     folder of several of these. It is read at each deployment, which refuses one without
   *     servers
   */
  @CheckReturnValue
  public EmbeddedTarget serversIn(Path folder) {
    return with(draft ->
        draft.servers =
            Stream.concat(
                    options.servers().stream(), Stream.of(folder.toAbsolutePath().normalize()))
                .distinct()
                .toList());
  }

  /**
   * Sets the version of Kafka for specifications that have the default version and don't
   * {@linkplain KafkaSpec#pinVersion() pin} it. From Kafka 4 on, their brokers are also the
   * controllers in place of ZooKeeper. If unspecified, the setting {@code slipway.kafka-version}
   * applies.
   *
   * @throws IllegalArgumentException if it is no version such as {@code 3.7.2}
   */
  @CheckReturnValue
  public EmbeddedTarget defaultKafkaVersion(String version) {
    if (!version.matches("\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}")) {
      throw new IllegalArgumentException(
          "defaultKafkaVersion or slipway.kafka-version: '"
              + PrintableText.of(version)
              + "' (expected: three numbers, such as 3.7.2)");
    }
    return with(draft -> draft.kafkaVersion = Optional.of(version));
  }

  /**
   * Adds a plaintext listener for clients in containers, whose addresses {@link
   * EmbeddedDeployment#containerBootstrapServers()} returns. Its ports are open only at {@code
   * 127.0.0.1}, where Docker Desktop and {@code Testcontainers.exposeHostPorts} connect. Secured
   * and reused clusters can't have this listener.
   *
   * <p>Network faults don't affect this listener.
   *
   * <p>A cluster with {@code sasl(...)} can't have this listener either.
   *
   * @param host the name of this machine in containers, such as {@code
   *     host.testcontainers.internal}
   */
  @CheckReturnValue
  public EmbeddedTarget reachableFromContainers(String host) {
    return with(
        draft -> draft.containers = Optional.of(new ContainerAccess(host, Optional.empty())));
  }

  /**
   * Adds a listener like {@link #reachableFromContainers(String)}, and opens its ports at a further
   * address of this machine. Everybody who reaches that address can use the cluster.
   *
   * @param address the address of one interface, such as that of Docker's bridge
   */
  @CheckReturnValue
  public EmbeddedTarget reachableFromContainers(String host, InetAddress address) {
    return with(draft ->
        draft.containers =
            Optional.of(
                new ContainerAccess(
                    host, Optional.of(Objects.requireNonNull(address, "address")))));
  }

  /**
   * Starts a child JVM for each node, so that a node can be killed and paused as a process. If
   * unspecified, one JVM hosts all nodes, which starts faster and takes less memory.
   */
  @CheckReturnValue
  public EmbeddedTarget oneProcessPerNode() {
    return with(draft -> draft.processPerNode = true);
  }

  /**
   * Puts a proxy between the clients and each broker, so that a test can {@linkplain
   * EmbeddedDeployment#network(int) cut or delay} their connections. If unspecified, clients
   * connect directly.
   */
  @CheckReturnValue
  public EmbeddedTarget networkFaults() {
    return with(draft -> draft.networkFaults = true);
  }

  /**
   * Adds jars or folders of classes to the class path of the servers, after their own jars.
   * Settings can then name plug-ins, such as an authorizer. If unspecified, there are none.
   *
   * <p>When a broker stops, Slipway removes the gauges from Kafka's Yammer metrics in its JVM,
   * since they would keep the broker in memory. A plug-in that reads the gauges of several brokers
   * needs {@link #oneProcessPerNode()}.
   *
   * @throws IllegalArgumentException if one doesn't exist
   */
  @CheckReturnValue
  public EmbeddedTarget plugins(Path... jars) {
    List<Path> all = new ArrayList<>(options.plugins());
    for (Path jar : jars) {
      if (!Files.exists(jar)) {
        throw new IllegalArgumentException(
            "plugins: "
                + jar.toAbsolutePath()
                + " (expected: an existing jar, or a folder of classes)");
      }
      all.add(jar.toAbsolutePath().normalize());
    }
    return with(draft -> draft.plugins = all.stream().distinct().toList());
  }

  /**
   * Adds the jar or folder that contains a class, like {@link #plugins(Path...)}. Its dependencies
   * need calls of their own.
   *
   * @throws IllegalArgumentException if the class wasn't loaded from a jar or folder of this
   *     machine
   */
  @CheckReturnValue
  public EmbeddedTarget pluginsOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    URL location = source == null ? null : source.getLocation();
    String refusal =
        "pluginsOf: "
            + type.getName()
            + " from "
            + location
            + " (expected: a class from a jar or folder)\n  fix: name the file with plugins(...)";
    if (location == null || !location.getProtocol().equals("file")) {
      throw new IllegalArgumentException(refusal);
    }
    try {
      return plugins(Path.of(location.toURI()));
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(refusal, e);
    }
  }

  /**
   * Keeps configuration, logs and data in the given folder, which is created if it does not exist,
   * and never deleted. The next deployment continues with the data, also with more brokers, other
   * settings or a newer Kafka. Controllers instead of ZooKeeper migrate the data to KRaft. Another
   * cluster, and a second deployment at the same time, are refused. If unspecified, the cluster has
   * a temporary folder, which is deleted when the deployment is closed.
   */
  @CheckReturnValue
  public EmbeddedTarget dataIn(Path folder) {
    return with(draft -> draft.data = Optional.of(folder));
  }

  /**
   * Sets the folder to which the server jars are unpacked, once per machine. If unspecified, it is
   * {@code slipway/servers} in {@code XDG_CACHE_HOME} or in {@code ~/.cache}. If that can't be
   * written to, or the user has no home folder, it is the user's own folder in the machine's
   * temporary folder.
   */
  @CheckReturnValue
  public EmbeddedTarget cacheIn(Path folder) {
    return with(draft -> draft.cache = Optional.of(folder));
  }

  /**
   * Sets the time limit for the start of a cluster. If unspecified, it is two minutes, and up to
   * ten times as long while the machine is overloaded.
   *
   * @throws IllegalArgumentException if the limit is not positive
   */
  @CheckReturnValue
  public EmbeddedTarget readyWithin(Duration limit) {
    return with(
        draft -> draft.limit = WaitLimit.exact(Deadline.requirePositive("readyWithin", limit)));
  }

  /**
   * Limits the memory outside the heap that each child JVM may use for the buffers of its brokers
   * ({@code -XX:MaxDirectMemorySize}). The JVM takes it only as records need it. If unspecified,
   * the limit lets every thread of the hosted brokers process the largest request that the settings
   * allow. The specification's {@code resources} set the heap.
   *
   * @throws IllegalArgumentException if it is less than 1 MiB, with which no broker can respond
   */
  @CheckReturnValue
  public EmbeddedTarget directMemory(DataSize maxSize) {
    if (maxSize.bytes() < MIN_DIRECT_MEMORY.bytes()) {
      throw new IllegalArgumentException(
          "directMemory: " + maxSize + " (expected: >= " + MIN_DIRECT_MEMORY + ")");
    }
    return with(draft -> draft.directMemory = Optional.of(maxSize));
  }

  /**
   * Neither uses nor creates a class-data archive. If unspecified, the first start on a machine
   * begins to create one in the background, beside the server jars, and later starts are faster by
   * a third and more. The setting {@code slipway.archive} configures this for a whole JVM: {@code
   * off} is the same as this method; {@code prepared} uses an existing archive and never creates
   * one; {@code on}, the default, does both.
   *
   * @see #prepareArchive()
   */
  @CheckReturnValue
  public EmbeddedTarget withoutArchive() {
    return with(draft -> draft.archive = ClassDataArchiveMode.OFF);
  }

  /**
   * Gives each cluster a new child JVM, which ends with it. If unspecified, the JVM waits a minute
   * for a cluster of the same kind, which then starts in half the time. The setting {@code
   * slipway.warm-start=false} has this effect for a whole JVM.
   */
  @CheckReturnValue
  public EmbeddedTarget withoutWarmStart() {
    return with(draft -> draft.startsWarm = false);
  }

  /** Lets clusters run in one JVM at the same time, as those of fixtures do. */
  EmbeddedTarget sharingJvm() {
    return with(draft -> draft.sharesJvm = true);
  }

  /** Returns a target whose brokers respond early to idle fetch requests, or don't. */
  EmbeddedTarget withEarlyFetchResponse(boolean enabled) {
    return with(draft -> draft.respondsEarly = enabled);
  }

  /**
   * Ignores the mesh of a specification, and with it the identities of clients. Plan and report
   * mention this. If unspecified, a specification with a mesh is refused.
   */
  @CheckReturnValue
  public EmbeddedTarget ignoringMesh() {
    return ignoring(Feature.MESH, Feature.CLIENTS);
  }

  /**
   * Ignores the given features of a specification instead of refusing them. Plan and report mention
   * this.
   *
   * @throws IllegalArgumentException for {@link Feature#EXISTING_ZOOKEEPER}, without which there
   *     would be no quorum
   */
  @CheckReturnValue
  public EmbeddedTarget ignoring(Feature... features) {
    if (Arrays.asList(features).contains(Feature.EXISTING_ZOOKEEPER)) {
      throw new IllegalArgumentException(
          "An existing ZooKeeper can't be ignored, because the brokers would have no metadata quorum.\n  fix: remove EXISTING_ZOOKEEPER from ignoring(...), and give the embedded cluster its own ZooKeeper servers or KRaft controllers");
    }
    EnumSet<Feature> ignored = EnumSet.noneOf(Feature.class);
    ignored.addAll(options.ignored());
    Collections.addAll(ignored, features);
    return with(draft -> draft.ignored = ignored);
  }

  /** Reuses clusters as {@link #reused(Duration)} does, with a waiting time of ten minutes. */
  @CheckReturnValue
  public EmbeddedTarget reused() {
    return reused(DEFAULT_IDLE_TIMEOUT);
  }

  /**
   * Keeps the address of a cluster for the next deployment of an equal specification, also in a
   * later JVM of this user. Each deployment gets a new cluster there. The warm server, a JVM that
   * outlives this one, has that cluster ready. If unspecified, each deployment has new ports, and
   * leaves no process.
   *
   * @param idleTimeout how long the address is kept for the next deployment
   * @throws IllegalArgumentException if it is not positive, or this target keeps data in a folder
   *     or has a process for each node
   */
  @CheckReturnValue
  public EmbeddedTarget reused(Duration idleTimeout) {
    return with(draft ->
        draft.reuse =
            Optional.of(Deadline.requirePositive("idle timeout of reused(...)", idleTimeout)));
  }

  /**
   * Stops the migration of a {@linkplain #dataIn data folder} to KRaft before its last phase, so
   * that deploying the specification with ZooKeeper rolls it back. If unspecified, a deployment
   * completes the migration.
   */
  @CheckReturnValue
  public EmbeddedTarget holdBeforeFinalizing() {
    return with(draft -> draft.holdsBeforeFinalizing = true);
  }

  /**
   * Lets a migration to KRaft, or its rollback, go on although ZooKeeper and the controllers have
   * different metadata. A migration gives up what only ZooKeeper has. A rollback gives up what
   * can't be copied to ZooKeeper, or everything that ZooKeeper lacks if the controllers can't be
   * read. The data folder keeps a copy of the controllers' data then. If unspecified, the
   * deployment fails and names the differences.
   */
  @CheckReturnValue
  public EmbeddedTarget discardMetadataDifferences() {
    return with(draft -> draft.discardsDifferences = true);
  }

  /**
   * Migrates a copy of the metadata in the {@linkplain #dataIn data folder} to KRaft. The cluster
   * is started once to read it.
   *
   * @throws IllegalArgumentException if deploying the specification wouldn't begin a migration
   */
  @CheckReturnValue
  public Rehearsal rehearse(ClusterSpec spec) {
    return FolderMigration.of(spec, options)
        .filter(folder -> folder.migration().begins())
        .orElseThrow(() -> KraftMigration.nothingToRehearse(spec))
        .rehearse(warningLog());
  }

  private EmbeddedTarget with(Consumer<EmbeddedOptions.Draft> change) {
    return new EmbeddedTarget(options.with(change));
  }

  @Override
  public String name() {
    return "embedded";
  }

  /**
   * Launches a cluster. Returns when its quorum serves requests, all brokers are registered and its
   * topics exist.
   *
   * @throws InvalidPlanException if the specification can't be planned, or a port that it names is
   *     in use; no process was started
   * @throws NotReadyException if a node did not start in time; the message has the node, the reason
   *     and the last lines of its log. All processes have ended, and temporary files are deleted
   * @throws MissingProviderException if no server artifact is on the class path
   */
  @Override
  public EmbeddedDeployment deploy(ClusterSpec spec) {
    return deployExactly(options.withKafkaVersion(spec));
  }

  private EmbeddedDeployment deployExactly(ClusterSpec spec) {
    LibraryVersions.warnOnce();
    return FolderMigration.of(spec, options)
        .map(migration -> migration.run(warningLog()))
        .orElseGet(() ->
            launch(spec.migration().isPresent() ? MigrationCopies.withoutMigration(spec) : spec));
  }

  private EmbeddedDeployment launch(ClusterSpec spec) {
    return WarmStart.usesServer(spec, options)
        ? new WarmClusterLauncher(spec, options, warningLog()).run()
        : new ClusterLauncher(spec, options).logWarningsTo(warningLog()).run();
  }

  private static WarningLog warningLog() {
    return new WarningLog(Loggers.of(WarningLog.LOGGER)::warn);
  }

  /**
   * Unpacks the server jars and creates their class-data archive, unless both exist, and waits
   * until this is done. This makes the first start fast on machines that are created from an image.
   * It takes about ten seconds, and 70 MB beside the jars. An archive can only be used by the same
   * build of the JDK at the same path, and for jars whose path and modification time have not
   * changed.
   *
   * @return the archive
   * @throws IllegalStateException if the JVM could not create one; the message has the output of
   *     the JVM
   * @throws MissingProviderException if no server artifact is on the class path
   */
  public Path prepareArchive() {
    return prepareArchive(options.kafkaVersion().orElse(KafkaSpec.DEFAULT_VERSION));
  }

  /**
   * Does the same as {@link #prepareArchive()} for one of several server artifacts on the class
   * path.
   *
   * @param kafkaVersion the version of Kafka in the artifact
   */
  public Path prepareArchive(String kafkaVersion) {
    return ClassDataArchive.of(options.catalog().unpack(kafkaVersion, options.cache())).make();
  }

  /** Checks whether the other object is a target with equal options. */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof EmbeddedTarget target && options.equals(target.options);
  }

  @Override
  public int hashCode() {
    return options.hashCode();
  }

  /** Returns the options as text. */
  @Override
  public String toString() {
    return "EmbeddedTarget{" + options + "}";
  }
}
