package dev.slipway.cli;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Objects;
import java.util.Properties;

/** The version and the commit from which the command was built. */
final class Version {

  private Version() {}

  static String[] lines() {
    Properties build = new Properties();
    try (InputStream file =
        Objects.requireNonNull(Version.class.getResourceAsStream("version.properties"))) {
      build.load(file);
    } catch (IOException e) {
      throw new UncheckedIOException("The version of the command can't be read.", e);
    }
    return new String[] {
      "slipway " + build.getProperty("version") + " (commit " + build.getProperty("commit") + ")"
    };
  }
}
