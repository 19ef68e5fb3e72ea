package dev.slipway.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import java.nio.file.Files;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CleanupTest {
  @BeforeEach
  void reset() {
    RecordingTarget.reset();
  }

  @Test
  void startsNothingWithoutAnAnnotatedTest() {
    Set<ProcessHandle> before = children();
    Set<String> threads = threads();

    JupiterRunner.assertPassed(1, JupiterRunner.run(Plain.class));

    assertThat(RecordingTarget.EVENTS).isEmpty();
    // Processes and threads of earlier tests may end at this moment.
    assertThat(children()).isSubsetOf(before);
    assertThat(threads()).isSubsetOf(threads);
  }

  static class Plain {
    @Test
    void one() {}
  }

  @Test
  void leavesNoProcessNoFolderAndNoThread() throws Exception {
    Set<ProcessHandle> before = children();
    Set<String> threads = threads();

    JupiterRunner.run(Map.of("slipway.warm-start", "false"), PassesAndFails.class);

    assertThat(RecordingTarget.LAUNCHED)
        .singleElement()
        .satisfies(
            kafka -> assertThat(Files.exists(((EmbeddedDeployment) kafka).folder())).isFalse());
    Until.met(() -> before.containsAll(children()));
    Until.met(() -> threads.containsAll(threads()));
  }

  @SlipwayCluster
  static class PassesAndFails {
    @Test
    void passes(Producer<String, String> producer, Topic topic) {
      assertThat(producer.partitionsFor(topic.name())).hasSize(1);
    }

    @Test
    void fails(Producer<String, String> producer, Deployment kafka) {
      assertThat(producer.partitionsFor("none")).as(kafka.plan().name()).isEmpty();
      throw new AssertionError("as it is to be");
    }
  }

  private static Set<ProcessHandle> children() {
    return ProcessHandle.current().descendants().collect(Collectors.toSet());
  }

  /**
   * Returns the names of the threads of Kafka and Slipway, since those of the JDK change at any
   * time.
   */
  private static Set<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .map(Thread::getName)
        .filter(name -> name.contains("kafka") || name.contains("slipway"))
        .collect(Collectors.toSet());
  }
}
