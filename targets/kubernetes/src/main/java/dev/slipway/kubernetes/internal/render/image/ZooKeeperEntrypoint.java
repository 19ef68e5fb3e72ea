package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.core.model.PodSpec;
import dev.slipway.core.plan.NodePlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Starts ZooKeeper in the image {@code zookeeper}.
 *
 * <p>The image's own entry point is not used: it would give every server the same id. Its folder
 * {@code /conf} is read-only, so {@code zoo.cfg} is elsewhere. The folder stays on the class path
 * for images whose ZooKeeper does not use Logback: they find their logging configuration there.
 *
 * @see <a href="https://github.com/31z4/zookeeper-docker">the image's source</a>
 */
public final class ZooKeeperEntrypoint implements ImageEntrypoint {
  /**
   * The option with which a server exits when its heap is exhausted. The signal of ZooKeeper's own
   * script has no effect on the first process of a container.
   */
  private static final String EXIT_WITHOUT_HEAP = "-XX:+ExitOnOutOfMemoryError ";

  private static final String LOGGING =
      "-Dlogback.configurationFile=" + ContainerLayout.CONFIG_FOLDER + "/" + ZooKeeperLogging.FILE;

  /**
   * The folder of zoo.cfg. It is below the scratch folder, so that the file can be rewritten later.
   */
  private static final String CONFIG_FOLDER = ContainerLayout.SCRATCH + "/conf";

  // A server has nothing to transfer; it closes its files and exits.
  private static final long GRACE_SECONDS = 30;

  private final String data;
  private final PodSpec pod;
  private final List<String> preparation;
  private final Optional<String> guard;

  ZooKeeperEntrypoint(Workload workload) {
    this.preparation = workload.added().preparation();
    this.data = workload.folder();
    this.guard = DataGuard.command(workload, "version-2");
    this.pod = workload.pod();
  }

  @Override
  public String settingsFile(NodePlan node) {
    return node.name() + ContainerLayout.SERVER_FILE;
  }

  @Override
  public Map<String, String> files(NodePlan node) {
    Map<String, String> files = new TreeMap<>();
    node.config().whenKnown().ifPresent(file -> files.put(settingsFile(node), file.render()));
    files.put(node.name() + ContainerLayout.SERVER_ID, node.id() + "\n");
    return files;
  }

  @Override
  public Map<String, String> commonFiles() {
    return Map.of(ZooKeeperLogging.FILE, ZooKeeperLogging.text(pod));
  }

  @Override
  public List<String> command() {
    return List.of(
        "bash",
        "-ec",
        Stream.of(
                guard.stream().toList(),
                List.of(
                    "mkdir -p " + data + " \"$ZOOCFGDIR\" \"$ZOO_LOG_DIR\"",
                    "cp " + file(ContainerLayout.SERVER_ID) + " " + data + "/myid",
                    "cp " + file(ContainerLayout.SERVER_FILE) + " \"$ZOOCFGDIR/zoo.cfg\""),
                preparation,
                List.of(DataValidation.commands(data) + "exec zkServer.sh start-foreground"))
            .flatMap(List::stream)
            .collect(Collectors.joining("; ")));
  }

  private static String file(String suffix) {
    return ContainerLayout.CONFIG_FOLDER + "/\"$" + ContainerLayout.POD_NAME + "\"" + suffix;
  }

  @Override
  public List<String> arguments() {
    return List.of();
  }

  @Override
  public boolean takesArguments() {
    return false;
  }

  @Override
  public Map<String, String> environment(Optional<String> heap) {
    Map<String, String> environment = new TreeMap<>();
    environment.put("CLASSPATH", "/conf");
    environment.put("ZOOCFGDIR", CONFIG_FOLDER);
    environment.put("ZOO_LOG_DIR", ContainerLayout.SCRATCH + "/logs");
    environment.put(
        optionsVariable(),
        heap.map(option -> option + " ").orElse("") + EXIT_WITHOUT_HEAP + LOGGING);
    return environment;
  }

  @Override
  public String optionsVariable() {
    return "JVMFLAGS";
  }

  @Override
  public String serverOptionsVariable() {
    return "SERVER_JVMFLAGS";
  }

  /**
   * {@inheritDoc}
   *
   * <p>The response to {@code srvr} contains a mode only if the server serves in a quorum.
   * Otherwise its last line becomes the probe's message.
   */
  @Override
  public String probeCommand(int clientPort) {
    return ImageEntrypoint.connect(clientPort)
        + "; printf srvr >&3; why='it does not answer'; while read -r -t 3 line <&3;"
        + " do [[ $line == Mode:* ]] && return; why=$line; done; return 1";
  }

  @Override
  public long graceSeconds() {
    return GRACE_SECONDS;
  }

  /** Returns JVM options without ZooKeeper's option to exit. That of Kafka or of the user stays. */
  public static String withoutExit(String options) {
    return options.replace(EXIT_WITHOUT_HEAP + LOGGING, LOGGING);
  }
}
