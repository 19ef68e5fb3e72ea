package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class EpochSearchTest {

  /**
   * The start offsets of the epochs of a log that ends at 30. Its last leader has written nothing.
   */
  private static final NavigableMap<Integer, Long> STARTS =
      new TreeMap<>(Map.of(0, 0L, 1, 4L, 5, 10L, 900, 20L, 903, 30L));

  private int requests;

  private String search(NavigableMap<Integer, Long> starts, long offset, int guess) {
    EpochSearch search = new EpochSearch(offset, guess);
    for (requests = 0; !search.isDone() && requests < 99; requests++) {
      int epoch = search.next();
      assertThat(epoch).isNotNegative();
      search.accept(
          starts.ceilingKey(epoch) == null
              ? OptionalLong.empty()
              : OptionalLong.of(
                  Optional.ofNullable(starts.higherEntry(epoch))
                      .map(Map.Entry::getValue)
                      .orElse(30L)));
    }
    return search.position().map(LogPosition::toString).orElse("none");
  }

  @Test
  void findsEpochOfEachRecordFromAnyGuess() {
    for (long offset = 1; offset <= 30; offset++) {
      long record = offset - 1;
      int epoch =
          STARTS.entrySet().stream()
              .filter(start -> start.getValue() <= record)
              .mapToInt(Map.Entry::getKey)
              .max()
              .orElseThrow();
      for (int guess : List.of(-1, 0, 1, 3, 5, 899, 900, 903, 5_000)) {
        assertThat(search(STARTS, offset, guess)).isEqualTo(offset + " in epoch " + epoch);
        assertThat(requests).isLessThanOrEqualTo(guess == epoch ? 2 : 22);
      }
    }
  }

  @Test
  void tellsLogWithoutEpochsFromTruncatedOne() {
    assertThat(search(new TreeMap<>(), 7, 3)).isEqualTo("7 in epoch -1");
    assertThat(search(STARTS, 31, 3)).isEqualTo("none");
  }
}
