package dev.slipway.embedded.internal.process;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SeekableByteChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the last lines of a log, without the frames of stack traces and Kafka's lists of all
 * settings, which would leave no space for other lines.
 */
public final class LogTail {

  private static final int MAX_LINES = 25;
  private static final int MAX_BYTES = 64 * 1024;
  private static final String STACK_FRAME = "\tat ";
  private static final Pattern SETTING = Pattern.compile("\t[\\w.-]+ = .*");
  private static final Pattern ERROR = Pattern.compile("^\\S+ SEVERE \\[.*?] \\S+ - (.+)$");

  private LogTail() {}

  /** Returns the last lines, or one line with the reason why the log can't be read. */
  public static List<String> of(Path log) {
    return of(log, MAX_LINES);
  }

  /** Returns at most this many of the last lines, like {@link #of(Path)}. */
  public static List<String> of(Path log, int max) {
    List<String> lines = end(log);
    return lines.subList(Math.max(0, lines.size() - max), lines.size());
  }

  /** Returns the last error in the last part of the log, without time and thread. */
  public static Optional<String> lastError(Path log) {
    return end(log).stream()
        .map(ERROR::matcher)
        .filter(Matcher::find)
        .map(error -> error.group(1))
        .reduce((earlier, later) -> later);
  }

  private static List<String> end(Path log) {
    try (SeekableByteChannel channel = Files.newByteChannel(log)) {
      channel.position(Math.max(0, channel.size() - MAX_BYTES));
      ByteBuffer end = ByteBuffer.allocate(MAX_BYTES);
      while (end.hasRemaining() && channel.read(end) >= 0) {
        // Read until the end of the file.
      }
      return StandardCharsets.UTF_8
          .decode(end.flip())
          .toString()
          .lines()
          .filter(line -> !line.startsWith(STACK_FRAME) && !SETTING.matcher(line).matches())
          .toList();
    } catch (IOException e) {
      return List.of("(no log: " + e + ")");
    }
  }
}
