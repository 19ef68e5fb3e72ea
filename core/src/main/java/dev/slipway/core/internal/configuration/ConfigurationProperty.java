package dev.slipway.core.internal.configuration;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * A setting of a test run or of a user that Slipway reads, with its type, default and description.
 *
 * @param <T> the type of its value
 * @see RunSettings
 */
public final class ConfigurationProperty<T> {
  static final String PREFIX = "slipway.";

  /**
   * Matches quotes around a value: shells of Windows and properties files keep them as a part of
   * it.
   */
  private static final Pattern QUOTES = Pattern.compile("^[\"']|[\"']$");

  /** The target that runs the clusters of JUnit tests. */
  public static final ConfigurationProperty<String> TARGET =
      new ConfigurationProperty<>(
          "target",
          ValueType.text("the name of a target"),
          "embedded",
          "Where the clusters of JUnit tests run: `embedded`, `k3s`, `kubernetes`, `strimzi`, or a custom target");

  /** A switch that leaves the clusters of a session running for the next test run. */
  public static final ConfigurationProperty<Boolean> REUSE =
      new ConfigurationProperty<>(
          "reuse",
          ValueType.flag(),
          false,
          "Whether the next test run reuses the clusters of a session");

  /** The time for which the embedded clusters of a session run on after it. */
  public static final ConfigurationProperty<Duration> LINGER =
      new ConfigurationProperty<>(
          "linger",
          ValueType.duration(),
          Duration.ofSeconds(10),
          "How long the embedded clusters of a session run after it, if the JVM continues");

  /**
   * A switch that keeps configuration, logs and data of an embedded cluster after a failed test.
   */
  public static final ConfigurationProperty<Boolean> KEEP_ON_FAILURE =
      new ConfigurationProperty<>(
          "keep-on-failure",
          ValueType.flag(),
          false,
          "Whether configuration, logs and data of an embedded cluster are kept if a test fails");

  /**
   * The use of a class-data archive (CDS) by embedded clusters: use and create it, only use it, or
   * neither.
   */
  public static final ConfigurationProperty<String> ARCHIVE =
      new ConfigurationProperty<>(
          "archive",
          ValueType.onOffOr("prepared"),
          "on",
          "Whether embedded clusters use a class-data archive and create a missing one (`on`), only use one (`prepared`), or neither (`off`)");

  /** A switch that keeps the child JVM of an embedded cluster for the next one. */
  public static final ConfigurationProperty<Boolean> WARM_START =
      new ConfigurationProperty<>(
          "warm-start",
          ValueType.flag(),
          true,
          "Whether embedded clusters use the warm server, and the child JVMs of earlier clusters");

  /** A switch that lets the embedded brokers of fixtures respond early to an idle fetch request. */
  public static final ConfigurationProperty<Boolean> EARLY_FETCH_RESPONSE =
      new ConfigurationProperty<>(
          "early-fetch-response",
          ValueType.flag(),
          true,
          "Whether the embedded brokers of fixtures respond early to a consumer's idle fetch request if another request waits behind it");

  /** A switch that adapts the file operations of embedded brokers to Windows. */
  public static final ConfigurationProperty<Boolean> WINDOWS_ADAPTATION =
      new ConfigurationProperty<>(
          "windows-adaptation",
          ValueType.flag(),
          true,
          "Whether embedded brokers on Windows are adapted, so that they can delete topics and log segments");

  /** The folder with further versions of Kafka for embedded clusters. */
  public static final ConfigurationProperty<String> SERVERS =
      new ConfigurationProperty<>(
          "servers",
          ValueType.text("a folder"),
          "",
          "A folder with the jars of further versions of Kafka for embedded clusters");

  /** The version of Kafka for embedded clusters whose specification has the default. */
  public static final ConfigurationProperty<String> KAFKA_VERSION =
      new ConfigurationProperty<>(
          "kafka-version",
          ValueType.text("a version of Kafka"),
          "",
          "The version of Kafka for embedded clusters whose specification has the default version");

  /** A switch that serves a web page for each cluster of JUnit tests. */
  public static final ConfigurationProperty<Boolean> PAGE =
      new ConfigurationProperty<>(
          "page", ValueType.flag(), false, "Whether each cluster of JUnit tests has a web page");

  /** The time for opening the page after the first failed test of a run. */
  public static final ConfigurationProperty<Duration> PAGE_WAIT =
      new ConfigurationProperty<>(
          "page-wait",
          ValueType.duration(),
          Duration.ofSeconds(15),
          "How long the first failed test of a run waits for a browser, if its cluster has a page");

  /** The image of the k3s container for JUnit tests. */
  public static final ConfigurationProperty<String> K3S_IMAGE =
      new ConfigurationProperty<>(
          "k3s.image",
          ValueType.text("an image of k3s"),
          "rancher/k3s:v1.36.3-k3s1",
          "The image of the container in which the target `k3s` runs JUnit tests");

  private final String name;
  private final ValueType<T> type;
  private final T defaultValue;
  private final String description;

  private ConfigurationProperty(
      String shortName, ValueType<T> type, T defaultValue, String description) {
    this.name = PREFIX + shortName;
    this.type = type;
    this.defaultValue = defaultValue;
    this.description = description;
  }

  static List<ConfigurationProperty<?>> all() {
    return List.of(
        TARGET,
        REUSE,
        LINGER,
        KEEP_ON_FAILURE,
        PAGE,
        PAGE_WAIT,
        ARCHIVE,
        WARM_START,
        EARLY_FETCH_RESPONSE,
        WINDOWS_ADAPTATION,
        SERVERS,
        KAFKA_VERSION,
        K3S_IMAGE);
  }

  /** Returns the name, such as {@code slipway.k3s.image}. */
  public String name() {
    return name;
  }

  /** Returns the default value. */
  public T defaultValue() {
    return defaultValue;
  }

  String description() {
    return description;
  }

  /**
   * Returns the environment variable for the name of a property, such as {@code SLIPWAY_K3S_IMAGE}.
   */
  static String variable(String name) {
    return name.replace('.', '_').replace('-', '_').toUpperCase(Locale.ROOT);
  }

  /**
   * Parses a value.
   *
   * @param place the source of the value, for the message
   * @throws IllegalArgumentException if the value is invalid
   */
  T parsed(String place, String text) {
    return type.reader()
        .apply(QUOTES.matcher(text).replaceAll(""))
        .orElseThrow(() ->
            new IllegalArgumentException(
                "%s: %s (expected: %s)".formatted(place, text, type.expected())));
  }

  @Override
  public String toString() {
    return name;
  }
}
