package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import org.junit.jupiter.api.Test;

/** Tests the description of a plan and of its problems. */
class PlanDescriptionTest {
  @Test
  void escapesAndTruncatesValues() {
    ClusterSpec spec =
        Samples.kafka(kafka ->
            kafka
                .brokers(1)
                .setting("my.lines", "one\ntwo\u200b")
                .setting("my.list", "x".repeat(5_000)));

    assertThat(Planner.plan(spec, Samples.KUBERNETES).describe())
        .containsPattern("my\\.lines +one\\\\ntwo\\\\u200b +as specified\n")
        .containsPattern("my\\.list +x{200}\\.{3} \\(5000 characters\\) +as specified\n");
  }

  @Test
  void escapesInvisibleCharactersInProblems() {
    ClusterSpec spec =
        Samples.kafka(kafka -> kafka.brokers(1).version("3.9\u200b.2").topic("or\u00a0ders"));

    assertThat(Samples.problems(spec))
        .anySatisfy(problem -> assertThat(problem.value()).isEqualTo("3.9\\u200b.2"))
        .anySatisfy(problem -> assertThat(problem.place()).contains("or\\u00a0ders"));
  }
}
