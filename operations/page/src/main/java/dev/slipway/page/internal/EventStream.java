package dev.slipway.page.internal;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.sun.net.httpserver.HttpExchange;
import dev.slipway.core.internal.time.Deadline;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;

/**
 * Sends the latest value of each name to browsers, as server-sent events. A slow browser skips
 * values and delays nothing else.
 */
final class EventStream {
  /** The longest time without a write. Only a write detects that a browser has closed the page. */
  private static final Duration HEARTBEAT = Duration.ofMillis(500);

  private final JsonFactory json = new JsonFactory();
  private final Map<String, Map<String, Object>> latest = new HashMap<>();
  private int browsers;
  private boolean closed;

  /** Publishes a value that consists of maps, collections, texts, whole numbers and booleans. */
  synchronized void publish(String name, Object value) {
    latest.put(name, Map.of("name", name, "value", value));
    notifyAll();
  }

  /**
   * Publishes the reason why a value can't be read, with the former value if there is one.
   *
   * @param isTemporary whether this only follows from a broker that is down
   */
  synchronized void publishError(String name, String reason, boolean isTemporary) {
    Map<String, Object> event =
        new HashMap<>(Map.of("name", name, isTemporary ? "stale" : "error", reason));
    Optional.ofNullable(latest.get(name))
        .map(former -> former.get("value"))
        .ifPresent(value -> event.put("value", value));
    latest.put(name, event);
    notifyAll();
  }

  /** Removes a value that is out of date. */
  synchronized void remove(String name) {
    latest.remove(name);
  }

  /** Writes events until the browser or this stream is closed. */
  void serve(HttpExchange exchange, Runnable connected) throws IOException {
    addBrowsers(1);
    try {
      connected.run();
      LoopbackServer.respond(exchange, "text/event-stream", new byte[0]);
      Writer out = new OutputStreamWriter(exchange.getResponseBody(), StandardCharsets.UTF_8);
      Set<Map<String, Object>> sent = new HashSet<>();
      while (!isClosed()) {
        for (Map<String, Object> event : awaitOthers(sent)) {
          out.write("data: ");
          try (JsonGenerator generator =
              json.createGenerator(out).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET)) {
            write(event, generator);
          }
          out.write("\n\n");
        }
        out.write(":\n");
        out.flush();
      }
    } finally {
      addBrowsers(-1);
    }
  }

  /** Returns the events that differ from the sent ones, and replaces these. */
  private synchronized List<Map<String, Object>> awaitOthers(Set<Map<String, Object>> sent) {
    await(() -> !sent.containsAll(latest.values()), Deadline.exact(HEARTBEAT));
    List<Map<String, Object>> others =
        latest.values().stream().filter(event -> !sent.contains(event)).toList();
    sent.clear();
    sent.addAll(latest.values());
    return others;
  }

  /** Responds with a value as JSON. */
  void respond(HttpExchange exchange, Object value) throws IOException {
    ByteArrayOutputStream body = new ByteArrayOutputStream();
    try (JsonGenerator generator = json.createGenerator(body)) {
      write(value, generator);
    }
    LoopbackServer.respond(exchange, "application/json", body.toByteArray());
  }

  /** Writes a value without an ObjectMapper, whose initialization would delay the test. */
  private static void write(Object value, JsonGenerator out) throws IOException {
    if (value instanceof Map<?, ?> map) {
      out.writeStartObject();
      for (Map.Entry<?, ?> entry : map.entrySet()) {
        out.writeFieldName(entry.getKey().toString());
        write(entry.getValue(), out);
      }
      out.writeEndObject();
    } else if (value instanceof Collection<?> elements) {
      out.writeStartArray();
      for (Object element : elements) {
        write(element, out);
      }
      out.writeEndArray();
    } else {
      out.writeObject(value);
    }
  }

  private synchronized void addBrowsers(int count) {
    browsers += count;
    notifyAll();
  }

  synchronized boolean hasBrowsers() {
    return browsers > 0 && !closed;
  }

  /**
   * Waits for a condition that changes with an event or with the browsers. Returns false at the
   * limit, after an interrupt, and if the stream is closed.
   */
  synchronized boolean await(BooleanSupplier condition, Deadline limit) {
    return limit.await(this, () -> closed || condition.getAsBoolean()) && !closed;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  synchronized void close() {
    closed = true;
    notifyAll();
  }
}
