package dev.slipway.core.internal.time;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeadlineTest {
  private static final Duration LIMIT = Duration.ofSeconds(30);
  private static final Duration INTERVAL = Duration.ofMillis(100);

  private final TestClock clock = new TestClock();
  private final AtomicInteger attempts = new AtomicInteger();

  @ParameterizedTest
  @CsvSource({"true, 1, 30", "true, 5, 150", "true, 10, 300", "false, 1, 30", "false, 10, 30"})
  void extendsOnlyAdaptiveLimitBySlowdown(boolean adapts, double slowdown, int seconds) {
    clock.slowdown = slowdown;

    Deadline polling = new WaitLimit(LIMIT, adapts).start(clock);
    assertThat(polling.until(INTERVAL, () -> false)).isFalse();
    assertThat(polling.elapsed()).isEqualTo(Duration.ofSeconds(seconds));

    Deadline waiting = new WaitLimit(LIMIT, adapts).start(clock);
    assertThatThrownBy(() -> waiting.await(completingAfter(Duration.ofDays(1))))
        .isInstanceOf(TimeoutException.class);
    assertThat(waiting.elapsed()).isEqualTo(Duration.ofSeconds(seconds));
  }

  @Test
  void awaitsSlowResultOnOverloadedMachine() throws Exception {
    clock.slowdown = 5;
    Deadline deadline = adaptive();

    assertThat(deadline.await(completingAfter(Duration.ofSeconds(100)))).isEqualTo("done");
    assertThat(deadline).hasToString("30 s (and 78 s more on a busy machine)");
  }

  @Test
  void countsEachPeriodAtItsOwnLoad() {
    Deadline deadline = adaptive();

    deadline.until(
        INTERVAL,
        () -> {
          // 60 s at a fifth of the speed count as 12 s.
          clock.slowdown = deadline.elapsed().compareTo(Duration.ofSeconds(60)) <= 0 ? 5 : 1;
          return false;
        });

    assertThat(deadline.elapsed()).isEqualTo(Duration.ofSeconds(78));
  }

  /** Tests a caller that blocks in a client for all the time that was left at the start. */
  @Test
  void measuresLoadBeforeItPasses() {
    Deadline deadline = adaptive();
    Duration most = deadline.maxLeft();
    clock.slowdown = 5;

    clock.sleep(deadline.left().toNanos());

    assertThat(deadline.left()).isEqualTo(Duration.ofMinutes(2));
    assertThat(most).isEqualTo(Duration.ofMinutes(5));
    assertThat(WaitLimit.exact(LIMIT).start(clock).maxLeft()).isEqualTo(LIMIT);
  }

  @Test
  void doesNotMeasureLoadInShortWait() {
    assertThat(adaptive().until(INTERVAL, () -> attempts.incrementAndGet() == 10)).isTrue();
    assertThat(clock.measurements).isZero();
  }

  @Test
  void endsWithinBoundsAndStaysPassedUnderAnyLoad() {
    Random random = new Random(1);
    for (int run = 0; run < 200; run++) {
      Duration limit = Duration.ofMillis(1 + random.nextInt(60_000));
      Deadline deadline = WaitLimit.adaptive(limit).start(clock);
      deadline.until(
          Duration.ofMillis(1 + random.nextInt(3_000)),
          () -> {
            clock.slowdown = 1 + random.nextDouble() * (MachineClock.MAX_SLOWDOWN - 1);
            return false;
          });

      assertThat(deadline.elapsed())
          .isBetween(limit, limit.multipliedBy(MachineClock.MAX_SLOWDOWN));
      clock.slowdown = MachineClock.MAX_SLOWDOWN;
      assertThat(deadline.passed()).isTrue();
    }
  }

  @Test
  void countsOnlyTimeWithoutProgress() {
    Deadline deadline = WaitLimit.exact(LIMIT).start(clock);

    deadline.until(
        Duration.ofSeconds(10),
        () -> {
          if (attempts.incrementAndGet() <= 11) {
            deadline.restart();
          }
          return false;
        });

    assertThat(deadline.elapsed()).isEqualTo(Duration.ofSeconds(130));
  }

  @Test
  void halvesTimeThatIsLeft() {
    clock.slowdown = 5;
    Deadline whole = adaptive();
    clock.sleep(Duration.ofSeconds(50).toNanos());

    Deadline half = whole.half();
    half.until(INTERVAL, () -> false);

    assertThat(half.elapsed()).isEqualTo(Duration.ofSeconds(50));
  }

  @Test
  void givesLaterAttemptsMoreTimeWithinExactLimit() {
    clock.slowdown = 5;
    Deadline deadline = WaitLimit.exact(LIMIT).start(clock);
    Duration usual = Duration.ofSeconds(2);

    assertThat(deadline.attemptLimit(usual)).isEqualTo(usual);
    clock.sleep(usual.toNanos());
    assertThat(deadline.attemptLimit(usual)).isEqualTo(Duration.ofSeconds(10));
    clock.sleep(Duration.ofSeconds(25).toNanos());
    assertThat(deadline.attemptLimit(usual)).isEqualTo(Duration.ofSeconds(3));
  }

  @Test
  void pollsAtGrowingIntervals() {
    Deadline deadline = adaptive();
    List<Long> times = new ArrayList<>();

    deadline.poll(
        Duration.ofMillis(400),
        Duration.ofMillis(600),
        () -> times.add(deadline.elapsed().toMillis()),
        added -> times.size() == 5);

    assertThat(times).containsExactly(0L, 400L, 900L, 1_500L, 2_100L);
  }

  @Test
  void attemptsOnceWithoutTime() {
    Deadline passed = WaitLimit.adaptive(Duration.ofSeconds(-1)).start(clock);

    assertThat(passed.poll(INTERVAL, attempts::incrementAndGet, count -> false)).isEqualTo(1);
    assertThat(passed.leftMillis()).isEqualTo(1);
  }

  @Test
  void acceptsLongestDuration() {
    clock.slowdown = 10;
    Deadline deadline = WaitLimit.adaptive(Duration.ofSeconds(Long.MAX_VALUE)).start(clock);
    clock.sleep(Duration.ofDays(3_000).toNanos());

    assertThat(deadline.maxLeft()).isBetween(Duration.ofDays(36_000), Duration.ofDays(36_500));
    assertThat(deadline.leftMillis()).isEqualTo(Integer.MAX_VALUE);
  }

  @Test
  void retriesTransientFailuresAndThrowsLastOne() {
    Deadline.Attempt<String, IOException> failing =
        () -> {
          throw new IOException("attempt " + attempts.incrementAndGet());
        };

    assertThatThrownBy(() -> adaptive().retry(INTERVAL, failing, e -> false))
        .hasMessage("attempt 1");
    assertThatThrownBy(() -> adaptive().retry(Duration.ofSeconds(10), failing, e -> true))
        .hasMessage("attempt 5");
  }

  @Test
  void leavesTimeForLastRequest() {
    Deadline deadline = WaitLimit.exact(Duration.ofSeconds(1)).start(clock);

    assertThatThrownBy(() ->
            deadline.retryRequest(
                () -> {
                  throw new ExecutionException(new IOException(deadline.left().toString()));
                },
                IOException.class::isInstance))
        .hasRootCauseMessage("PT0.3S");
  }

  @Test
  void ignoresResultOfCheckThatRanOutOfTime() {
    Deadline deadline = adaptive();

    String result =
        deadline.check(
            () -> {
              if (attempts.incrementAndGet() < 3) {
                return "not registered";
              }
              clock.sleep(deadline.left().toNanos() - 1);
              return "timeout";
            },
            seen -> false);

    assertThat(result).isEqualTo("not registered");
  }

  @Test
  void endsEachWaitWhenInterrupted() {
    Deadline deadline = Deadline.never();
    Object monitor = new Object();
    Thread.currentThread().interrupt();

    assertThat(deadline.poll(INTERVAL, attempts::incrementAndGet, count -> false)).isEqualTo(1);
    assertThat(Deadline.delay(Duration.ofDays(1))).isFalse();
    synchronized (monitor) {
      assertThat(deadline.await(monitor, () -> false)).isFalse();
    }
    assertThatThrownBy(() -> deadline.await(new CompletableFuture<String>()))
        .hasCauseInstanceOf(InterruptedException.class);
    assertThat(Thread.interrupted()).isTrue();
  }

  private Deadline adaptive() {
    return WaitLimit.adaptive(LIMIT).start(clock);
  }

  private CompletableFuture<String> completingAfter(Duration time) {
    long end = clock.nanos() + time.toNanos();
    return new CompletableFuture<>() {
      @Override
      public String get(long timeout, TimeUnit unit) throws TimeoutException {
        clock.sleep(Math.min(unit.toNanos(timeout), end - clock.nanos()));
        if (clock.nanos() < end) {
          throw new TimeoutException("not yet");
        }
        return "done";
      }
    };
  }

  private static final class TestClock implements MachineClock {
    private long nanos;
    private double slowdown = 1;
    private int measurements;

    @Override
    public long nanos() {
      return nanos;
    }

    @Override
    public void sleep(long time) {
      nanos += time;
    }

    @Override
    public double slowdown() {
      measurements++;
      return slowdown;
    }
  }
}
