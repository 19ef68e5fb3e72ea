package dev.slipway.kubernetes.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.MachineClock;
import dev.slipway.core.internal.time.Stopwatch;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TurnTest {

  /** All values are seconds. An event at -1 never happens, and others happen repeatedly. */
  @ParameterizedTest
  @CsvSource({
    "300, 15, 16, 24",
    "300, 15, 45, 53",
    "300, 60, 149, 157",
    "300, 1, -1, 11",
    "300, 15, -1, 53",
    "300, 60, -1, 150",
    "300, -1, -1, 150",
    "4, -1, -1, 8"
  })
  void endsAfterProgressOrBoundedWait(int limit, int compared, int firstWrite, int end) {
    ManualClock clock = new ManualClock();
    Turn turn = new Turn(Stopwatch.start(clock), Duration.ofSeconds(limit));

    for (int second = 0; second <= end; second++) {
      if (compared >= 0 && second >= compared) {
        turn.endComparison();
      }
      if (firstWrite >= 0 && second >= firstWrite) {
        turn.noteWrite();
      }
      assertThat(turn.isOver()).as("after %d s", second).isEqualTo(second == end);
      clock.sleep(Duration.ofSeconds(1).toNanos());
    }
  }

  private static final class ManualClock implements MachineClock {
    private long now;

    @Override
    public long nanos() {
      return now;
    }

    @Override
    public void sleep(long nanos) {
      now += nanos;
    }

    @Override
    public double slowdown() {
      return 1;
    }
  }
}
