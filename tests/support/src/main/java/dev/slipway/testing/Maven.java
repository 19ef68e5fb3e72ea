package dev.slipway.testing;

import java.io.File;
import java.nio.file.Path;

/** The Maven installation with which tests build projects. */
public final class Maven {
  private Maven() {}

  /** Returns the program of the Maven that runs the tests, or else that on the {@code PATH}. */
  public static String program() {
    String name = File.separatorChar == '\\' ? "mvn.cmd" : "mvn";
    String home = System.getProperty("maven.home", "");
    return home.isEmpty() ? name : Path.of(home, "bin", name).toString();
  }
}
