package dev.slipway.core.internal.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SystemClockTest {
  /** Tests a thread that runs for 3 ms at a time, and then waits for others. */
  @ParameterizedTest
  @CsvSource({"0, 1", "1, 1", "12, 5", "300, 10"})
  void measuresShareOfProcessor(long waitMillis, double slowdown) {
    AtomicLong readings = new AtomicLong();

    double measured =
        SystemClock.measure(() -> {
          long micros = readings.incrementAndGet();
          return micros * 1_000 + micros / 3_000 * waitMillis * 1_000_000;
        });

    assertThat(measured).isCloseTo(slowdown, withinPercentage(10));
  }
}
