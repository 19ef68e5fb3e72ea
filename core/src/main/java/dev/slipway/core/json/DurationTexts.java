package dev.slipway.core.json;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdScalarDeserializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdScalarSerializer;
import dev.slipway.core.internal.text.Durations;
import dev.slipway.core.internal.text.InvalidValueException;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.TextFormat;
import java.io.IOException;
import java.time.Duration;

/**
 * Reads durations such as {@code 30s} and {@code PT30S}. It writes ISO 8601, unless the writer has
 * the attribute {@link #SHORT}.
 */
final class DurationTexts extends SimpleModule {
  static final String SHORT = "short durations";

  private static final long serialVersionUID = 1L;

  DurationTexts() {
    addSerializer(Duration.class, new Writer());
    addDeserializer(Duration.class, new Reader());
  }

  private static final class Writer extends StdScalarSerializer<Duration> {
    private static final long serialVersionUID = 1L;

    Writer() {
      super(Duration.class);
    }

    @Override
    public void serialize(Duration time, JsonGenerator json, SerializerProvider provider)
        throws IOException {
      json.writeString(
          provider.getAttribute(SHORT) == null ? time.toString() : Durations.format(time));
    }
  }

  private static final class Reader extends StdScalarDeserializer<Duration> {
    private static final long serialVersionUID = 1L;

    Reader() {
      super(Duration.class);
    }

    @Override
    public Duration deserialize(JsonParser json, DeserializationContext context)
        throws IOException {
      if (!json.currentToken().isScalarValue()) {
        return (Duration) context.handleUnexpectedToken(Duration.class, json);
      }
      String written = json.getText();
      String text = TextFormat.QUANTITY.normalize(written);
      return Durations.parse(text)
          .orElseThrow(() ->
              new InvalidValueException(
                  "duration", "'" + PrintableText.of(written) + "'", Durations.expectation(text)));
    }
  }
}
