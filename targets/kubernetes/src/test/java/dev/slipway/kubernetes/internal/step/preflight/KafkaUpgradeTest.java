package dev.slipway.kubernetes.internal.step.preflight;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KafkaUpgradeTest {

  @ParameterizedTest
  @CsvSource({
    "3.9.2, 4.3.1, 3.9.2",
    "4.3.0, 4.3.1, 4.3.0",
    "4.3.1 4.0.1 3.9.2 latest, 4.3.1, 3.9.2",
    "4.3.1, 4.3.1, ",
    "3.8.1, 3.9.2, ",
    "3.9.2, 4.0.0, 3.9.2",
    "4.3.1 3.9.2, 3.9.2, ",
    "latest, 4.3.1, ",
    "3.9.2, latest, "
  })
  void beginsAtOldestRunningVersion(String running, String next, String from) {
    assertThat(KafkaUpgrade.of(List.of(running.split(" ", -1)), next))
        .isEqualTo(Optional.ofNullable(from).map(oldest -> new KafkaUpgrade(oldest, next)));
  }

  @ParameterizedTest
  @CsvSource({"apache/kafka:4.3.1, 4.3.1", "own/kafka:4.1-jre, 4.1", "own/kafka:stable, 3.9.2"})
  void prefersTagToSpecifiedVersion(String image, String version) {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("shop")
            .quorum(new CombinedKraft())
            .kafka(KafkaSpec.builder().brokers(1).version("3.9.2").image(image).build())
            .build();

    assertThat(KafkaUpgrade.versionOf(Planner.adopt(spec, KubernetesFacts.builder().build())))
        .isEqualTo(version);
  }

  @ParameterizedTest
  @CsvSource({
    "apache/kafka:4.3.1, 3.9.2, 4.3.1",
    "own/kafka:stable, 3.9.2, 3.9.2",
    "own/kafka:stable, blue, "
  })
  void prefersTagToLabel(String image, String label, String version) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .addToLabels(InternalLabels.VERSION, label)
            .endMetadata()
            .withNewSpec()
            .addNewContainer()
            .withName("proxy")
            .withImage("proxy:3.1.0")
            .endContainer()
            .addNewContainer()
            .withName("kafka")
            .withImage(image)
            .endContainer()
            .endSpec()
            .build();

    assertThat(KafkaUpgrade.versionOf(pod, "kafka")).isEqualTo(Optional.ofNullable(version));
  }
}
