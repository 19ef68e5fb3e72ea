package dev.slipway.kubernetes.internal.render;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.probe.Plaintext.Met;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.render.StrangerPod.Target;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests the pod that connects to ports from outside the mesh. Its script runs locally with bash.
 */
@Timeout(300)
class StrangerPodTest {
  private static final PortPlan CLIENT = new PortPlan("tcp-client", 2181, "");
  private static final PortPlan PEER = new PortPlan("tcp-peer", 2888, "");

  @Test
  void meetsRestrictedPodSecurityStandard() {
    Pod pod = pod(List.of(new Target("10.0.0.1", NodeRole.ZOOKEEPER, CLIENT)));

    assertThat(pod.getMetadata().getLabels())
        .containsEntry(InternalLabels.STRANGER_TO, "c")
        .doesNotContainKeys(Labels.CLUSTER, Labels.COMPONENT);
    assertThat(pod.getMetadata().getOwnerReferences()).isEmpty();
    assertThat(pod.getSpec().getSecurityContext().getRunAsNonRoot()).isTrue();
    assertThat(pod.getSpec().getSecurityContext().getSeccompProfile().getType())
        .isEqualTo("RuntimeDefault");
    assertThat(pod.getSpec().getVolumes()).isEmpty();
    Container container = pod.getSpec().getContainers().get(0);
    assertThat(container.getSecurityContext().getAllowPrivilegeEscalation()).isFalse();
    assertThat(container.getSecurityContext().getCapabilities().getDrop()).containsExactly("ALL");
  }

  @Test
  void hasDeadlineAndNoRestarts() {
    Pod pod = pod(List.of());

    assertThat(pod.getSpec().getRestartPolicy()).isEqualTo("Never");
    assertThat(pod.getSpec().getActiveDeadlineSeconds()).isPositive();
    // Kubernetes would replace it as a reference to a variable.
    assertThat(pod.getSpec().getContainers().get(0).getCommand())
        .noneMatch(word -> word.contains("$(") || word.contains("$$"));
  }

  @Test
  void parsesPodLog() {
    List<Target> targets = targets(6);

    assertThat(
            StrangerPod.met(
                "3 unreachable\ncontrol answered\n0 answered\n1 closed\n2 open\n4 refused\n",
                targets))
        .containsExactly(
            Met.ANSWERED, Met.REFUSED, Met.HELD_OPEN, Met.UNREACHABLE, Met.REFUSED, Met.UNKNOWN);
  }

  @Test
  void reportsUnknownWithoutNetwork() {
    assertThat(
            StrangerPod.met(
                "control unreachable\n0 refused\n1 unreachable\n2 closed\n3 answered\n",
                targets(4)))
        .containsExactly(Met.UNKNOWN, Met.UNKNOWN, Met.REFUSED, Met.ANSWERED);
    assertThat(StrangerPod.met("0 refused\n", targets(1))).containsExactly(Met.UNKNOWN);
    assertThat(StrangerPod.met("", targets(1))).containsExactly(Met.UNKNOWN);
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "runs a script of pods")
  void distinguishesResponseSilenceAndRefusal() throws Exception {
    try (TestServer control = new TestServer(TestServer::close);
        TestServer server = new TestServer(socket -> send(socket, "Zookeeper version: 3.9.4\n"));
        TestServer broker = new TestServer(socket -> send(socket, "\0\0\0\4size"));
        TestServer waiting = new TestServer(socket -> {});
        TestServer proxy = new TestServer(TestServer::close);
        TestServer resetting = new TestServer(TestServer::reset)) {
      List<Target> targets =
          List.of(
              server.target(NodeRole.ZOOKEEPER, CLIENT),
              broker.target(NodeRole.BROKER, CLIENT),
              waiting.target(NodeRole.ZOOKEEPER, PEER),
              proxy.target(NodeRole.BROKER, CLIENT),
              resetting.target(NodeRole.BROKER, CLIENT),
              new Target("127.0.0.1", NodeRole.BROKER, new PortPlan("tcp-none", 1, "")));

      String log = run(targets, control);

      assertThat(log.lines())
          .containsExactlyInAnyOrder(
              "control closed",
              "0 answered",
              "1 answered",
              "2 open",
              "3 closed",
              "4 closed",
              "5 refused");
      assertThat(server.received()).isEqualTo("srvr\n");
      assertThat(broker.received()).startsWith("\0\0\0\n\0\022\0\0");
      assertThat(control.received()).startsWith("GET / HTTP/1.0\r\n");
    }
  }

  private static List<Target> targets(int count) {
    List<Target> targets = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      targets.add(new Target("10.0.0." + i, NodeRole.ZOOKEEPER, PEER));
    }
    return targets;
  }

  private static Pod pod(List<Target> targets) {
    return StrangerPod.render(
        new RenderContext(
            Planner.plan(Rendering.cluster(1, 1).build(), KubernetesFacts.builder().build()),
            Rendering.CURRENT),
        ProviderSource.of(StrangerPodTest.class.getClassLoader()),
        targets);
  }

  private static String run(List<Target> targets, TestServer control) throws Exception {
    Container container = pod(targets).getSpec().getContainers().get(0);
    List<String> command = new ArrayList<>(container.getCommand());
    command.addAll(container.getArgs());
    ProcessBuilder bash = new ProcessBuilder(command);
    bash.environment().put("KUBERNETES_SERVICE_HOST", "127.0.0.1");
    bash.environment()
        .put("KUBERNETES_SERVICE_PORT", String.valueOf(control.socket.getLocalPort()));
    try {
      Process running = bash.start();
      String log = new String(running.getInputStream().readAllBytes(), US_ASCII);
      running.waitFor();
      return log;
    } catch (IOException e) {
      System.err.printf(
          "%n*** NOT RUN: the script of StrangerPod, which needs bash: %s ***%n%n", e);
      return Assumptions.abort(e.toString());
    }
  }

  private static void send(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(US_ASCII));
  }

  /** Handles a connection after its first bytes. */
  private interface ConnectionHandler {
    void handle(Socket socket) throws IOException;
  }

  /** Listens at a local port until it is closed. */
  private static final class TestServer implements AutoCloseable {
    private final ServerSocket socket = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final BlockingQueue<String> received = new LinkedBlockingQueue<>();
    private final List<Socket> connections = new ArrayList<>();
    private final ConnectionHandler handler;

    TestServer(ConnectionHandler handler) throws IOException {
      this.handler = handler;
      Thread thread = new Thread(this::listen, "listener");
      thread.setDaemon(true);
      thread.start();
    }

    private void listen() {
      try {
        Socket client = socket.accept();
        connections.add(client);
        received.add(readText(client));
        handler.handle(client);
      } catch (IOException expected) {
        // The test has closed the socket.
      }
    }

    /** Reads all bytes up to a pause, since a shell sends text with a line break in two parts. */
    private static String readText(Socket client) throws IOException {
      client.setSoTimeout(2_000);
      StringBuilder text = new StringBuilder();
      byte[] buffer = new byte[100];
      try {
        for (int count; (count = client.getInputStream().read(buffer)) > 0; ) {
          text.append(new String(buffer, 0, count, US_ASCII));
          client.setSoTimeout(500);
        }
      } catch (SocketTimeoutException silent) {
        return text.toString();
      }
      return text.toString();
    }

    String received() throws InterruptedException {
      String text = received.poll(60, TimeUnit.SECONDS);
      return text == null ? "nothing" : text;
    }

    Target target(NodeRole role, PortPlan port) {
      return new Target(
          "127.0.0.1", role, new PortPlan(port.name(), socket.getLocalPort(), port.purpose()));
    }

    static void close(Socket client) throws IOException {
      client.close();
    }

    static void reset(Socket client) throws IOException {
      client.setSoLinger(true, 0);
      client.close();
    }

    @Override
    public void close() throws IOException {
      socket.close();
    }
  }
}
