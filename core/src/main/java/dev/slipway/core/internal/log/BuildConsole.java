package dev.slipway.core.internal.log;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.Charset;

/** Prints text on the console of the program, or of the build that runs the tests. */
public final class BuildConsole {
  /** The standard error of the process. Gradle shows it, and hides {@code System.err} of tests. */
  private static final PrintStream OF_PROCESS =
      new PrintStream(new FileOutputStream(FileDescriptor.err), true, Charset.defaultCharset());

  private BuildConsole() {}

  /** Checks whether Gradle has started this JVM for tests. */
  public static boolean isOfGradle() {
    return System.getProperty("org.gradle.test.worker") != null;
  }

  /** Prints a text and a line break to standard error. */
  public static void println(String text) {
    (isOfGradle() ? OF_PROCESS : System.err).println(text);
  }
}
