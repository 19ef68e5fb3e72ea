package dev.slipway.embedded.internal.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A line of the protocol between parent and child. Its fields are escaped and separated by tabs.
 */
public final class ProtocolLine {

  private ProtocolLine() {}

  public static String of(String... fields) {
    return Stream.of(fields).map(ProtocolLine::escaped).collect(Collectors.joining("\t"));
  }

  public static List<String> fields(String line) {
    return Arrays.stream(line.split("\t", -1)).map(String::translateEscapes).toList();
  }

  private static String escaped(String field) {
    return field
        .replace("\\", "\\\\")
        .replace("\t", "\\t")
        .replace("\n", "\\n")
        .replace("\r", "\\r");
  }

  /** Returns the ids of brokers as one field. */
  public static String ids(List<Integer> brokers) {
    return brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
  }

  /** Writes a line to a process in one piece, so that several threads can send lines. */
  static void send(Process receiver, String... fields) throws IOException {
    receiver.getOutputStream().write((of(fields) + "\n").getBytes(StandardCharsets.UTF_8));
    receiver.getOutputStream().flush();
  }
}
