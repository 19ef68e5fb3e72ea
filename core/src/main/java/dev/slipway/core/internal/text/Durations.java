package dev.slipway.core.internal.text;

import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads and writes the durations of documents, flags and properties, such as {@code 1h30m}. */
public final class Durations {
  private static final List<Unit> UNITS =
      List.of(
          new Unit("d", ChronoUnit.DAYS),
          new Unit("h", ChronoUnit.HOURS),
          new Unit("m", ChronoUnit.MINUTES),
          new Unit("s", ChronoUnit.SECONDS),
          new Unit("ms", ChronoUnit.MILLIS));

  private static final Pattern SHORT =
      Pattern.compile(
          UNITS.stream()
              .map(unit -> "(?:(\\d{1,18})" + unit.symbol + ")?")
              .collect(Collectors.joining("", "(?=.)", "")));

  private static final Pattern ONE_NUMBER = Pattern.compile("(P?)(\\d{1,9}) ?([a-zA-Z]*)");

  private record Unit(String symbol, ChronoUnit length) {}

  private Durations() {}

  /**
   * Parses whole numbers with the units {@code d}, {@code h}, {@code m}, {@code s} and {@code ms}
   * in this order, or ISO 8601, which can be negative. The result is empty for any other text.
   */
  public static Optional<Duration> parse(String text) {
    Matcher parts = SHORT.matcher(text);
    try {
      if (!parts.matches()) {
        return Optional.of(Duration.parse(text));
      }
      Duration sum = Duration.ZERO;
      for (int i = 0; i < UNITS.size(); i++) {
        String number = parts.group(i + 1);
        sum = number == null ? sum : sum.plus(Long.parseLong(number), UNITS.get(i).length);
      }
      return Optional.of(sum);
    } catch (DateTimeParseException | ArithmeticException invalid) {
      return Optional.empty();
    }
  }

  /**
   * Returns what is expected in place of a text that {@link #parse} refuses. It has the same
   * duration if the text has one number and a common unit.
   */
  public static String expectation(String text) {
    String any = "a number with the unit d, h, m, s or ms, such as 60s, 7d or 1h30m";
    Matcher parts = ONE_NUMBER.matcher(text);
    if (!parts.matches()) {
      return any;
    }
    long number = Long.parseLong(parts.group(2));
    String unit = parts.group(3);
    String lead = "a number with the unit d, h, m, s or ms, such as ";
    String months = 31 * number + "d for months of 31 days";
    return switch (unit.toLowerCase(Locale.ROOT)) {
      case "" -> lead + number + "s for seconds, or " + number + "ms for milliseconds";
      case "y", "year", "years" -> lead + 365 * number + "d for years of 365 days";
      case "mo", "month", "months" -> lead + months;
      case "w", "week", "weeks" -> lead + 7 * number + "d";
      case "d", "day", "days" -> lead + number + "d";
      case "h", "hour", "hours" -> lead + number + "h";
      case "m" -> lead + number + "m" + (unit.equals("m") ? "" : " for minutes, or " + months);
      case "min", "minute", "minutes" -> lead + number + "m";
      case "s", "sec", "second", "seconds" -> lead + number + "s";
      case "ms" -> lead + number + "ms";
      default -> any;
    };
  }

  /** Returns the short form of a duration, or ISO 8601 if it has none. */
  public static String format(Duration time) {
    if (time.isNegative() || time.toNanosPart() % 1_000_000 != 0) {
      return time.toString();
    }
    long[] numbers = {
      time.toDays(),
      time.toHoursPart(),
      time.toMinutesPart(),
      time.toSecondsPart(),
      time.toMillisPart()
    };
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < numbers.length; i++) {
      if (numbers[i] > 0) {
        text.append(numbers[i]).append(UNITS.get(i).symbol);
      }
    }
    return text.isEmpty() ? "0s" : text.toString();
  }
}
