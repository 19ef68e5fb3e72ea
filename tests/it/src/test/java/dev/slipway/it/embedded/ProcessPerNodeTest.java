package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedNode;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the operations that need a separate process for each node. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class ProcessPerNodeTest {
  private EmbeddedDeployment kafka;
  private EmbeddedDeployment shared;

  @BeforeAll
  void launch() {
    kafka =
        Layout.PROCESS_PER_NODE
            .target()
            .deploy(ShortSessionTimeout.cluster("own", 1, 1, kafka -> kafka.topic("sent")));
    shared =
        Layout.ONE_PROCESS
            .target()
            // A test finds the process by the cluster's name in its command line.
            .withoutWarmStart()
            .deploy(ShortSessionTimeout.cluster("shared", 1, 1, kafka -> {}));
  }

  @AfterAll
  void close() {
    kafka.close();
    shared.close();
  }

  @Test
  void killsAndRestartsBroker() {
    EmbeddedNode broker = kafka.broker(0);
    long processes = children("own").count();

    broker.kill();

    assertThat(broker.state()).isEqualTo(EmbeddedNode.State.STOPPED);
    // Windows doesn't show the command lines of processes.
    if (!OS.WINDOWS.isCurrentOs()) {
      assertThat(children("own").count()).isEqualTo(processes - 1);
    }
    broker.kill();
    broker.resume();
    // pause() needs signals.
    if (!OS.WINDOWS.isCurrentOs()) {
      assertThatThrownBy(broker::pause)
          .isInstanceOf(IllegalStateException.class)
          .hasMessage(
              "Can't pause own-broker-0, because the node is stopped.\n  fix: call start() first");
    }

    broker.start();

    // A stop by the user isn't reported as a note.
    assertThat(kafka.verify().orThrow().notes()).isEmpty();
  }

  /** Tests a broker that is still registered, and whose partition moves during the round trip. */
  @Test
  @Repeat
  void doesNotVerifyBrokerThatWasJustKilled() {
    try (EmbeddedDeployment two =
        cluster("two")
            .zookeeper(1)
            .kafka(2)
            .deployTo(EmbeddedTarget.create().oneProcessPerNode())) {
      two.verify().orThrow();
      two.broker(1).kill();

      assertThat(two.verify().failures())
          .extracting(failure -> failure.probe() + " " + failure.subject())
          .contains("round trip CLIENT of broker 1");
    }
  }

  @Test
  void startsAfterInterruptedStart() {
    EmbeddedNode broker = kafka.broker(0);
    broker.stop();

    Thread.currentThread().interrupt();
    assertThatThrownBy(broker::start)
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.INTERRUPTED));
    assertThat(Thread.interrupted()).isTrue();
    broker.start();

    kafka.verify().orThrow();
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void pausesAndResumes() throws Exception {
    EmbeddedNode broker = kafka.broker(0);
    try (KafkaProducer<String, String> producer =
        Clients.producer(kafka.bootstrapServers(), Map.of("acks", "all"))) {
      producer.send(new ProducerRecord<>("sent", "before")).get();

      broker.pause();
      broker.pause();

      assertThat(broker.state()).isEqualTo(EmbeddedNode.State.PAUSED);
      var pending = producer.send(new ProducerRecord<>("sent", "meanwhile"));
      assertThatThrownBy(() -> pending.get(500, TimeUnit.MILLISECONDS))
          .isInstanceOf(java.util.concurrent.TimeoutException.class);

      broker.resume();
      broker.resume();

      assertThat(broker.state()).isEqualTo(EmbeddedNode.State.RUNNING);
      pending.get();
    }
    assertThat(Clients.read(kafka.bootstrapServers(), "sent", 2))
        .containsExactly("before", "meanwhile");
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void stopsPausedNode() {
    EmbeddedNode broker = kafka.broker(0);
    broker.pause();

    broker.stop();

    assertThat(broker.state()).isEqualTo(EmbeddedNode.State.STOPPED);
    broker.start();
    broker.pause();

    broker.kill();

    assertThat(broker.state()).isEqualTo(EmbeddedNode.State.STOPPED);
    broker.start();
    kafka.verify().orThrow();
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill", "pause", "resume"})
  void refusesOperationsOnSharedProcess(String verb) {
    assumeFalse(!verb.equals("kill") && OS.WINDOWS.isCurrentOs(), "Windows has no signals");
    EmbeddedNode broker = shared.broker(0);
    Runnable action =
        switch (verb) {
          case "kill" -> broker::kill;
          case "pause" -> broker::pause;
          default -> broker::resume;
        };

    assertThatThrownBy(action::run)
        .isInstanceOf(IllegalStateException.class)
        .hasMessage(
            "Can't "
                + verb
                + " shared-broker-0, because the node shares its process with 1 other node.\n  fix: use EmbeddedTarget.create().oneProcessPerNode(), or turn on oneProcessPerNode in the annotation");
    assertThat(broker.state()).isEqualTo(EmbeddedNode.State.RUNNING);
  }

  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "doesn't show the command lines of processes")
  void restartsCrashedSharedProcess() throws Exception {
    children("shared").findAny().orElseThrow().destroyForcibly();
    Until.met(
        () -> shared.nodes().stream().allMatch(node -> node.state() == EmbeddedNode.State.STOPPED));

    shared.server(1).start();
    shared.broker(0).start();

    assertThat(shared.verify().orThrow().notes())
        .hasSize(2)
        .allMatch(note -> note.contains("ended with exit code 137"));
  }

  @ParameterizedTest
  @EnumSource
  void stopsAndStartsFromTwoThreads(Layout layout) {
    EmbeddedDeployment cluster = layout == Layout.ONE_PROCESS ? shared : kafka;
    EmbeddedNode node = cluster.broker(0);
    List<CompletableFuture<Void>> rounds = new ArrayList<>();
    for (int i = 0; i < 2; i++) {
      rounds.add(
          CompletableFuture.runAsync(() -> {
            for (int round = 0; round < 2; round++) {
              node.stop();
              node.start();
            }
          }));
    }
    rounds.forEach(CompletableFuture::join);

    assertThat(node.state()).isEqualTo(EmbeddedNode.State.RUNNING);
    cluster.verify().orThrow();
  }

  @Test
  void closesFromSeveralThreads() {
    EmbeddedDeployment third =
        Layout.PROCESS_PER_NODE.target().deploy(cluster("third").zookeeper(1).kafka(1).build());

    Thread closing = new Thread(third::close);
    closing.start();
    assertThatCode(third::close).doesNotThrowAnyException();
    assertThatCode(closing::join).doesNotThrowAnyException();

    assertThat(third.folder()).doesNotExist();
  }

  private static Stream<ProcessHandle> children(String cluster) {
    return ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").contains("/" + cluster + "-"));
  }
}
