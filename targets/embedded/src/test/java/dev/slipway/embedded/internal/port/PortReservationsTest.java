package dev.slipway.embedded.internal.port;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.embedded.OtherJvm;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class PortReservationsTest {

  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /**
   * Tests an address that can't be bound for another reason than a port in use: 192.0.2.0/24 is
   * reserved for documentation (RFC 5737).
   */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "other systems reserve ports by file locks")
  void reportsReasonOfFailedReservation() {
    try (PortReservations ports = new PortReservations(new SocketPortHolder("192.0.2.1"))) {
      assertThatThrownBy(ports::any)
          .hasMessageContaining("192.0.2.1")
          .hasMessageContaining("Cannot assign");
      assertThatThrownBy(() -> ports.exactly(45_321))
          .isNotInstanceOf(PortTakenException.class)
          .hasMessageContaining("Port 45321 cannot be reserved: 192.0.2.1:45321: Cannot assign");
    }
  }

  @Tag("thorough")
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "file locks don't keep other sockets from a port")
  void reservesEachPortOnceAcrossProcesses() throws Exception {
    int each = 300;
    List<OtherJvm> others = new ArrayList<>();
    ExecutorService threads = Executors.newFixedThreadPool(4);
    try (PortReservations ports = PortReservations.open()) {
      for (int i = 0; i < 3; i++) {
        others.add(OtherJvm.running(PortProgram.class, each));
      }
      List<Callable<List<Integer>>> tasks = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        tasks.add(() -> {
          List<Integer> reserved = new ArrayList<>();
          for (int n = 0; n < each; n++) {
            reserved.add(ports.any());
          }
          return reserved;
        });
      }
      List<Integer> all = new ArrayList<>();
      for (Future<List<Integer>> reserved : threads.invokeAll(tasks)) {
        all.addAll(reserved.get());
      }
      for (OtherJvm other : others) {
        Arrays.stream(other.line().split(" ", -1)).map(Integer::valueOf).forEach(all::add);
      }
      assertThat(all).hasSize(7 * each).doesNotHaveDuplicates();

      // The kernel never assigns a reserved port to other sockets, neither to listen nor to
      // connect.
      Set<Integer> held = new HashSet<>(all);
      try (ServerSocket server = new ServerSocket(0, 50, LOOPBACK)) {
        for (int i = 0; i < 3000; i++) {
          try (ServerSocket any = new ServerSocket(0, 1, LOOPBACK);
              Socket client = new Socket(LOOPBACK, server.getLocalPort());
              Socket accepted = server.accept()) {
            assertThat(held).doesNotContain(any.getLocalPort(), client.getLocalPort());
            assertThat(accepted.isConnected()).isTrue();
          }
        }
      }
      // A node can listen on its reserved port, also after a restart.
      for (int port : all.subList(0, 20)) {
        for (int restart = 0; restart < 3; restart++) {
          try (ServerSocket node = new ServerSocket(port, 1, LOOPBACK);
              Socket client = new Socket(LOOPBACK, port)) {
            assertThat(client.getPort()).isEqualTo(node.getLocalPort());
          }
        }
      }
    } finally {
      threads.shutdownNow();
      others.forEach(OtherJvm::close);
    }
  }

  @Test
  void reservesRequestedPortForOneCluster() throws Exception {
    try (PortReservations first = PortReservations.open();
        PortReservations second = PortReservations.open()) {
      int port = first.any();

      assertThatThrownBy(() -> second.exactly(port))
          .isInstanceOf(PortTakenException.class)
          .hasMessageContaining("Port " + port)
          .hasMessageContaining("another Slipway cluster");
    }

    try (OtherJvm other = OtherJvm.running(PortProgram.class, 1);
        PortReservations here = PortReservations.open()) {
      int port = Integer.parseInt(other.line());
      assertThatThrownBy(() -> here.exactly(port)).isInstanceOf(PortTakenException.class);

      other.process().destroyForcibly().waitFor();

      assertThat(here.exactly(port)).isEqualTo(port);
    }
  }

  @Test
  void reportsPortInUse() throws Exception {
    try (ServerSocket onLoopback = new ServerSocket(0, 1, LOOPBACK);
        ServerSocket onAll = new ServerSocket(0);
        PortReservations ports = PortReservations.open()) {
      for (ServerSocket foreign : List.of(onLoopback, onAll)) {
        assertThatThrownBy(() -> ports.exactly(foreign.getLocalPort()))
            .isInstanceOf(PortTakenException.class)
            .hasMessageContaining("Port " + foreign.getLocalPort());
      }
    }
  }

  @Test
  void reservesPortsByFileLocks(@TempDir Path temp) {
    UserTempFolder parent = UserTempFolder.in(temp, "tester");
    int port;
    try (PortReservations second = new PortReservations(new FileLockPortHolder(parent))) {
      try (PortReservations first = new PortReservations(new FileLockPortHolder(parent))) {
        port = first.any();

        assertThat(second.any()).isNotEqualTo(port);
        assertThatThrownBy(() -> second.exactly(port)).isInstanceOf(PortTakenException.class);
      }
      assertThat(second.exactly(port)).isEqualTo(port);
    }
  }

  @Test
  void refusesInvalidPort() {
    try (PortReservations ports = PortReservations.open()) {
      assertThatThrownBy(() -> ports.exactly(65_536)).hasMessageContaining("expected: 1-65535");
    }
  }
}
