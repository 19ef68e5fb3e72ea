package dev.slipway.core.json;

import com.fasterxml.jackson.databind.deser.std.StdDelegatingDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.ToStringSerializer;
import com.fasterxml.jackson.databind.util.StdConverter;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.model.TextFormat;
import java.time.Duration;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes and reads durations as ISO 8601 texts, such as {@code PT30S}. */
final class IsoDurations extends SimpleModule {
  private static final long serialVersionUID = 1L;

  IsoDurations() {
    addSerializer(Duration.class, ToStringSerializer.instance);
    addDeserializer(Duration.class, new StdDelegatingDeserializer<>(new Parser()));
  }

  private static final class Parser extends StdConverter<String, Duration> {
    private static final Pattern USUAL = Pattern.compile("(?i)(P?)(\\d{1,9}) ?(MS|[YWDHMS])");

    @Override
    public Duration convert(String text) {
      try {
        return Duration.parse(TextFormat.QUANTITY.normalize(text));
      } catch (DateTimeParseException e) {
        throw new InvalidValueException(
            "duration", "'" + PrintableText.of(text) + "'", expectation(text), e);
      }
    }

    /** Returns the advice, with the same duration if the text has a number and a common unit. */
    private static String expectation(String text) {
      Matcher usual = USUAL.matcher(text.strip());
      if (!usual.matches()) {
        return "an ISO 8601 duration of days, hours, minutes and seconds; PT1H30M is 90 minutes";
      }
      long number = Long.parseLong(usual.group(2));
      String unit = usual.group(3);
      String months = "P" + 31 * number + "D for months of 31 days";
      String inDays = "a duration in days, such as ";
      String iso = "an ISO 8601 duration, such as ";
      return switch (unit.toUpperCase(Locale.ROOT)) {
        case "Y" -> inDays + "P" + 365 * number + "D for years of 365 days";
        case "W" -> inDays + "P" + 7 * number + "D for these weeks";
        case "D" -> iso + "P" + number + "D";
        case "M" ->
            !usual.group(1).isEmpty()
                ? inDays + months + "; PT" + number + "M is minutes"
                : iso
                    + "PT"
                    + number
                    + "M"
                    + (unit.equals("m") ? "" : " for minutes, or " + months);
        case "MS" -> iso + Duration.ofMillis(number);
        default -> iso + "PT" + number + unit.toUpperCase(Locale.ROOT);
      };
    }
  }
}
