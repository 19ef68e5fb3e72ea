package dev.slipway.verify.internal.probe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.admin.internal.request.Countdown;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.ProbeResult.Outcome;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExistingQuorumProbeTest {
  @ParameterizedTest
  @CsvSource({
    "Mode: leader, PASSED",
    "Mode: follower, PASSED",
    "Mode: observer, PASSED",
    "Mode: standalone, PASSED",
    "Mode: read-only, FAILED",
    "This ZooKeeper instance is not currently serving requests, FAILED",
    "srvr is not executed because it is not in the whitelist., INCONCLUSIVE",
    "SSH-2.0-OpenSSH_9.2, INCONCLUSIVE",
    "'', INCONCLUSIVE"
  })
  void derivesOutcomeFromServerResponse(String response, Outcome outcome) throws IOException {
    try (ServerSocket server = serverResponding(response)) {
      assertThat(probed(at(server), TestAccess.DIRECT).outcome()).isEqualTo(outcome);
    }
  }

  @Test
  void keepsFailureIfLaterAttemptsHaveNoResponse() throws IOException {
    try (ServerSocket server = serverResponding("Mode: read-only", "")) {
      assertThat(probed(at(server), TestAccess.DIRECT).outcome()).isEqualTo(Outcome.FAILED);
    }
  }

  @Test
  @DisabledOnOs(value = OS.MAC, disabledReason = "refuses no connection to a bound port")
  void isInconclusiveIfServerIsUnreachable() throws IOException {
    try (Socket unreachable = new Socket()) {
      // The socket has the port but doesn't listen.
      unreachable.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));

      ProbeResult result =
          probed(new Endpoint("127.0.0.1", unreachable.getLocalPort()), TestAccess.DIRECT);

      assertThat(result.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
      assertThat(result.cause()).contains("can't be reached from here: java.net.ConnectException");
    }
  }

  @Test
  void reportsReasonForMissingAccess() {
    ProbeResult result = probed(new Endpoint("zk.zk", 2181), TestAccess.DENIED);

    assertThat(result.outcome()).isEqualTo(Outcome.INCONCLUSIVE);
    assertThat(result.subject()).isEqualTo("zk.zk:2181");
    assertThat(result.cause()).contains("no right to look");
  }

  private static ProbeResult probed(Endpoint server, Access access) {
    List<ProbeResult> results =
        new ExistingQuorumProbe(List.of(server), access).run(Countdown.of(Duration.ofSeconds(4)));
    assertThat(results).hasSize(1);
    return results.get(0);
  }

  private enum TestAccess implements Access {
    DIRECT {
      @Override
      public Endpoint existing(Endpoint server) {
        return server;
      }
    },
    DENIED {
      @Override
      public Endpoint existing(Endpoint server) throws IOException {
        throw new IOException("no right to look");
      }
    };

    @Override
    public Optional<Endpoint> server(int id) {
      return Optional.empty();
    }

    @Override
    public List<Door> doors() {
      return List.of();
    }
  }

  private static Endpoint at(ServerSocket server) {
    return new Endpoint("127.0.0.1", server.getLocalPort());
  }

  /** Returns a server that gives these responses in turn, and then repeats the last. */
  private static ServerSocket serverResponding(String... responses) throws IOException {
    ServerSocket server = socket();
    Thread thread =
        new Thread(() -> {
          try {
            for (int next = 0; ; next = Math.min(next + 1, responses.length - 1)) {
              try (Socket client = server.accept()) {
                client.getInputStream().readNBytes(4);
                client.getOutputStream().write(responses[next].getBytes(StandardCharsets.UTF_8));
              }
            }
          } catch (IOException closed) {
            // The test has closed the socket.
          }
        });
    thread.setDaemon(true);
    thread.start();
    return server;
  }

  private static ServerSocket socket() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }
}
