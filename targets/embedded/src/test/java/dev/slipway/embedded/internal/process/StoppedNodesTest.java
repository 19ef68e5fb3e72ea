package dev.slipway.embedded.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.embedded.FourLetterWord;
import dev.slipway.embedded.Until;
import dev.slipway.testing.Repeat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Tests nodes that are stopped, paused or killed in any state. */
@Tag("thorough")
class StoppedNodesTest {
  /** The JVMs that earlier test classes have left for a warm start. */
  private final List<ProcessHandle> others = ProcessHandle.current().children().toList();

  @Test
  @Repeat
  void restartsKilledBroker(@TempDir Path temp) throws Exception {
    try (TestCluster cluster =
        TestCluster.prepare(temp, TestCluster.Layout.JVM_PER_NODE, 1, 2).up()) {
      cluster.host("kafka-1").kill();
      TestCluster.get(cluster.start("kafka-1"));

      cluster.awaitBrokers(2);
      assertThat(cluster.failures).isEmpty();
    }
  }

  @Test
  void stopsBrokerAfterZooKeeper(@TempDir Path temp) throws Exception {
    try (TestCluster cluster = TestCluster.prepare(temp, TestCluster.Layout.ONE_JVM, 1, 1).up()) {
      cluster.stop("zk-0");

      cluster.stop("kafka-0");

      TestCluster.get(cluster.start("zk-0"));
      TestCluster.get(cluster.start("kafka-0"));
      cluster.awaitBrokers(1);
    }
  }

  @Test
  @Repeat
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void pausesAndResumes(@TempDir Path temp) throws Exception {
    try (TestCluster cluster =
        TestCluster.prepare(temp, TestCluster.Layout.JVM_PER_NODE, 1, 0).up()) {
      cluster.awaitQuorum();
      NodeProcess server = cluster.host("zk-0");
      int port = cluster.clientPort("zk-0");

      server.pause();
      assertThatThrownBy(() -> FourLetterWord.srvr(port)).hasMessageContaining("timed out");
      server.resume();

      FourLetterWord.awaitServing(port);
      assertThat(ownChildren().map(ProcessHandle::pid)).containsExactlyElementsOf(cluster.pids());
    }
    assertThat(temp).isEmptyDirectory();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void closesWhilePaused(@TempDir Path temp) throws Exception {
    TestCluster cluster = TestCluster.prepare(temp, TestCluster.Layout.JVM_PER_NODE, 1, 0).up();
    cluster.host("zk-0").pause();

    cluster.close();

    assertThat(ownChildren()).isEmpty();
    assertThat(temp).isEmptyDirectory();
  }

  @Test
  void stopsANodeThatIsStarting(@TempDir Path temp) throws Exception {
    try (TestCluster cluster = TestCluster.prepare(temp, TestCluster.Layout.ONE_JVM, 1, 1)) {
      Future<?> start = cluster.start("kafka-0");
      Until.met(() ->
          Files.exists(cluster.log("kafka-0"))
              && Files.readString(cluster.log("kafka-0")).contains("Waiting until connected"));

      cluster.stop("kafka-0");

      assertThatThrownBy(() -> TestCluster.get(start))
          .hasMessageContaining("stopped while it was starting");
      TestCluster.get(cluster.start("zk-0"));
      TestCluster.get(cluster.start("kafka-0"));
      assertThat(cluster.failures).isEmpty();
    }
  }

  private Stream<ProcessHandle> ownChildren() {
    return ProcessHandle.current().children().filter(child -> !others.contains(child));
  }
}
