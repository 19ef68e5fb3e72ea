package dev.slipway.node.internal.line;

import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/**
 * Writes responses and events to one JVM, as complete lines, also from several threads. Lines to a
 * JVM that has ended are lost.
 */
public final class EventWriter {

  private final PrintStream out;
  private final String channel;

  public EventWriter(OutputStream out) {
    this(new PrintStream(out, true, StandardCharsets.UTF_8), "");
  }

  private EventWriter(PrintStream out, String channel) {
    this.out = out;
    this.channel = channel;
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

  /**
   * Checks whether the JVM still reads, by sending it a line. This detects a killed JVM before the
   * end of its connection has been handled.
   */
  public boolean probeReader() {
    sendHello();
    return !out.checkError();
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
    // {@code println} would use the line separator of the platform, and write it separately from
    // the line.
    out.print((channel.isEmpty() ? "" : Line.of("in", channel) + "\t") + line + "\n");
    out.flush();
  }
}
