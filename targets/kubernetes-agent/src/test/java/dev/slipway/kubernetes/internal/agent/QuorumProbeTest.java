package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class QuorumProbeTest {
  @Test
  void reachesZooKeeperBehindSidecarThatInspectsFiveBytes() throws Exception {
    try (ServerSocket sidecar = new ServerSocket(0, 2, InetAddress.getLoopbackAddress())) {
      FutureTask<String> received =
          new FutureTask<>(() -> {
            try (Socket client = sidecar.accept()) {
              byte[] first = client.getInputStream().readNBytes(5);
              client.getOutputStream().write('Z');
              return new String(first, StandardCharsets.US_ASCII);
            }
          });
      new Thread(received, "sidecar").start();

      assertThat(QuorumProbe.responds("localhost:" + sidecar.getLocalPort(), true, -1)).isTrue();
      assertThat(received.get()).startsWith("srvr");
    }
  }
}
