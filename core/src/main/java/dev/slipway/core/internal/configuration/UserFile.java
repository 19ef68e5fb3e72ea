package dev.slipway.core.internal.configuration;

import dev.slipway.core.internal.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;

/**
 * The properties that a user has set for all runs on a computer, in {@code
 * ~/.config/slipway/slipway.properties}.
 *
 * @param properties the properties with their values unchanged; empty if the file doesn't exist
 */
record UserFile(Path path, Map<String, String> properties) {

  /**
   * Reads the file.
   *
   * @throws IllegalArgumentException if the file exists and can't be read
   */
  static UserFile read(Map<String, String> environment, String home) {
    Optional<Path> folder = UserFolder.of(environment, home, "XDG_CONFIG_HOME", ".config");
    Path path =
        folder.orElse(Path.of("~", ".config")).resolve("slipway").resolve("slipway.properties");
    // Some users have no home folder, and some may not enter it.
    if (folder.isEmpty() || !Files.exists(path)) {
      return new UserFile(path, Map.of());
    }
    Properties properties = new Properties();
    try (InputStream content = Files.newInputStream(path)) {
      properties.load(new StringReader(UserText.ofProperties(path.toString(), content)));
    } catch (IOException e) {
      throw new IllegalArgumentException(
          path + ": can't be read: " + e + " (expected: a readable text file)", e);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          path + ": " + e.getMessage() + " (expected: \\\\ for each backslash)", e);
    }
    Map<String, String> all = new TreeMap<>();
    properties.stringPropertyNames().forEach(name -> all.put(name, properties.getProperty(name)));
    return new UserFile(path, all);
  }
}
