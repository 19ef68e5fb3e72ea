package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** Test runs in other JVMs, with a temporary folder and so a warm server of their own. */
final class WarmServerRuns implements AutoCloseable {
  private final Path temp;
  private final List<Run> runs = new CopyOnWriteArrayList<>();

  /**
   * A cluster of a run.
   *
   * @param isTaken whether the server has started it by itself
   * @param children the number of child processes of its run
   */
  record Cluster(
      Path folder,
      String bootstrap,
      String internal,
      String zookeeper,
      boolean isTaken,
      int children) {
    boolean isInServer() {
      return children == 0;
    }
  }

  /** A JVM with {@link WarmServerProgram}. */
  record Run(OtherJvm jvm) {
    void send(String command) throws IOException {
      jvm.process().getOutputStream().write((command + "\n").getBytes(StandardCharsets.UTF_8));
      jvm.process().getOutputStream().flush();
    }

    String ask(String command) throws IOException {
      send(command);
      return jvm.line();
    }

    void execute(String command) throws IOException {
      assertThat(ask(command)).isEqualTo("done");
    }

    Cluster start(String command) throws IOException {
      send(command);
      return cluster();
    }

    Cluster cluster() throws IOException {
      String line = jvm.line();
      assertThat(line).doesNotStartWith("failed");
      String[] fields = line.split("\t", -1);
      return new Cluster(
          Path.of(fields[0]),
          fields[1],
          fields[2],
          fields[3],
          Boolean.parseBoolean(fields[4]),
          Integer.parseInt(fields[5]));
    }

    List<String> print(String command) throws IOException {
      List<String> lines = new ArrayList<>();
      for (String line = ask(command); !line.equals("done"); line = jvm.line()) {
        lines.add(line);
      }
      return lines;
    }

    /** Lets the JVM exit without closing its clusters. */
    void exit() throws Exception {
      jvm.process().getOutputStream().close();
      assertThat(jvm.process().waitFor()).isZero();
    }

    void kill() {
      jvm.close();
    }
  }

  WarmServerRuns(Path temp) {
    this.temp = temp;
  }

  /** Launches a run outside any project. */
  Run run(String... options) throws IOException {
    return launch(List.of(options));
  }

  /** Launches a build in CI, which passes the commands to its run. */
  Run build() throws IOException {
    return launch(List.of(), "build");
  }

  private Run launch(List<String> options, Object... arguments) throws IOException {
    List<String> all = new ArrayList<>(List.of("-Djava.io.tmpdir=" + temp, "-Duser.dir=" + temp));
    all.addAll(options);
    Run run = new Run(OtherJvm.of(WarmServerProgram.class, all, arguments));
    runs.add(run);
    return run;
  }

  /** Returns the running servers of these runs. */
  List<ProcessHandle> servers() {
    return ProcessHandle.allProcesses()
        .filter(process -> process.info().commandLine().orElse("").contains(temp + "/slipway-"))
        .filter(process -> isServer(process.pid()) && OtherJvm.isRunning(process))
        .toList();
  }

  private static boolean isServer(long pid) {
    try {
      return Files.readString(Path.of("/proc/" + pid + "/cmdline")).contains(".WarmHost");
    } catch (IOException ended) {
      return false;
    }
  }

  ProcessHandle server() {
    List<ProcessHandle> all = servers();
    assertThat(all).hasSize(1);
    return all.get(0);
  }

  /** Returns the files and folders in Slipway's temporary folders. */
  List<Path> files() throws IOException {
    List<Path> files = new ArrayList<>();
    try (DirectoryStream<Path> folders = Files.newDirectoryStream(temp, "slipway-*")) {
      for (Path folder : folders) {
        try (Stream<Path> inside = Files.list(folder)) {
          inside.forEach(files::add);
        }
      }
    }
    return files;
  }

  /** Returns the logs of the servers themselves. */
  String logs() throws IOException {
    StringBuilder text = new StringBuilder();
    for (Path folder : files()) {
      if (Files.exists(folder.resolve("server.log"))) {
        text.append(Files.readString(folder.resolve("server.log")));
      }
    }
    return text.toString();
  }

  /** Returns the folders of clusters, except those that are being deleted. */
  List<Path> clusters() throws IOException {
    return files().stream()
        .filter(file -> Files.exists(file.resolve("topics")) && !file.toString().endsWith(".gone"))
        .toList();
  }

  /** Waits until the folder of an ended cluster is gone, and returns that of the waiting one. */
  Path awaitWaiting(Cluster ended) throws Exception {
    Until.met(() -> Files.notExists(ended.folder()) && clusters().size() == 1);
    return clusters().get(0);
  }

  @Override
  public void close() {
    for (Run run : runs) {
      run.jvm().processes().forEach(ProcessHandle::destroyForcibly);
      run.kill();
    }
    for (ProcessHandle server : servers()) {
      server.destroyForcibly();
      Deadline.adaptive(Until.LIMIT)
          .until(Duration.ofMillis(10), () -> !OtherJvm.isRunning(server));
    }
  }
}
