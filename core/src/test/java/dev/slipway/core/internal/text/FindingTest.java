package dev.slipway.core.internal.text;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** Tests the two forms of a finding. */
class FindingTest {
  @Test
  void printsValueAndExpectedValue() {
    assertThat(Finding.ofRecord("PLAN-021", false, "port", "0", "1-65535", "use 9092"))
        .hasToString("[PLAN-021] port: 0 (expected: 1-65535)\n      fix: use 9092");
  }

  @Test
  void printsSentencesWithoutValue() {
    assertThat(Finding.ofRecord("PLAN-060", true, "port", "9094", "The port is open.", "use TLS"))
        .hasToString("[PLAN-060] warning: port: The port is open.\n      fix: use TLS");
  }

  @Test
  void keepsFormIfValueEndsWithPeriod() {
    assertThat(Finding.ofRecord("", false, "host", "a.", "a DNS name", "").description())
        .isEqualTo("host: a. (expected: a DNS name)");
  }

  @Test
  void takesFormFromFactoryAndNotFromLastCharacter() {
    assertThat(Finding.of("host", "a", "example.com.", "").description())
        .isEqualTo("host: a (expected: example.com.)");
    assertThat(Finding.of("host", "Is it reachable?", "").description())
        .isEqualTo("host: Is it reachable?");
  }

  @Test
  void doesNotTakeEllipsisForEndOfSentence() {
    assertThat(Finding.ofRecord("", false, "id", "x", "0, 1, ...", "").description())
        .isEqualTo("id: x (expected: 0, 1, ...)");
  }
}
