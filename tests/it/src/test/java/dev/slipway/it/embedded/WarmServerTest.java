package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.planning.Planner;
import dev.slipway.it.embedded.WarmServerRuns.Cluster;
import dev.slipway.it.embedded.WarmServerRuns.Run;
import dev.slipway.testing.Clients;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListTopicsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the warm server, in which each run of a fixture gets a new cluster. */
@Tag("thorough")
@EnabledOnOs(value = OS.LINUX, disabledReason = "finds the servers in /proc")
class WarmServerTest {
  private static final ConfigResource BROKERS = new ConfigResource(ConfigResource.Type.BROKER, "");

  private final Path temp;
  private final WarmServerRuns runs;

  WarmServerTest(@TempDir Path temp) {
    this.temp = temp;
    this.runs = new WarmServerRuns(temp);
  }

  @AfterEach
  void endRuns() {
    runs.close();
  }

  @Test
  void givesNextRunTheWaitingCluster() throws Exception {
    assertNextRunGetsNewCluster("zookeeper");
  }

  @ParameterizedTest
  @Repeat
  @ValueSource(strings = {"ensemble", "kraft", "kafka4"})
  void givesNextRunTheWaitingClusterOfEachQuorum(String kind) throws Exception {
    assertNextRunGetsNewCluster(kind);
  }

  private void assertNextRunGetsNewCluster(String kind) throws Exception {
    Run first = runs.run();
    Run second = runs.run();
    Cluster before = first.start("deploy " + kind);
    ProcessHandle server = runs.server();
    String id = use(before);
    first.kill();
    Path waiting = runs.awaitWaiting(before);

    Cluster after = second.start("deploy " + kind);

    assertThat(List.of(before, after)).allMatch(Cluster::isInServer);
    assertThat(runs.server()).isEqualTo(server);
    assertThat(after.folder()).isEqualTo(waiting);
    assertThat(after.bootstrap()).isNotEqualTo(before.bootstrap());
    assertUnused(after);
    assertThat(use(after)).isNotEqualTo(id);
    assertThat(logs(after.folder())).doesNotContain(before.folder().toString()).contains("own");
    second.execute("verify");
    second.execute("close");
    assertThat(after.folder()).doesNotExist();
  }

  @Test
  @Repeat
  void plansNothingForDefaultTestThatIsRunAgain() throws Exception {
    assertThat(classesOfDefaultTest("first")).contains(Planner.class.getName() + " ");
    assertThat(classesOfDefaultTest("second")).doesNotContain(Planner.class.getName() + " ");
  }

  private String classesOfDefaultTest(String name) throws Exception {
    Run run = runs.run("-Xlog:class+load:file=" + temp.resolve(name));
    assertThat(run.ask("junit")).isEqualTo("1 passed");
    run.exit();
    return Files.readString(temp.resolve(name));
  }

  /** Leaves records, a topic, a group and a setting, and returns the id of the cluster. */
  private static String use(Cluster cluster) throws Exception {
    for (String topic : List.of("own", "orders")) {
      Clients.write(cluster.bootstrap(), topic, "one");
      assertThat(Clients.read(cluster.bootstrap(), topic, 1)).containsExactly("one");
    }
    try (Admin admin = Clients.admin(cluster.bootstrap())) {
      admin
          .incrementalAlterConfigs(
              Map.of(
                  BROKERS,
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry("log.retention.bytes", "9999999"),
                          AlterConfigOp.OpType.SET))))
          .all()
          .get();
      return admin.describeCluster().clusterId().get();
    }
  }

  private static void assertUnused(Cluster cluster) throws Exception {
    try (Admin admin = Clients.admin(cluster.bootstrap())) {
      assertThat(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())
          .containsExactly("own");
      assertThat(admin.listConsumerGroups().all().get()).isEmpty();
      assertThat(admin.describeConfigs(List.of(BROKERS)).all().get().values())
          .allMatch(config -> config.get("log.retention.bytes") == null);
      assertThat(
              admin
                  .listOffsets(Map.of(new TopicPartition("own", 0), OffsetSpec.latest()))
                  .all()
                  .get()
                  .values())
          .allMatch(end -> end.offset() == 0);
    }
  }

  private static String logs(Path folder) throws IOException {
    StringBuilder text = new StringBuilder();
    try (Stream<Path> files = Files.walk(folder, 2)) {
      for (Path log : files.filter(file -> file.toString().endsWith(".log")).toList()) {
        text.append(Files.readString(log));
      }
    }
    return text.toString();
  }

  @ParameterizedTest
  @Repeat
  @CsvSource({
    "zookeeper, CLIENT",
    "zookeeper, INTERNAL",
    "kraft, CLIENT",
    "kraft, INTERNAL",
    "kafka4, CLIENT"
  })
  void discardsWaitingClusterThatHadConnection(String kind, String listener) throws Exception {
    Run first = runs.run();
    Run second = runs.run();
    Cluster before = first.start("deploy " + kind);
    first.exit();
    Path waiting = runs.awaitWaiting(before);
    String address = address(waiting, listener);
    try (Admin admin = Clients.admin(address)) {
      Until.met(() -> admin.listTopics().names().get().contains("own"));
    }

    Cluster after = second.start("deploy " + kind);

    assertThat(after.folder()).isNotEqualTo(waiting);
    assertThat(waiting).doesNotExist();
    assertThat(after.isTaken()).isTrue();
    assertUnused(after);
  }

  @Test
  @Repeat
  void discardsWaitingClusterWhoseFilesAreDeleted() throws Exception {
    Run first = runs.run();
    Run second = runs.run();
    Cluster before = first.start("deploy zookeeper");
    first.exit();
    Path waiting = runs.awaitWaiting(before);

    Files.move(waiting, temp.resolve("moved"));

    Cluster after = second.start("deploy zookeeper");

    assertThat(after.folder()).isNotEqualTo(waiting);
    use(after);
  }

  private static String address(Path cluster, String listener) throws IOException {
    try (Stream<Path> files = Files.walk(cluster, 2)) {
      Path config =
          files.filter(file -> file.endsWith("server.properties")).findFirst().orElseThrow();
      Properties settings = new Properties();
      settings.load(new StringReader(Files.readString(config)));
      return settings
          .getProperty("listeners")
          .replaceFirst(".*?" + listener + "://([^,]+).*", "$1");
    }
  }

  @Test
  @Repeat
  void givesEachOfSeveralForksItsOwnCluster() throws Exception {
    List<Run> forks = List.of(runs.run(), runs.run(), runs.run(), runs.run());
    for (Run fork : forks) {
      fork.send("deploy zookeeper");
    }
    List<Cluster> clusters = new ArrayList<>();
    for (Run fork : forks) {
      clusters.add(fork.cluster());
    }

    assertThat(runs.servers()).hasSize(1);
    assertThat(clusters).allMatch(Cluster::isInServer);
    for (Cluster cluster : clusters) {
      assertUnused(cluster);
      use(cluster);
    }
    forks.get(0).kill();
    Until.met(() -> Files.notExists(clusters.get(0).folder()));
    forks.get(1).execute("verify");
  }

  @Test
  @Repeat
  void isPrivateAndHoldsNothingOfItsRun() throws Exception {
    Run run = runs.run();
    run.start("deploy zookeeper");
    Path process = Path.of("/proc/" + runs.server().pid());
    run.exit();

    Path socket =
        runs.files().stream()
            .filter(file -> file.toString().endsWith(".socket"))
            .findFirst()
            .orElseThrow();
    assertThat(
            PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.resolveSibling(""))))
        .isEqualTo("rwx------");
    assertThat(Files.readSymbolicLink(process.resolve("cwd"))).hasParent(socket.resolveSibling(""));
    for (String stream : List.of("fd/0", "fd/1", "fd/2")) {
      assertThat(Files.readSymbolicLink(process.resolve(stream)).toString()).doesNotContain("pipe");
    }
    assertThat(run.jvm().process().getInputStream().read()).isEqualTo(-1);
  }

  @Test
  @Repeat
  void keepsClusterForShutdownHooks() throws Exception {
    Run run = runs.run();
    Cluster cluster = run.start("deploy zookeeper");
    run.execute("write-at-exit");
    run.exit();

    assertThat(run.jvm().line()).isEqualTo("true");
    Until.met(() -> Files.notExists(cluster.folder()));
  }

  @Test
  @Repeat
  void endsWithItsBuildInCi() throws Exception {
    Run one = runs.build();
    Run other = runs.build();
    Cluster cluster = one.start("deploy zookeeper");
    ProcessHandle server = runs.server();
    other.start("deploy zookeeper");
    assertThat(runs.servers()).hasSize(2);

    one.jvm().process().getOutputStream().close();
    assertThat(one.jvm().line()).isEqualTo("the run has ended");
    Until.met(() -> Files.notExists(cluster.folder()));
    assertThat(runs.servers()).hasSize(2);
    one.kill();

    Until.met(() -> !OtherJvm.isRunning(server));
    other.execute("verify");
    other.jvm().processes().forEach(ProcessHandle::destroyForcibly);
    Until.met(() -> runs.servers().isEmpty());
    assertThat(runs.files()).isEmpty();
  }

  @Test
  @Repeat
  void endsInCiAfterIdleTimeoutWhileItsBuildGoesOn() throws Exception {
    Run build = runs.build();
    build.start("deploy zookeeper");

    build.jvm().process().getOutputStream().close();

    Until.met(() -> runs.servers().isEmpty());
    assertThat(build.jvm().process().isAlive()).isTrue();
    assertThat(runs.files()).isEmpty();
  }

  @Test
  @Repeat
  void isNotSharedWithOtherJdkKafkaOrLimits() throws Exception {
    runs.run().start("deploy kraft");
    Path otherJdk =
        Files.createSymbolicLink(temp.resolve("jdk"), Path.of(System.getProperty("java.home")));

    assertThat(runs.run("-Djava.home=" + otherJdk).start("deploy kraft").isInServer()).isTrue();
    assertThat(runs.run().start("deploy kafka4").isInServer()).isTrue();

    assertThat(runs.run("-XX:ActiveProcessorCount=97").start("deploy kraft").isInServer()).isTrue();

    assertThat(runs.servers()).hasSize(4);
  }

  @Test
  @Repeat
  void isReplacedAfterFailureWhileOtherClustersGoOn() throws Exception {
    Run bystander = runs.run();
    Run run = runs.run();
    bystander.start("deploy zookeeper");
    ProcessHandle failed = runs.server();

    assertThat(run.ask("deploy failing")).contains("NotReadyException", "com.example.None");
    assertThat(run.start("deploy zookeeper").isInServer()).isTrue();

    assertThat(runs.servers()).hasSize(2);
    bystander.execute("verify");
    bystander.exit();
    Until.met(() -> !OtherJvm.isRunning(failed));
    run.execute("verify");
  }

  @Test
  @Repeat
  void reportsItsEndAndIsLaunchedAgain() throws Exception {
    Run run = runs.run();
    run.start("deploy kraft");
    run.execute("close");
    Cluster taken = run.start("deploy kraft");
    assertThat(taken.isTaken()).isTrue();
    Clients.write(taken.bootstrap(), "own", "one");

    runs.server().destroyForcibly();

    Until.met(() -> run.ask("log").contains("the warm server has ended"));
    run.execute("start");
    assertThat(Clients.read(taken.bootstrap(), "own", 1)).containsExactly("one");
    run.execute("close");
    assertUnused(runs.run().start("deploy kraft"));
    assertThat(runs.servers()).hasSize(1);
    assertThat(runs.files()).as("a socket, two folders and their locks").hasSize(5);
  }

  @Test
  @Repeat
  void startsOwnJvmIfServerEndsDuringStart() throws Exception {
    Run run = runs.run();
    run.send("deploy ensemble");
    Until.met(() -> !runs.clusters().isEmpty());

    runs.server().destroyForcibly();

    assertUnused(run.cluster());
  }

  @Test
  @Repeat
  void goesOnAfterRunThatIsKilledDuringStart() throws Exception {
    Run run = runs.run();
    run.send("deploy kraft");
    Until.met(() -> !runs.clusters().isEmpty() && !logs(runs.clusters().get(0)).isEmpty());
    ProcessHandle server = runs.server();

    run.kill();

    Until.met(() -> runs.clusters().isEmpty());
    assertUnused(runs.run().start("deploy kraft"));
    assertThat(runs.servers()).as(runs.logs()).containsExactly(server);
  }

  @Test
  @Repeat
  void isReplacedIfItDoesNotRespond() throws Exception {
    Run run = runs.run();
    run.start("deploy zookeeper");
    run.execute("close");
    ProcessHandle paused = runs.server();
    signal("STOP", paused);

    assertUnused(run.start("deploy zookeeper"));

    signal("CONT", paused);
    Until.met(() -> !OtherJvm.isRunning(paused));
    run.execute("verify");
    assertThat(run.print("list")).singleElement().asString().contains("used by 1 run");
  }

  private static void signal(String name, ProcessHandle process) throws Exception {
    assertThat(
            new ProcessBuilder("/bin/sh", "-c", "kill -" + name + " " + process.pid())
                .start()
                .waitFor())
        .isZero();
  }

  @Test
  @Repeat
  void killsNodeWithoutReachingOtherRuns() throws Exception {
    Run bystander = runs.run();
    Run run = runs.run();
    bystander.start("deploy kraft");
    Cluster cluster = run.start("deploy kraft");
    Clients.write(cluster.bootstrap(), "own", "one");

    run.execute("kill");
    run.execute("start");

    assertThat(Clients.read(cluster.bootstrap(), "own", 1)).containsExactly("one");
    bystander.execute("verify");
  }

  @ParameterizedTest
  @Repeat
  @ValueSource(strings = {"zookeeper", "kraft"})
  void keepsFilesForInspection(String kind) throws Exception {
    Run run = runs.run();
    run.start("deploy " + kind);
    Cluster taken = run.start("deploy " + kind);
    ProcessHandle server = runs.server();

    Path kept = Path.of(run.ask("keep"));

    assertThat(kept.resolve("cluster.json")).isNotEmptyFile();
    assertThat(logs(kept)).contains(taken.folder().toString());
    run.execute("close");
    assertThat(run.start("deploy " + kind).isTaken()).isTrue();
    assertThat(runs.server()).isEqualTo(server);
    assertThat(taken.folder()).doesNotExist();
  }

  @ParameterizedTest
  @Repeat
  @CsvSource({
    "program zookeeper, true",
    "deploy zookeeper, false",
    "deploy environment, true",
    "deploy port, true"
  })
  void launchesNoServer(String command, boolean startsWarm) throws Exception {
    Run run = runs.run("-Dslipway.warm-start=" + startsWarm);

    assertThat(run.start(command).isInServer()).isFalse();

    assertThat(runs.servers()).isEmpty();
    assertThat(temp).isDirectoryNotContaining("glob:**-warm");
  }

  @Test
  @Repeat
  void startsOwnJvmIfServerLacksMemory() throws Exception {
    Run run = runs.run();

    assertThat(run.start("deploy large").isInServer()).isTrue();
    assertThat(run.start("deploy large").isInServer()).isFalse();

    run.execute("verify");
  }

  @Test
  @Repeat
  void startsOwnJvmIfSocketIsImpossible() throws Exception {
    Path deep = Files.createDirectories(temp.resolve("d".repeat(100)));
    Run run = runs.run("-Djava.io.tmpdir=" + deep);

    assertThat(run.start("deploy zookeeper").isInServer()).isFalse();
    assertThat(run.start("reuse zookeeper").isInServer()).isFalse();

    run.execute("verify");
  }

  @Test
  void listsAndStopsReusedCluster() throws Exception {
    Run first = runs.run();
    Run second = runs.run();
    Cluster before = first.start("reuse zookeeper");
    use(before);
    first.kill();

    Cluster after = second.start("reuse zookeeper");

    assertThat(after.bootstrap()).isEqualTo(before.bootstrap());
    assertUnused(after);
    assertThat(second.print("list"))
        .satisfiesExactly(
            server -> assertThat(server).startsWith("warm server: process " + runs.server().pid()),
            cluster ->
                assertThat(cluster).contains("used by 1 run").endsWith(after.folder().toString()));
    second.execute("close");
    runs.awaitWaiting(after);
    assertThat(second.print("stop")).hasSize(2).allMatch(line -> line.contains("used by 0 runs"));
    Until.met(() -> runs.servers().isEmpty());
    assertThat(runs.files()).isEmpty();
  }

  @Test
  @Repeat
  void endsAfterIdleTimeoutOfReusedCluster() throws Exception {
    Run run = runs.run();
    run.start("reuse-briefly zookeeper");
    // The server is never idle while a run uses it.
    Thread.sleep(Duration.ofSeconds(2).toMillis());
    run.execute("verify");

    run.execute("close");

    Until.met(() -> runs.servers().isEmpty());
    assertThat(runs.files()).isEmpty();
  }

  /** Tests that files, threads and memory don't accumulate. Some runs overlap, some are killed. */
  @Test
  @Repeat
  void leaksNothingOverManyRuns() throws Exception {
    int count = TestGroup.SOAK.isSelected() ? 200 : 24;
    Optional<ProcessHandle> server = Optional.empty();
    List<Usage> usage = new ArrayList<>();
    for (int done = 0; done < count; done += 4) {
      Cluster last = runOnce(false);
      runOnce(true);
      Run one = runs.run();
      Run other = runs.run();
      one.send("deploy zookeeper");
      other.send("deploy kraft");
      use(one.cluster());
      other.kill();
      one.exit();
      runs.awaitWaiting(last);
      server = server.or(() -> Optional.of(runs.server()));
      assertThat(runs.servers()).as(runs.logs()).containsExactly(server.get());
      usage.add(Usage.of(server.get()));
    }

    System.out.println("After each fourth of " + count + " runs: " + usage);

    Usage half = usage.get(usage.size() / 2);
    Usage all = usage.get(usage.size() - 1);
    assertThat(all.mebibytes()).isLessThan(half.mebibytes() + 50);
    assertThat(all.threads()).isLessThan(half.threads() + 100);
    assertThat(all.files()).isLessThan(half.files() + 150);
  }

  private Cluster runOnce(boolean isKilled) throws Exception {
    Run run = runs.run();
    Cluster cluster = run.start("deploy zookeeper");
    assertThat(cluster.isInServer()).isTrue();
    assertUnused(cluster);
    use(cluster);
    if (isKilled) {
      run.kill();
    } else {
      run.exit();
    }
    return cluster;
  }

  private record Usage(long mebibytes, long threads, long files) {
    static Usage of(ProcessHandle process) throws IOException {
      Path folder = Path.of("/proc/" + process.pid());
      String status = Files.readString(folder.resolve("status"));
      try (Stream<Path> files = Files.list(folder.resolve("fd"))) {
        return new Usage(number(status, "VmRSS") >> 10, number(status, "Threads"), files.count());
      }
    }

    private static long number(String status, String name) {
      return Long.parseLong(status.replaceFirst("(?s).*" + name + ":\\s*(\\d+).*", "$1"));
    }
  }
}
