package dev.slipway.embedded;

import dev.slipway.core.internal.layout.ClusterId;
import dev.slipway.core.internal.loading.ContextLoader;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.internal.replica.MissingReplicas;
import dev.slipway.core.internal.system.FileRetry;
import dev.slipway.core.internal.system.FileTree;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.embedded.internal.folder.DiskSpace;
import dev.slipway.embedded.internal.process.TopicsFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of one cluster: a folder for each node, and the specification to which the data
 * belongs.
 */
final class DataFolder {
  private static final String SPEC = "cluster.json";
  private static final String TOPICS = "topics";
  private static final String CLUSTER_ID = "cluster.id";
  private static final String LOG_LEVELS = "log-levels.properties";

  /**
   * A marker file that exists while topics of a former single broker lack replicas on other
   * brokers.
   */
  private static final String FROM_ONE_BROKER = "grown-from-one-broker";

  private final Path root;

  /** The data folders and the cluster id file that this instance has created. */
  private final List<Path> made = new ArrayList<>();

  /** A flag that is set while the folder, unused before, has had no running cluster yet. */
  private boolean isNew;

  /** The specification of the last cluster that used the data, if there is any. */
  private Optional<ClusterSpec> before = Optional.empty();

  DataFolder(Path root) {
    this.root = root;
  }

  Path root() {
    return root;
  }

  Path log(String node) {
    return root.resolve(node).resolve("node.log");
  }

  Path config(String node, NodeConfig config) {
    return root.resolve(node).resolve(config.name());
  }

  Path topics() {
    return root.resolve(TOPICS);
  }

  /** Runs an action, and reports its failure with the cluster, the folder and a full disk. */
  void access(String cluster, FileAction action) {
    try {
      action.run(this);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "Cluster '%s' can't read or write its folder %s: %s"
              .formatted(cluster, root, DiskSpace.explain(e, root)),
          e);
    }
  }

  /** An action that reads or writes files of the folder. */
  interface FileAction {
    void run(DataFolder files) throws IOException;
  }

  /**
   * Checks whether a cluster of this specification can use the data in the folder. An existing
   * specification file stays unchanged until {@link #writeSpec}.
   *
   * @throws IllegalStateException if the folder holds data that the cluster can't use; the message
   *     has every reason
   */
  void claim(ClusterSpec spec) throws IOException {
    Path file = root.resolve(SPEC);
    requireNoFilesOfOthers(spec);
    if (Files.notExists(file)) {
      writeSpec(spec);
      isNew = true;
    } else {
      ClusterSpec previous = json().read(Files.readString(file));
      before = Optional.of(previous);
      List<String> obstacles = new DataCompatibility(previous).obstacles(spec);
      if (!obstacles.isEmpty()) {
        throw new IllegalStateException(
            "The data folder "
                + root
                + " holds data of another cluster\n  - "
                + String.join("\n  - ", obstacles)
                + "\n  fix: use another folder, or deploy the specification in "
                + file);
      }
      if (spec.migration().isPresent()) {
        // Nodes change their data as soon as they start, so the phase is stored before.
        writeSpec(spec);
      }
    }
  }

  /** Refuses files that a start would replace, and that no earlier cluster has written. */
  private void requireNoFilesOfOthers(ClusterSpec spec) throws IOException {
    Optional<ClusterSpec> stored = stored();
    List<Path> others = new ArrayList<>();
    if (stored.isEmpty() && Files.exists(topics())) {
      others.add(topics());
    }
    if (stored.flatMap(ClusterSpec::security).isEmpty()) {
      others.addAll(SecurityFiles.ofOthers(spec, root));
    }
    if (!others.isEmpty()) {
      throw new IllegalStateException(
          "The data folder "
              + root
              + " has files that the cluster would replace: "
              + ShortList.of(others, 10)
              + "\n  fix: use another folder, or move these files");
    }
  }

  /** Returns the specification to which the data belongs; empty if the folder is unused. */
  Optional<ClusterSpec> stored() throws IOException {
    Path file = root.resolve(SPEC);
    return Files.exists(file) ? Optional.of(json().read(Files.readString(file))) : Optional.empty();
  }

  /** Stores the id with which the folders of KRaft nodes are formatted. */
  void setClusterId(String id) throws IOException {
    writeWhole(root.resolve(CLUSTER_ID), id + "\n");
  }

  /** Returns the existing folders of controllers. */
  List<Path> controllers(String cluster) throws IOException {
    try (Stream<Path> nodes = Files.list(root)) {
      return nodes
          .filter(node ->
              node.getFileName().toString().matches(Pattern.quote(cluster) + "-controller-\\d+"))
          .sorted()
          .toList();
    }
  }

  /** Copies the folders of the controllers into a new folder, and returns it. */
  Path keepControllers(String cluster) throws IOException {
    Path kept = Files.createTempDirectory(root, "controllers-before-rollback-");
    for (Path controller : controllers(cluster)) {
      try (Stream<Path> files = Files.walk(controller)) {
        for (Path file : files.toList()) {
          Files.copy(file, kept.resolve(root.relativize(file)));
        }
      }
    }
    return kept;
  }

  /** Deletes the data of the controllers, and the brokers' copies of their log. */
  private void deleteKraftData(ClusterPlan plan) throws IOException {
    for (Path controller : controllers(plan.name())) {
      FileTree.delete(controller);
    }
    for (BrokerPlan broker : plan.brokers()) {
      FileTree.delete(Path.of(broker.folder(), "__cluster_metadata-0"));
    }
    Files.deleteIfExists(root.resolve(CLUSTER_ID));
  }

  /**
   * Records that nodes of this specification have started with the data, which belongs to this
   * specification from then on.
   */
  void writeSpec(ClusterSpec spec) throws IOException {
    if (spec.kafka().brokers() > 1
        && before.filter(previous -> previous.kafka().brokers() == 1).isPresent()) {
      Files.write(root.resolve(FROM_ONE_BROKER), new byte[0]);
    }
    writeWhole(root.resolve(SPEC), json().write(spec));
    isNew = false;
  }

  /**
   * Returns the replicas that existing topics lack for this plan; empty if the folder has no
   * earlier data.
   */
  Optional<MissingReplicas> missingReplicas(ClusterPlan plan) {
    return before
        .filter(previous -> plan.spec().migration().isEmpty())
        .map(previous -> MissingReplicas.of(plan, Files.exists(root.resolve(FROM_ONE_BROKER))));
  }

  /** Returns the topic settings of the earlier cluster that a plan leaves out, by topic. */
  Map<String, Set<String>> removedSettings(ClusterPlan plan) {
    Map<String, TopicPlan> planned =
        plan.topics().stream().collect(Collectors.toMap(TopicPlan::name, topic -> topic));
    Map<String, Set<String>> removed = new TreeMap<>();
    for (TopicSpec had : before.map(spec -> spec.kafka().topics()).orElse(List.of())) {
      TopicPlan now = planned.get(had.name());
      for (String name : had.settings().keySet()) {
        if (now != null && !now.settings().containsKey(name)) {
          removed.computeIfAbsent(had.name(), first -> new TreeSet<>()).add(name);
        }
      }
    }
    return removed;
  }

  /** Checks whether an earlier cluster has used the folder. */
  boolean wasUsed() {
    return before.isPresent();
  }

  /** Returns the specification of the earlier cluster; empty if none has used the folder. */
  Optional<ClusterSpec> previousSpec() {
    return before;
  }

  /** Records that the missing replicas of the topics have been created. */
  void markReplicated() throws IOException {
    Files.deleteIfExists(root.resolve(FROM_ONE_BROKER));
  }

  /**
   * Removes the files of a failed first start from a folder that was unused before. The data of the
   * nodes is deleted, but not their logs. Files that existed before stay.
   */
  void deleteFailedStart() throws IOException {
    if (isNew) {
      for (Path data : made) {
        FileTree.delete(data);
      }
      for (String name : List.of(SPEC, TOPICS)) {
        Files.deleteIfExists(root.resolve(name));
      }
    }
  }

  private SpecJson json() {
    return ContextLoader.seeing(DataFolder.class, SpecJson::create);
  }

  /**
   * Writes a file under another name and renames it, so that a partly written file is never read.
   */
  private static void writeWhole(Path file, String text) throws IOException {
    Path aside = file.resolveSibling(file.getFileName() + ".new");
    Files.writeString(aside, text);
    FileRetry.call(() -> Files.move(aside, file, StandardCopyOption.ATOMIC_MOVE));
  }

  /**
   * Writes the configuration of every node, and the list of topics. Existing data stays, except
   * that of KRaft in a rollback.
   *
   * @param listeners returns the value of a broker's setting for listeners, in place of the planned
   *     one
   */
  void write(ClusterPlan plan, BiFunction<BrokerPlan, PlannedSetting, String> listeners)
      throws IOException {
    if (Migrations.phaseOf(plan.spec())
        .equals(Optional.of(MigrationSpec.Phase.CONTROLLER_REMOVAL))) {
      deleteKraftData(plan);
    }
    boolean first = true;
    for (ServerPlan server : plan.servers()) {
      first &= !hasData(server);
    }
    for (ServerPlan server : plan.servers()) {
      Path data = makeData(server.dataDir());
      Files.writeString(data.resolve("myid"), server.id() + "\n");
      if (first) {
        // Without this file, a server without data waits for others that have data.
        Files.writeString(data.resolve("initialize"), "");
      }
      write(server.name(), server.config());
    }
    for (BrokerPlan broker : plan.brokers()) {
      // All addresses on this machine are known before a broker starts.
      writeKafka(
          broker,
          changed(
              broker.config().whenKnown().orElseThrow(),
              setting -> listeners.apply(broker, setting)));
    }
    if (!plan.voters().isEmpty()) {
      for (ControllerPlan controller : plan.controllers()) {
        writeKafka(controller, controller.config());
      }
      Path clusterId = root.resolve(CLUSTER_ID);
      // Nodes store the id with their data, and must find the same id when they start again.
      if (Files.notExists(clusterId)) {
        made.add(clusterId);
        writeWhole(clusterId, ClusterId.random() + "\n");
      }
    }
    TopicsFile.write(topics(), plan.topics());
    SecurityFiles.write(plan, root);
    for (WorkloadPlan workload : plan.workloads()) {
      for (NodePlan node : workload.nodes()) {
        writeLogLevels(node.name(), workload.spec().pod().logLevels());
      }
    }
  }

  private void writeLogLevels(String node, Map<String, String> levels) throws IOException {
    Path file = root.resolve(node).resolve(LOG_LEVELS);
    if (levels.isEmpty()) {
      Files.deleteIfExists(file);
    } else {
      Files.write(
          file,
          levels.entrySet().stream()
              .map(level -> level.getKey() + "=" + level.getValue())
              .toList());
    }
  }

  private static boolean hasData(ServerPlan server) throws IOException {
    Path data = Path.of(server.dataDir(), "version-2");
    if (Files.notExists(data)) {
      return false;
    }
    try (Stream<Path> files = Files.list(data)) {
      return files.findAny().isPresent();
    }
  }

  private Path makeData(String folder) throws IOException {
    Path data = Path.of(folder);
    if (Files.notExists(data)) {
      made.add(data);
    }
    return Files.createDirectories(data);
  }

  /**
   * Writes the configuration of a Kafka node, with a relative path if the folder has a comma in it.
   * Kafka splits {@code log.dirs} at each comma, and commas can't be escaped. Relative paths work
   * because the root folder is the working folder of child JVMs.
   */
  private void writeKafka(NodePlan node, ConfigFile file) throws IOException {
    makeData(node.folder());
    String folder = root.relativize(Path.of(node.folder())).toString();
    write(
        node.name(),
        node.folder().contains(",")
            ? changed(file, setting -> setting.key().equals("log.dirs") ? folder : setting.value())
            : file);
  }

  private static ConfigFile changed(ConfigFile file, Function<PlannedSetting, String> value) {
    return new ConfigFile(
        file.name(),
        file.settings().stream()
            .map(setting ->
                new PlannedSetting(
                    setting.key(), value.apply(setting), setting.origin(), setting.reason()))
            .toList());
  }

  private void write(String node, ConfigFile config) throws IOException {
    Files.writeString(config(node, config), config.render(), StandardCharsets.ISO_8859_1);
  }
}
