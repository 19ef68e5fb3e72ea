package dev.slipway.core.internal.version;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * An artifact on the class path.
 *
 * @param text the version with its suffix, such as {@code 7.5.2.redhat-00001}
 * @param version the major and the minor version
 */
public record Artifact(String name, String text, Version version, String place) {
  public static Optional<Artifact> of(String name, String text, String place) {
    return Version.of(text.replaceFirst("^(\\d+\\.\\d+).*", "$1"))
        .map(version -> new Artifact(name, text, version, place));
  }

  /** Returns an artifact whose jar has Maven's descriptor. */
  public static Optional<Artifact> find(ClassLoader loader, String group, String name) {
    return read(
        loader, group + ":" + name, "META-INF/maven/" + group + "/" + name + "/pom.properties");
  }

  /** Returns an artifact whose version is in a properties file. */
  static Optional<Artifact> read(ClassLoader loader, String name, String descriptor) {
    URL url = loader.getResource(descriptor);
    if (url == null) {
      return Optional.empty();
    }
    Properties properties = new Properties();
    try (InputStream file = url.openStream()) {
      properties.load(file);
    } catch (IOException e) {
      throw new UncheckedIOException(url + ": can't be read", e);
    }
    return of(
        name,
        properties.getProperty("version", ""),
        url.toString().replaceAll("^jar:|!?/" + Pattern.quote(descriptor), ""));
  }
}
