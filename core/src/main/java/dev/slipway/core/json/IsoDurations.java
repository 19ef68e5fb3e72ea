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
    private static final Pattern USUAL = Pattern.compile("(\\d{1,9}) ?([DHMS])");

    @Override
    public Duration convert(String text) {
      try {
        return Duration.parse(TextFormat.QUANTITY.normalize(text));
      } catch (DateTimeParseException e) {
        throw new InvalidValueException(
            "duration",
            "'" + PrintableText.of(text) + "'",
            "an ISO 8601 duration, such as " + example(text),
            e);
      }
    }

    /**
     * Returns the same duration in ISO 8601 if the text has a number and a common unit, otherwise
     * {@code PT30S}.
     */
    private static String example(String text) {
      Matcher usual = USUAL.matcher(text.strip().toUpperCase(Locale.ROOT));
      if (!usual.matches()) {
        return "PT30S";
      }
      return (usual.group(2).equals("D") ? "P" : "PT") + usual.group(1) + usual.group(2);
    }
  }
}
