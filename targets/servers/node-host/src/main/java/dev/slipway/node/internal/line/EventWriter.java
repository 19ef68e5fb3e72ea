package dev.slipway.node.internal.line;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Writes responses and events to one JVM, as complete lines, also from several threads. Lines to a
 * JVM that has ended are lost.
 */
public final class EventWriter {

  private final Consumer<String> out;
  private final String channel;

  /** Creates a writer that passes each line, without its end, to a consumer. */
  public EventWriter(Consumer<String> out) {
    this(out, "");
  }

  private EventWriter(Consumer<String> out, String channel) {
    this.out = out;
    this.channel = channel;
  }

  public static EventWriter to(OutputStream stream) {
    PrintStream out = new PrintStream(stream, true, StandardCharsets.UTF_8);
    return new EventWriter(line -> {
      // {@code println} would use the line separator of the platform, and write it separately
      // from the line.
      out.print(line + "\n");
      out.flush();
    });
  }

  /** Returns a writer for one of the clusters that share this connection. */
  public EventWriter in(String name) {
    return new EventWriter(out, name);
  }

  /** Returns the name of the channel; empty for the connection itself. */
  public String channel() {
    return channel;
  }

  public void sendHello() {
    send(Line.of("hello", Long.toString(ProcessHandle.current().pid())));
  }

  public void sendDone(String request, String... answer) {
    send(
        Line.of(
            Stream.concat(Stream.of("done", request), Stream.of(answer)).toArray(String[]::new)));
  }

  public void sendError(String request, String reason) {
    send(Line.of("error", request, reason));
  }

  public void sendFailure(String nodeId, String reason, boolean isOutOfMemory) {
    send(Line.of("failed", nodeId, reason, Boolean.toString(isOutOfMemory)));
  }

  private void send(String line) {
    out.accept((channel.isEmpty() ? "" : Line.of("in", channel) + "\t") + line);
  }
}
