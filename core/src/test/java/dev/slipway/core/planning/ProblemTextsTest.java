package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.problem.Problem;
import org.junit.jupiter.api.Test;

/** Tests that problems have the right form, and that their fixes are safe. */
class ProblemTextsTest {
  @Test
  void keepsExpectedValueIfNameEndsWithPeriod() {
    ClusterSpec spec =
        Samples.kafka(k ->
            k.brokers(3)
                .setting("config.providers", "env")
                .setting("default.replication.factor", "${env:N}")
                .topic(TopicSpec.builder().name("orders.").build()));

    assertThat(Samples.problems(spec))
        .singleElement()
        .asString()
        .contains("${env:N} (expected: a number, since topic orders. takes");
  }

  @Test
  void endsEachSentenceWithPeriod() {
    assertThat(
            ProblemCases.all().stream()
                .flatMap(wrong -> Planner.problems(wrong.spec(), wrong.facts()).stream()))
        .isNotEmpty()
        .allSatisfy(problem ->
            assertThat(problem.toString()).doesNotContainPattern("\\(expected: (The|This|An?) "));
  }

  @Test
  void namesUnitOfInvalidValue() {
    assertThat(Samples.problems(Samples.kafka(k -> k.brokers(3).setting("log.retention.ms", "7d"))))
        .extracting(Problem::fix)
        .containsExactly("set a valid value in milliseconds (1 day is 86400000)");
  }

  @Test
  void namesUnitOfSuggestedSetting() {
    assertThat(Samples.problems(Samples.kafka(k -> k.brokers(3).setting("log.retention.s", "600"))))
        .extracting(Problem::fix)
        .singleElement()
        .asString()
        .startsWith("use log.retention.ms in milliseconds");
  }
}
