package dev.slipway.junit5.internal.sharing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class TopicDeletionTest {
  @Test
  void keepsTopicsOnlyOfBrokersOnWindows() {
    assertThat(TopicDeletion.isSafe("Windows 11", "embedded")).isFalse();
    assertThat(TopicDeletion.isSafe("Windows 11", "kubernetes")).isTrue();
    assertThat(TopicDeletion.isSafe("Mac OS X", "embedded")).isTrue();
  }
}
