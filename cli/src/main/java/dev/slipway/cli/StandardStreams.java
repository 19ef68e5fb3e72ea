package dev.slipway.cli;

import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.function.BooleanSupplier;

/**
 * The standard streams, in UTF-8.
 *
 * @param out the stream for results
 * @param err the stream for progress, warnings and failures
 * @param isTerminal tells whether a person can respond to a question
 */
record StandardStreams(
    InputStream in, PrintWriter out, PrintWriter err, BooleanSupplier isTerminal) {
  static StandardStreams standard() {
    return new StandardStreams(
        System.in,
        writer(FileDescriptor.out),
        writer(FileDescriptor.err),
        StandardStreams::hasTerminal);
  }

  private static PrintWriter writer(FileDescriptor descriptor) {
    return new PrintWriter(new FileOutputStream(descriptor), true, StandardCharsets.UTF_8);
  }

  /** From JDK 22 to 24, redirected streams have a console too. */
  @SuppressWarnings("SystemConsoleNull")
  private static boolean hasTerminal() {
    Console console = System.console();
    try {
      return console != null && (Boolean) Console.class.getMethod("isTerminal").invoke(console);
    } catch (ReflectiveOperationException beforeJdk22) {
      return true;
    }
  }
}
