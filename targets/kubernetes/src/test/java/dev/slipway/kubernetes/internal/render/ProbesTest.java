package dev.slipway.kubernetes.internal.render;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.internal.call.access.Until;
import dev.slipway.kubernetes.internal.render.image.ContainerLayout;
import dev.slipway.kubernetes.internal.render.image.NodeAgent;
import dev.slipway.kubernetes.internal.render.image.Probes;
import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands of the probes by running them locally with bash. */
@Timeout(300)
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs a script of pods")
class ProbesTest {
  private static final ServerVersion CURRENT_VERSION = ServerVersion.of("1.31");
  private static final Duration LIMIT = Duration.ofMinutes(3);

  /**
   * The minimum duration of a failing probe, which counts five seconds by a clock of whole ones.
   */
  private static final Duration MIN_DURATION = Duration.ofSeconds(4);

  @Test
  void succeedsOnceNodeIsReady(@TempDir Path folder) throws Exception {
    Path started = folder.resolve("asked");
    Path ready = folder.resolve("serves");
    String command = "why='not yet'; [ -e " + ready + " ] || { touch " + started + "; false; }";
    Process probe = start(new Probes(command, CURRENT_VERSION).readiness());
    Until.isTrue(LIMIT, () -> Files.exists(started));
    assertThat(probe.isAlive()).isTrue();

    Files.createFile(ready);

    assertThat(awaitEnd(probe).exitValue()).isZero();
    assertThat(output(probe)).isEmpty();
  }

  @Test
  void failsWhileFileOfAgentIsEmpty(@TempDir Path folder) throws Exception {
    Path marker = Files.createFile(folder.resolve("catching-up"));
    String command = "true" + NodeAgent.PROBE.replace(ContainerLayout.SCRATCH, folder.toString());

    assertThat(awaitEnd(new ProcessBuilder("bash", "-c", command).start()).exitValue()).isOne();
    Files.delete(marker);
    assertThat(awaitEnd(new ProcessBuilder("bash", "-c", command).start()).exitValue()).isZero();
  }

  @Test
  void reportsServingZooKeeperServerAsReady() throws Exception {
    try (ServerSocket node = startServer("Zookeeper version: 3.9.4\nMode: follower\n")) {
      assertThat(awaitEnd(start(serverProbe(node))).exitValue()).isZero();
    }
  }

  @Test
  void reportsRespondingBrokerAsReady() throws Exception {
    try (ServerSocket node = startServer("\0\0\0\4size")) {
      assertThat(awaitEnd(start(brokerProbe(node))).exitValue()).isZero();
    }
  }

  @Test
  @Tag("thorough")
  void reportsReasonAfterRetries() throws Exception {
    try (ServerSocket notServing =
            startServer("This ZooKeeper instance is not currently serving\n");
        ServerSocket closing = startServer("");
        ServerSocket hanging = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      long begin = System.nanoTime();
      Map<Process, String> reasons =
          Map.of(
              start(serverProbe(notServing)), "This ZooKeeper instance is not currently serving\n",
              start(brokerProbe(closing)), "it does not answer\n",
              start(brokerProbe(hanging)), "it does not answer\n",
              start(serverProbe(hanging)), "it does not answer\n",
              start(readinessProbe("c-broker", 9092, 1)), "nobody listens at port 1\n");

      for (Map.Entry<Process, String> entry : reasons.entrySet()) {
        assertThat(awaitEnd(entry.getKey()).exitValue()).isOne();
        assertThat(output(entry.getKey())).isEqualTo(entry.getValue());
        assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(MIN_DURATION);
      }
    }
  }

  @Test
  void omitsStartupProbeForOldKubernetes() {
    Probes old = new Probes("true", ServerVersion.of("1.21"));
    assertThat(old.startup()).isNull();
    // The next probe begins when this one ends.
    assertThat(old.readiness().getPeriodSeconds()).isEqualTo(5);

    Probes now = new Probes("true", ServerVersion.of("1.22"));
    assertThat(now.startup()).isNotNull();
    assertThat(now.readiness().getPeriodSeconds()).isEqualTo(10);
  }

  private static Probe serverProbe(ServerSocket node) {
    return readinessProbe("c-zookeeper", 2181, node.getLocalPort());
  }

  private static Probe brokerProbe(ServerSocket node) {
    return readinessProbe("c-broker", 9092, node.getLocalPort());
  }

  /** Returns the probe of a workload with a local port instead of the node's. */
  private static Probe readinessProbe(String workload, int nodePort, int port) {
    Probe probe =
        Rendering.find(Rendering.of(Rendering.cluster(1, 1)), StatefulSet.class, workload)
            .getSpec()
            .getTemplate()
            .getSpec()
            .getContainers()
            .get(0)
            .getReadinessProbe();
    probe
        .getExec()
        .getCommand()
        .replaceAll(word -> word.replace(String.valueOf(nodePort), String.valueOf(port)));
    return probe;
  }

  /** Starts a server that sends the same response to every client until it is closed. */
  private static ServerSocket startServer(String response) throws IOException {
    ServerSocket node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    Thread thread = new Thread(() -> respond(node, response));
    thread.setDaemon(true);
    thread.start();
    return node;
  }

  private static void respond(ServerSocket node, String response) {
    while (!node.isClosed()) {
      try (Socket client = node.accept()) {
        client.getOutputStream().write(response.getBytes(US_ASCII));
        client.shutdownOutput();
        client.getInputStream().readAllBytes();
      } catch (IOException expected) {
        // The client has closed its connection, or the test has closed the server.
      }
    }
  }

  private static Process start(Probe probe) {
    try {
      return new ProcessBuilder(probe.getExec().getCommand()).redirectErrorStream(true).start();
    } catch (IOException e) {
      System.err.printf("%n*** NOT RUN: probes of nodes, which need bash: %s ***%n%n", e);
      return Assumptions.abort(e.toString());
    }
  }

  private static Process awaitEnd(Process probe) throws InterruptedException {
    assertThat(probe.waitFor(LIMIT.toSeconds(), TimeUnit.SECONDS)).isTrue();
    return probe;
  }

  private static String output(Process ended) throws IOException {
    return new String(ended.getInputStream().readAllBytes(), US_ASCII);
  }
}
