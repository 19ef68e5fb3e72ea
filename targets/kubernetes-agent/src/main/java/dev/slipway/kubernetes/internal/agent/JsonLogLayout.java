package dev.slipway.kubernetes.internal.agent;

import java.time.Instant;
import org.apache.log4j.Layout;
import org.apache.log4j.spi.LoggingEvent;
import org.jspecify.annotations.Nullable;

/**
 * A layout for Log4j 1 that writes one JSON object in each line. Its own layouts can't escape
 * texts.
 */
public final class JsonLogLayout extends Layout {
  @Override
  public String format(LoggingEvent event) {
    String[] exception = event.getThrowableStrRep();
    return "{\"time\":"
        + quoted(Instant.ofEpochMilli(event.getTimeStamp()))
        + ",\"level\":"
        + quoted(event.getLevel())
        + ",\"logger\":"
        + quoted(event.getLoggerName())
        + ",\"thread\":"
        + quoted(event.getThreadName())
        + ",\"message\":"
        + quoted(event.getRenderedMessage())
        + ",\"exception\":"
        + quoted(exception == null ? "" : String.join("\n", exception))
        + "}\n";
  }

  private static String quoted(@Nullable Object value) {
    String text = String.valueOf(value);
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char character = text.charAt(i);
      if (character == '"' || character == '\\') {
        json.append('\\').append(character);
      } else if (character == '\n') {
        json.append("\\n");
      } else if (character < ' ') {
        json.append(String.format("\\u%04x", (int) character));
      } else {
        json.append(character);
      }
    }
    return json.append('"').toString();
  }

  @Override
  public boolean ignoresThrowable() {
    return false;
  }

  @Override
  public void activateOptions() {}
}
