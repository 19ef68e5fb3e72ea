package dev.slipway.kubernetes.internal.step.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ServerPlan;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

class ZooKeeperQuorumStatusTest {
  private static final Duration LIMIT = Duration.ofMinutes(1);

  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "refuses no connection to a bound port")
  void reportsLeaderAndUnavailableServers() throws IOException {
    try (Socket down = new Socket();
        ServerSocket leader =
            startServer("Zookeeper version: 3.9.4\nMode: leader\nNode count: 5\n");
        ServerSocket notServing =
            startServer("This ZooKeeper instance is not currently serving requests\n")) {
      List<Endpoint> endpoints =
          List.of(endpointOf(leader), endpointOf(notServing), unusedEndpoint(down));

      ZooKeeperQuorumStatus status =
          ZooKeeperQuorumStatus.at(
              List.of(server(1), server(2), server(3), server(5)),
              name -> !name.equals("zk-5"),
              id -> FourLetterWord.status(endpoints.get(id - 1), LIMIT));

      assertThat(status.leader()).hasValue(1);
      assertThat(status.silent()).containsOnlyKeys("zk-2", "zk-3", "zk-5");
      assertThat(status.silent().get("zk-2")).contains("not currently serving requests");
      assertThat(status.silent().get("zk-3")).contains("it does not respond: java.net.ConnectExc");

      assertThat(status.silent().get("zk-5")).contains("its pod is not ready");
    }
  }

  private static ServerPlan server(int id) {
    Endpoint endpoint = new Endpoint("zk", 2181);
    return new ServerPlan(
        id, "zk-" + id, endpoint, endpoint, endpoint, "/data", new ConfigFile("c", List.of()));
  }

  private static Endpoint endpointOf(ServerSocket socket) {
    return new Endpoint("127.0.0.1", socket.getLocalPort());
  }

  private static Endpoint unusedEndpoint(Socket holder) throws IOException {
    holder.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    return new Endpoint("127.0.0.1", holder.getLocalPort());
  }

  private static ServerSocket startServer(String response) throws IOException {
    ServerSocket server = socket();
    Thread thread =
        new Thread(() -> {
          try (Socket client = server.accept()) {
            client.getInputStream().readNBytes(4);
            client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
          } catch (IOException closed) {
            // The test has closed the socket.
          }
        });
    thread.setDaemon(true);
    thread.start();
    return server;
  }

  private static ServerSocket socket() throws IOException {
    return new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
  }
}
