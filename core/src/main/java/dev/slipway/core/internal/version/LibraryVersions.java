package dev.slipway.core.internal.version;

import dev.slipway.core.internal.log.SystemLoggers;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/**
 * Names the libraries of the application that Slipway doesn't support. A cluster starts
 * nevertheless, since many tests use no function that needs them.
 */
public final class LibraryVersions {
  private static final String JACKSON = "com.fasterxml.jackson.core";
  private static final String JACKSON_BOM =
      "import com.fasterxml.jackson:jackson-bom of 2.15 or later";
  private static final Version MIN_JACKSON = new Version(2, 15, 0);
  private static final Version MIN_CLIENTS = new Version(3, 1, 0);

  /** The release of Confluent Platform that has {@link #MIN_CLIENTS}. */
  private static final Version MIN_CONFLUENT = new Version(7, 1, 0);

  private static final Version MIN_SLF4J = new Version(1, 7, 0);
  private static final AtomicBoolean IS_CHECKED = new AtomicBoolean();

  private LibraryVersions() {}

  /** Logs the warnings at the first call. It doesn't use SLF4J, which may have no provider. */
  public static void warnOnce() {
    if (!IS_CHECKED.getAndSet(true)) {
      for (String warning : warnings(LibraryVersions.class.getClassLoader())) {
        SystemLoggers.of(LibraryVersions.class).log(System.Logger.Level.WARNING, warning);
      }
    }
  }

  static List<String> warnings(ClassLoader loader) {
    List<String> warnings = new ArrayList<>();
    Artifact.read(loader, "org.apache.kafka:kafka-clients", "kafka/kafka-version.properties")
        .flatMap(clients ->
            below(
                clients,
                clients.text().matches(".*-(ccs|ce)") ? MIN_CONFLUENT : MIN_CLIENTS,
                "upgrade it; injected clients and verify() fail with this version"))
        .ifPresent(warnings::add);
    Artifact.withClass(loader, "org.slf4j", "slf4j-api", "org/slf4j/Logger.class")
        .flatMap(api -> below(api, MIN_SLF4J, "upgrade it").or(() -> ignoredProvider(api, loader)))
        .ifPresent(warnings::add);
    Optional<Artifact> databind = jackson(loader, "databind", "databind/ObjectMapper");
    databind.flatMap(found -> below(found, MIN_JACKSON, JACKSON_BOM)).ifPresent(warnings::add);
    // jackson-databind needs at least its own version of the other parts.
    databind.ifPresent(found ->
        Stream.of(
                jackson(loader, "core", "core/JsonFactory"),
                jackson(loader, "annotations", "annotation/JsonProperty"))
            .flatMap(Optional::stream)
            .flatMap(part ->
                below(
                    part,
                    found.version(),
                    JACKSON_BOM + ", since jackson-databind has " + found.text())
                    .stream())
            .forEach(warnings::add));
    return warnings;
  }

  /** Names an API of SLF4J 1.7 that logs nothing, since the only provider needs 2.0. */
  private static Optional<String> ignoredProvider(Artifact api, ClassLoader loader) {
    if (api.version().major() > 1
        || loader.getResource("org/slf4j/impl/StaticLoggerBinder.class") != null
        || loader.getResource("META-INF/services/org.slf4j.spi.SLF4JServiceProvider") == null) {
      return Optional.empty();
    }
    return Optional.of(
        "Your SLF4J provider logs nothing, since %s %s in %s ignores providers for SLF4J 2.0\n  fix: declare org.slf4j:slf4j-api of 2.0 or later"
            .formatted(api.name(), api.text(), api.place()));
  }

  private static Optional<Artifact> jackson(ClassLoader loader, String part, String type) {
    return Artifact.withClass(
        loader, JACKSON, "jackson-" + part, "com/fasterxml/jackson/" + type + ".class");
  }

  private static Optional<String> below(Artifact artifact, Version min, String fix) {
    return artifact.version().compareTo(min) >= 0
        ? Optional.empty()
        : Optional.of(
            "Slipway doesn't support %s %s in %s (expected: %d.%d or later)\n  fix: %s"
                .formatted(
                    artifact.name(),
                    artifact.text(),
                    artifact.place(),
                    min.major(),
                    min.minor(),
                    fix));
  }
}
