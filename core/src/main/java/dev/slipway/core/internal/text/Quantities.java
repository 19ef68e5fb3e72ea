package dev.slipway.core.internal.text;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;

/** Writes counts and durations as people write them. */
public final class Quantities {
  private Quantities() {}

  /** Returns {@code 1 broker} or {@code 3 brokers}. */
  public static String count(long count, String noun) {
    return count(count, noun, noun + "s");
  }

  /** Returns a count with a noun whose plural is irregular. */
  public static String count(long count, String singular, String plural) {
    return count + " " + (count == 1 ? singular : plural);
  }

  /** Returns a configured duration exactly, such as {@code 7 days} or {@code 1 min 30 s}. */
  public static String duration(Duration time) {
    List<String> parts = new ArrayList<>();
    boolean negative = time.isNegative();
    Duration size =
        time.toSeconds() == Long.MIN_VALUE ? Duration.ofSeconds(Long.MAX_VALUE) : time.abs();
    if (size.toDays() > 0) {
      parts.add(count(size.toDays(), "day"));
    }
    if (size.toHoursPart() > 0) {
      parts.add(size.toHoursPart() + " h");
    }
    if (size.toMinutesPart() > 0) {
      parts.add(size.toMinutesPart() + " min");
    }
    if (size.toSecondsPart() > 0) {
      parts.add(size.toSecondsPart() + " s");
    }
    if (size.toNanosPart() > 0) {
      parts.add(
          BigDecimal.valueOf(size.toNanosPart(), 6).stripTrailingZeros().toPlainString() + " ms");
    }
    return parts.isEmpty() ? "0 s" : (negative ? "-" : "") + String.join(" ", parts);
  }

  /**
   * Returns a measured time, shortened as in {@code 40 ms}, {@code 5.4 s} and {@code 2 min 3 s}.
   */
  public static String elapsed(Duration time) {
    if (time.toSeconds() < 1) {
      return time.toMillis() + " ms";
    }
    return time.toMinutes() < 1
        ? time.toSeconds() + "." + time.toMillisPart() / 100 + " s"
        : duration(time.truncatedTo(ChronoUnit.SECONDS));
  }

  /** Returns a measured size, such as {@code 3 KiB} or {@code 120 MiB}. */
  public static String bytes(long bytes) {
    return bytes < (1 << 20) ? ((bytes + 1023) >> 10) + " KiB" : (bytes >> 20) + " MiB";
  }
}
