package dev.slipway.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.problem.InvalidPlanException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that each node writes the log levels of its own specification. */
class LogLevelTest {
  private static final EmbeddedTarget TARGET = EmbeddedTarget.create();

  private static ClusterSpec brokerWith(Consumer<PodSpec.Builder> pod) {
    return ClusterSpec.builder()
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> kafka.brokers(1).pod(pod))
        .build();
  }

  private static List<String> lines(EmbeddedNode node, String level) throws IOException {
    return Files.readAllLines(node.log()).stream()
        .filter(line -> line.matches("\\S+ " + level + " \\[.*"))
        .toList();
  }

  @Test
  void appliesLevelsToOneNodeOfProcess() throws IOException {
    ClusterSpec spec = brokerWith(pod -> pod.logLevel("root", "debug").logLevel("kafka", "WARN"));

    try (EmbeddedDeployment kafka = TARGET.deploy(spec)) {
      assertThat(lines(kafka.broker(0), "DEBUG"))
          .anyMatch(line -> line.contains("] org.apache.zookeeper."))
          .noneMatch(line -> line.contains("] kafka."));
      assertThat(lines(kafka.broker(0), "INFO")).noneMatch(line -> line.contains("] kafka."));
      assertThat(lines(kafka.server(1), "DEBUG")).isEmpty();
      assertThat(lines(kafka.server(1), "INFO")).isNotEmpty();
    }
  }

  @Test
  void refusesOtherOptionsOfPods() {
    ClusterSpec spec = brokerWith(pod -> pod.logLevel("root", "DEBUG").label("team", "shop"));

    assertThatThrownBy(() -> TARGET.deploy(spec))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("kafka.pod");
  }

  @Test
  @Tag("thorough")
  void appliesLevelsToReusedClusters() throws IOException {
    ClusterSpec spec =
        brokerWith(pod -> pod.logLevel("kafka.server", "DEBUG")).toBuilder()
            .kraft(nodes -> nodes.controllers(1))
            .build();

    for (int run = 0; run < 2; run++) {
      try (EmbeddedDeployment kafka = TARGET.reused(Duration.ofSeconds(10)).deploy(spec)) {
        assertThat(lines(kafka.broker(0), "DEBUG"))
            .isNotEmpty()
            .allMatch(line -> line.contains("] kafka.server."));
        assertThat(
                lines(
                    (EmbeddedNode) kafka.controller(kafka.plan().controllers().get(0).id()),
                    "DEBUG"))
            .isEmpty();
      }
    }
  }

  @Test
  @Tag("thorough")
  void forgetsLevelsOfEarlierDeployment(@TempDir Path folder) throws IOException {
    EmbeddedTarget target = TARGET.dataIn(folder);
    try (EmbeddedDeployment kafka = target.deploy(brokerWith(pod -> pod.logLevel("root", "OFF")))) {
      assertThat(lines(kafka.broker(0), "INFO")).isEmpty();
    }

    try (EmbeddedDeployment kafka = target.deploy(brokerWith(pod -> {}))) {
      assertThat(lines(kafka.broker(0), "INFO")).isNotEmpty();
    }
  }
}
