package dev.slipway.embedded.internal.process;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.system.OperatingSystem;
import dev.slipway.embedded.internal.bundle.ServerBundle;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;

/**
 * The command and environment with which a child JVM is launched.
 *
 * @param name the name of the child in threads, logs and messages
 * @param maxHeap the value of {@code -Xmx}
 * @param jvmOptions further options, after the fixed ones
 * @param onFailure the callback for nodes that end unexpectedly, called on a thread that must not
 *     be blocked
 */
public record ChildLaunch(
    String name,
    ServerBundle bundle,
    ClusterDirectory folder,
    String maxHeap,
    List<String> jvmOptions,
    Consumer<NodeFailure> onFailure)
    implements ChildJvm {

  private static final Logger LOG = Loggers.of(ChildLaunch.class);

  private static final int LAST_JDK_SEEN = 25;

  /**
   * The environment variables that a child inherits. JAVA_TOOL_OPTIONS, KAFKA_OPTS, LOG_DIR and
   * others are left out: they are meant for other programs, and would change the conditions of a
   * test.
   */
  private static final Set<String> INHERITED =
      Set.of(
          "PATH", "HOME", "USER", "LOGNAME", "LANG", "TZ", "TMPDIR", "TEMP", "TMP", "SYSTEMROOT");

  @Override
  public Path hostLog() {
    return hostLog(folder.path(), name);
  }

  public static Path hostLog(Path folder, String name) {
    return folder.resolve(name + "-host.log");
  }

  @Override
  public Process start() throws IOException {
    return start(folder, hostLog());
  }

  /**
   * Launches the JVM.
   *
   * @param home its working folder, which also has its temporary files
   */
  Process start(ClusterDirectory home, Path log) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command(home, bundle.mainClass()))
            .directory(home.path().toFile())
            .redirectError(ProcessBuilder.Redirect.appendTo(log.toFile()));
    restrictEnvironment(builder);
    Process process = builder.start();
    try {
      Stream.of(folder, home).distinct().forEach(its -> its.record(process.toHandle()));
    } catch (RuntimeException e) {
      // Without the record, no later JVM could kill the process.
      process.destroyForcibly();
      throw e;
    }
    if (!OperatingSystem.isWindows()) {
      home.onExit(file -> ExitNotice.send(process, file));
    }
    LOG.debug("Launched {} as process {}", name, process.pid());
    return process;
  }

  /** Refuses a path that {@code java.exe} would read with question marks. */
  private static void requireInCodePage(Path path) {
    Charset codePage = Charset.forName(System.getProperty("sun.jnu.encoding", "UTF-8"));
    if (!codePage.newEncoder().canEncode(path.toString())) {
      throw new IllegalStateException(
          "A child JVM can't use %s, since the code page of Windows (%s) lacks some of its letters.\n  fix: name another folder in dataIn(...), cacheIn(...) or java.io.tmpdir, or turn on UTF-8 in the region settings of Windows"
              .formatted(path, codePage));
    }
  }

  @Override
  public PausedProcessWatchdog guard(Process process) throws IOException {
    return PausedProcessWatchdog.over(process.toHandle(), folder);
  }

  @Override
  public String unexpectedExit(Process process, int code) {
    return "its JVM (process %d) ended with exit code %d".formatted(process.pid(), code);
  }

  static void restrictEnvironment(ProcessBuilder builder) {
    builder
        .environment()
        .keySet()
        .removeIf(variable -> {
          String upper = variable.toUpperCase(Locale.ROOT);
          return !INHERITED.contains(upper) && !upper.startsWith("LC_");
        });
  }

  /** Returns the program {@code java} of this JVM's JDK, which child JVMs use too. */
  static Path java() {
    return Path.of(System.getProperty("java.home"), "bin", "java");
  }

  /**
   * Returns the arguments for a diagnostic option; empty for later JDKs than the tested ones. A
   * later JDK may lack the option, and would not start. So a child has to work without it.
   */
  static List<String> diagnostic(String option) {
    return Runtime.version().feature() <= LAST_JDK_SEEN
        ? List.of("-XX:+UnlockDiagnosticVMOptions", option)
        : List.of();
  }

  List<String> command(ClusterDirectory home, String mainClass) throws IOException {
    if (OperatingSystem.isWindows()) {
      Stream.concat(Stream.of(folder.path(), home.path()), bundle.classPath().stream())
          .forEach(ChildLaunch::requireInCodePage);
    }
    List<String> command = new ArrayList<>();
    command.add(java().toString());
    // Settings for a short-lived JVM: only the fast compiler, no parallel garbage collector, no
    // file for jstat.
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-Xss512k",
            "-Xmx" + maxHeap));
    // The jars are compared with their checksums at each start. Verifying the bytecode of classes
    // that no archive holds takes a quarter of the time of loading them.
    command.addAll(diagnostic("-XX:-BytecodeVerificationRemote"));
    // Standard output is reserved for the protocol. A JVM that has run out of memory must end.
    command.addAll(
        List.of(
            "-XX:+DisplayVMOutputToStderr",
            "-Xlog:disable",
            "-Xlog:all=warning:stderr",
            "-XX:+ErrorFileToStderr",
            "-XX:+ExitOnOutOfMemoryError"));
    command.addAll(
        List.of(
            "-Djava.awt.headless=true",
            "-Dfile.encoding=UTF-8",
            // Compression libraries unpack native libraries to this folder, and a killed JVM does
            // not delete them.
            "-Djava.io.tmpdir=" + home.nativeTemp(),
            // This is the number of attempts to bind an election port that is in use. 0 means no
            // limit (ZooKeeper Administrator's Guide, zookeeper.electionPortBindRetry).
            "-Dzookeeper.electionPortBindRetry=2",
            "-Dzookeeper.admin.enableServer=false"));
    command.addAll(jvmOptions);
    command.add("-cp");
    command.add(
        ClassPathOption.of(
            bundle.classPath(),
            home.path(),
            home.path().relativize(home.childTemp().resolve(name + ".jar"))));
    command.add(mainClass);
    // These are arguments, so that the child can delete the files however early this JVM ends.
    Stream.of(folder, home)
        .distinct()
        .flatMap(its -> its.owned().stream())
        .forEach(path -> command.add(ProtocolLine.of("own", path.toString())));
    folder
        .ownedIfEmpty()
        .ifPresent(path -> command.add(ProtocolLine.of("own-empty", path.toString())));
    return command;
  }
}
