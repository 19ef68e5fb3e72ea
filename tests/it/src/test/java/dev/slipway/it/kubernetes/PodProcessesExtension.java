package dev.slipway.it.kubernetes;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.embedded.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.LifecycleMethodExecutionExceptionHandler;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;

/**
 * Ends the {@link PodProcesses} of a test, and adds the state and the last events of each node to a
 * failure. The logs are deleted with the test's folder, and a build prints only the message of a
 * failure at its end.
 */
final class PodProcessesExtension
    implements AfterEachCallback,
        TestExecutionExceptionHandler,
        LifecycleMethodExecutionExceptionHandler {
  private static final Pattern EVENT =
      Pattern.compile("Completed transition|Kafka Server started| SEVERE |^\\S+(Error|Exception)");
  private static final int EVENTS = 3;
  private static final int WIDTH = 200;

  private @Nullable PodProcesses nodes;

  /** Renders a cluster with up to three controllers, without starting a node. */
  PodProcesses create(ClusterSpec spec, Path root) throws IOException {
    nodes = new PodProcesses(spec, root, FreePorts.base(5));
    return nodes;
  }

  @Override
  public void afterEach(ExtensionContext context) {
    if (nodes != null) {
      nodes.close();
    }
  }

  @Override
  public void handleTestExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withState(failure);
  }

  @Override
  public void handleBeforeEachMethodExecutionException(ExtensionContext context, Throwable failure)
      throws Throwable {
    throw withState(failure);
  }

  /** Returns a failure with the state of the nodes, or the given one if that can't be read. */
  Throwable withState(Throwable failure) {
    if (nodes == null) {
      return failure;
    }
    List<String> lines =
        new ArrayList<>(List.of(failure + ", at " + LocalTime.now(ZoneId.systemDefault())));
    try {
      for (var node : nodes.processes().entrySet()) {
        lines.add(node.getKey() + ": " + state(node.getValue()));
        lastEvents(nodes.log(node.getKey())).forEach(line -> lines.add("  " + shortened(line)));
      }
    } catch (IOException e) {
      failure.addSuppressed(e);
      return failure;
    }
    return new AssertionError(String.join("\n", lines), failure);
  }

  /** Returns the status, age, processor time and program of a process. */
  private static String state(Process process) throws IOException {
    return new ProcessBuilder("ps", "-o", "stat=,etime=,time=,comm=", "-p", "" + process.pid())
        .start()
        .inputReader()
        .lines()
        .findFirst()
        .orElse("ended")
        .strip();
  }

  /** Returns the last events of a log, and its last line. */
  private static List<String> lastEvents(Path log) throws IOException {
    List<String> lines = Files.readAllLines(log);
    List<String> last =
        new ArrayList<>(tail(lines.stream().filter(EVENT.asPredicate()).toList(), EVENTS));
    last.addAll(tail(lines, 1));
    return last;
  }

  private static List<String> tail(List<String> lines, int count) {
    return lines.subList(Math.max(0, lines.size() - count), lines.size());
  }

  private static String shortened(String line) {
    return line.substring(0, Math.min(WIDTH, line.length()));
  }
}
