package dev.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class GcOverheadLimitTest {

  /** Returns the first second in which a steady load exceeds the limit, or -1. */
  private static int exceededAfter(int collectionsPerSecond, int millisPerSecond, double used) {
    GcOverheadLimit limit = new GcOverheadLimit();
    return IntStream.range(0, 60)
        .filter(second ->
            limit.isExceeded(
                new GcOverheadLimit.Sample(
                    1000L * second,
                    (long) collectionsPerSecond * second,
                    (long) millisPerSecond * second,
                    used)))
        .findFirst()
        .orElse(-1);
  }

  @Test
  void isExceededByConstantCollectionsOfFullHeap() {
    assertThat(exceededAfter(5, 900, 0.99)).isEqualTo(4);
  }

  @Test
  void acceptsFullHeapWithTimeForWork() {
    assertThat(exceededAfter(5, 500, 0.99)).isEqualTo(-1);
  }

  @Test
  void acceptsCollectionsThatFreeMemory() {
    assertThat(exceededAfter(5, 900, 0.6)).isEqualTo(-1);
  }

  @Test
  void acceptsPauseDuringCollection() {
    GcOverheadLimit limit = new GcOverheadLimit();
    for (int second = 0; second < 10; second++) {
      assertThat(limit.isExceeded(new GcOverheadLimit.Sample(1000L * second, 0, 0, 0.99)))
          .isFalse();
    }

    assertThat(limit.isExceeded(new GcOverheadLimit.Sample(70_000, 1, 60_000, 0.99))).isFalse();
  }
}
