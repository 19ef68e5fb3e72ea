package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the nodes of a cluster without ZooKeeper as local processes. Each runs the command of its
 * pod with the files of its ConfigMap. Local folders replace volumes, and local ports replace host
 * names of the cluster. The name of the controllers' Service resolves to the second controller.
 */
final class PodProcesses implements Deployment {
  private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";
  private static final String FILES = "/etc/slipway";
  private static final String PROGRAMS = "/opt/kafka/bin";
  private static final String LOG_FORMAT =
      "-Djava.util.logging.SimpleFormatter.format=%1$tT %4$s %5$s%6$s%n";

  private final Path root;
  private final int ports;
  private final ClusterPlan plan;
  private final Manifests manifests;
  private final Map<String, Process> running = new HashMap<>();

  /**
   * Renders the cluster without starting a node.
   *
   * @param ports the first of as many consecutive free ports as there are controllers, and two more
   */
  PodProcesses(ClusterSpec spec, Path root, int ports) throws IOException {
    this.root = root;
    this.ports = ports;
    this.plan =
        Planner.plan(
            spec,
            KubernetesFacts.builder()
                .clusterId(CLUSTER_ID)
                .quorumMembers(Planner.plan(spec, facts()).voters().size())
                .build());
    this.manifests =
        KubernetesRenderer.render(
            plan,
            ServerVersion.of("1.36"),
            ProviderSource.of(getClass().getClassLoader()),
            Patches.none());
    program("kafka-storage.sh", "kafka.tools.StorageTool");
    program("kafka-server-start.sh", "kafka.Kafka");
    for (StatefulSet set : manifests.objects(StatefulSet.class).toList()) {
      String name = set.getMetadata().getName();
      for (ConfigMap files : manifests.objects(ConfigMap.class).toList()) {
        if (files.getMetadata().getName().equals(name)) {
          for (Map.Entry<String, String> file : files.getData().entrySet()) {
            write(name, file.getKey(), file.getValue());
          }
        }
      }
    }
  }

  private static KubernetesFacts facts() {
    return KubernetesFacts.builder().clusterId(CLUSTER_ID).build();
  }

  private void program(String name, String main) throws IOException {
    Path script = Files.createDirectories(root.resolve("bin")).resolve(name);
    Files.writeString(
        script,
        "#!/bin/bash\nexec '%s/bin/java' -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx256m '%s' -cp '%s' %s \"$@\"\n"
            .formatted(
                System.getProperty("java.home"),
                LOG_FORMAT,
                System.getProperty("java.class.path"),
                main));
    Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Writes a file that the pods of a StatefulSet mount. */
  void write(String set, String file, String text) throws IOException {
    Path folder = Files.createDirectories(root.resolve("files").resolve(set));
    Files.writeString(folder.resolve(file), localize(text, set, file.replaceAll("\\.\\w+$", "")));
  }

  /** Overrides a setting of one node, from its next start on. */
  void override(String node, String setting, String value) throws IOException {
    Path file = root.resolve("files").resolve(statefulSet(node)).resolve(node + ".properties");
    Files.writeString(file, setting + "=" + value + "\n", StandardOpenOption.APPEND);
  }

  private static String statefulSet(String node) {
    return node.substring(0, node.lastIndexOf('-'));
  }

  /** Replaces paths and addresses in a text by local ones. */
  private String localize(String text, String set, String node) {
    String local =
        text.replace(FILES, root.resolve("files").resolve(set).toString())
            .replace(PROGRAMS, root.resolve("bin").toString())
            .replace(mount(), volume(node).toString());
    for (int i = 0; i < plan.voters().size(); i++) {
      local = local.replace(plan.voters().get(i).door().toString(), "localhost:" + port(i));
      if (node.equals(plan.workloads().get(0).nodes().get(i).name())) {
        local = local.replace("CONTROLLER://:9090", "CONTROLLER://localhost:" + port(i));
      }
    }
    int broker = ports + plan.voters().size();
    return local
        .replaceAll(",[\\w.-]+\\.svc\\.cluster\\.local:9090", ",localhost:" + (ports + 1))
        .replaceAll("://[\\w.-]*:9092", "://localhost:" + broker)
        .replaceAll("://[\\w.-]*:9093", "://localhost:" + (broker + 1));
  }

  /** Returns the port of a controller. */
  int port(int controller) {
    return ports + controller;
  }

  private String mount() {
    String folder = plan.brokers().get(0).folder();
    return folder.substring(0, folder.lastIndexOf('/'));
  }

  /** Returns the folder that replaces the volume of a node. */
  Path volume(String node) {
    return root.resolve("volumes").resolve(node);
  }

  /** Returns the data folder of a node. */
  Path data(String node) {
    String folder = plan.brokers().get(0).folder();
    return volume(node).resolve(folder.substring(folder.lastIndexOf('/') + 1));
  }

  void start(String node) throws IOException {
    String set = statefulSet(node);
    Container container =
        manifests
            .objects(StatefulSet.class)
            .filter(it -> it.getMetadata().getName().equals(set))
            .findFirst()
            .orElseThrow()
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .get(0);
    List<String> command = new ArrayList<>(container.getCommand());
    command.addAll(container.getArgs());
    command.replaceAll(word -> localize(word.replace("$(POD_NAME)", node), set, node));
    Files.createDirectories(volume(node));
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log(node).toFile()));
    builder.environment().put("POD_NAME", node);
    start(node, builder);
  }

  /** Starts a node and, like the kubelet, starts it again whenever it ends by itself. */
  private synchronized void start(String node, ProcessBuilder container) throws IOException {
    Process process = container.start();
    running.put(node, process);
    // The future ends with the process, and the node's log has the reason of a failure.
    var unused = process.onExit().thenAccept(ended -> restart(node, ended, container));
  }

  private synchronized void restart(String node, Process ended, ProcessBuilder container) {
    if (running.remove(node, ended)) {
      try {
        start(node, container);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private synchronized @Nullable Process remove(String node) {
    return running.remove(node);
  }

  /** Waits until a controller has committed records, as a deployment does before brokers start. */
  void awaitQuorum(String controller) throws Exception {
    Until.met(() -> Files.readString(log(controller)).contains("Replayed a FeatureLevelRecord"));
  }

  /** Returns the processes of the started nodes by the names of the nodes. */
  synchronized Map<String, Process> processes() {
    return new TreeMap<>(running);
  }

  Path log(String node) {
    return root.resolve(node + ".log");
  }

  /** Sends a signal, such as {@code STOP} or {@code CONT}, to the process of a node. */
  synchronized void signal(String node, String signal) throws IOException, InterruptedException {
    String pid = Long.toString(Objects.requireNonNull(running.get(node), node).pid());
    assertThat(new ProcessBuilder("kill", "-" + signal, pid).start().waitFor()).isZero();
  }

  /** Kills a node and returns when its process has ended. */
  void kill(String node) throws InterruptedException {
    Process process = remove(node);
    if (process != null) {
      process.destroyForcibly().waitFor();
    }
  }

  /** Kills a node and deletes its data. */
  void killAndDeleteData(String node) throws Exception {
    kill(node);
    try (Stream<Path> files = Files.walk(volume(node))) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    }
  }

  @Override
  public ClusterPlan plan() {
    return plan;
  }

  @Override
  public String bootstrapServers() {
    return "localhost:" + (ports + plan.voters().size());
  }

  @Override
  public String bootstrapServers(String listener) {
    return bootstrapServers();
  }

  @Override
  public VerificationReport verify() {
    throw new UnsupportedOperationException();
  }

  @Override
  public VerificationReport verify(Duration limit) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {
    List<Process> processes;
    synchronized (this) {
      processes = List.copyOf(running.values());
      running.clear();
    }
    processes.forEach(process -> process.destroyForcibly().onExit().join());
  }
}
