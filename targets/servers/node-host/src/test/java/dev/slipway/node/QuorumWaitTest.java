package dev.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class QuorumWaitTest {
  private static final int RESPONSES_DURING_ELECTION = 2;

  @Test
  void waitsForElectionButNotForStoppedServers() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    try (Socket down = new Socket();
        ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      // The socket has the port but doesn't listen.
      down.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      Thread responder = new Thread(() -> respond(server, requests));
      responder.start();

      new QuorumWait(
              "127.0.0.1:%d,127.0.0.1:%d/path"
                  .formatted(down.getLocalPort(), server.getLocalPort()))
          .await();
    }
    assertThat(requests).hasValueGreaterThan(RESPONSES_DURING_ELECTION);
  }

  /** Responds like a server that is ready from the third request on, until the socket is closed. */
  private static void respond(ServerSocket server, AtomicInteger requests) {
    while (!server.isClosed()) {
      try (Socket client = server.accept()) {
        String command =
            new String(client.getInputStream().readNBytes(4), StandardCharsets.US_ASCII);
        if (command.equals("srvr")) {
          String response =
              requests.incrementAndGet() > RESPONSES_DURING_ELECTION
                  ? "Zookeeper version: 3\nMode: follower\n"
                  : "This ZooKeeper instance is not currently serving requests\n";
          client.getOutputStream().write(response.getBytes(StandardCharsets.US_ASCII));
        }
      } catch (IOException e) {
        // The socket is closed, or the client hasn't waited for the response.
      }
    }
  }
}
