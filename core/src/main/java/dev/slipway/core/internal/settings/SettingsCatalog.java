package dev.slipway.core.internal.settings;

import dev.slipway.core.internal.version.KafkaRelease;
import dev.slipway.core.internal.version.Version;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * All settings in one kind of configuration file of one server version. Immutable.
 *
 * <p>The lists are generated from the server's jars and compared with them in every build. A lookup
 * uses a hash table; only {@link #nearest} searches all names. Data that is rarely needed is
 * created on demand, since the first plan in a JVM has to wait for the catalog.
 *
 * <p>Plug-ins may read their own settings from a broker's configuration. Names with a prefix that
 * Kafka reserves for plug-ins count as known. Others, such as the settings of a metrics reporter,
 * don't; therefore an unknown name of a broker or a ZooKeeper server is reported as a warning.
 * Kafka always refuses unknown settings of a topic.
 */
public final class SettingsCatalog {
  private static final String LISTENER_PREFIX = "listener.name.";

  private final String version;
  private final Map<String, Setting> settings;
  private final Set<String> prefixes;

  SettingsCatalog(String version, List<Setting> settings, Set<String> prefixes) {
    Map<String, Setting> byName = new HashMap<>();
    for (Setting setting : settings) {
      if (byName.put(setting.name(), setting) != null) {
        throw new IllegalArgumentException(
            "The settings catalog lists " + setting.name() + " twice.");
      }
    }
    this.version = version;
    this.settings = Map.copyOf(byName);
    this.prefixes = Set.copyOf(prefixes);
  }

  /** Returns the settings in {@code server.properties} of a Kafka 3.9 broker. */
  public static SettingsCatalog kafkaBroker() {
    return KafkaBroker.CATALOG;
  }

  /**
   * Returns the settings in {@code server.properties} of a broker or a KRaft controller.
   *
   * @param version the version of Kafka, such as {@code 4.3.1}; the catalog is that of 4.3 for all
   *     versions since 4.0, and that of 3.9 for others
   */
  public static SettingsCatalog kafkaBroker(String version) {
    return Version.isSinceFour(version) ? KafkaFourBroker.CATALOG : KafkaBroker.CATALOG;
  }

  /** Returns the settings of a topic in Kafka 3.9. */
  public static SettingsCatalog kafkaTopic() {
    return KafkaTopic.CATALOG;
  }

  /**
   * Returns the settings of a topic.
   *
   * @param version the version of Kafka, as for {@link #kafkaBroker(String)}
   */
  public static SettingsCatalog kafkaTopic(String version) {
    return Version.isSinceFour(version) ? KafkaFourTopic.CATALOG : KafkaTopic.CATALOG;
  }

  /**
   * Returns the keys in {@code zoo.cfg} of a ZooKeeper 3.9 server: those that it parses, and those
   * that it passes on as a system property {@code zookeeper.<key>}. Settings from system properties
   * with other names, such as {@code jute.maxbuffer}, can't be set in that file and are unknown
   * here.
   */
  public static SettingsCatalog zooKeeper() {
    return ZooKeeper.CATALOG;
  }

  /**
   * Returns the version of the server from which the catalog was generated, such as {@code 3.9.2}.
   */
  public String version() {
    return version;
  }

  /** Returns all names in alphabetical order, without those that are known only by a prefix. */
  public Set<String> names() {
    return new TreeSet<>(settings.keySet());
  }

  /**
   * Returns the setting with a name; empty for names that are known only by a prefix. The setting
   * of a broker may apply to one listener: {@code listener.name.external.ssl.keystore.password},
   * {@code listener.name.external.plain.sasl.jaas.config}.
   */
  public Optional<Setting> find(String name) {
    String base = base(name);
    return Optional.ofNullable(settings.get(base))
        .map(setting -> base.equals(name) ? setting : setting.withName(name));
  }

  /**
   * Returns whether the server reads this setting, or a plug-in may read it because it has a known
   * prefix.
   */
  public boolean knows(String name) {
    if (settings.containsKey(name)) {
      return true;
    }
    for (String prefix : prefixes) {
      if (name.length() > prefix.length() && name.startsWith(prefix)) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns the most similar name: one with the same letters in another case or with other
   * separators, as in the environment variable {@code KAFKA_NUM_IO_THREADS}, otherwise the one with
   * the fewest edits. Empty if no name is similar. The result is deterministic.
   */
  public Optional<String> nearest(String name) {
    return settings.containsKey(name)
        ? Optional.of(name)
        : new NameSuggestion(settings.keySet()).to(name);
  }

  /**
   * Checks a value. References to a configuration provider ({@code ${env:PORT}}) and values of
   * unknown settings are never rejected.
   *
   * @return the expected value, such as {@code a 32-bit integer >= 1}, if the server would
   *     certainly refuse this one; otherwise empty
   */
  public Optional<String> rejectionOf(String name, @Nullable String value) {
    return Optional.ofNullable(settings.get(base(name)))
        .map(ValueRule::of)
        .filter(rule -> !rule.accepts(value))
        .map(ValueRule::expected);
  }

  /**
   * Returns the name of the general setting, without the listener and the SASL mechanism to which
   * it applies.
   */
  private String base(String name) {
    if (!name.startsWith(LISTENER_PREFIX) || !prefixes.contains(LISTENER_PREFIX)) {
      return name;
    }
    String ofListener = afterDot(name.substring(LISTENER_PREFIX.length()));
    return settings.containsKey(ofListener) ? ofListener : afterDot(ofListener);
  }

  private static String afterDot(String name) {
    int dot = name.indexOf('.');
    return dot < 0 ? "" : name.substring(dot + 1);
  }

  private static String file(int major, String kind) {
    return "kafka-" + KafkaRelease.newestBundled(major).name() + "." + kind + ".tsv";
  }

  // Holder classes: each catalog is read on its first use.

  private static final class KafkaBroker {
    static final SettingsCatalog CATALOG =
        CatalogReader.read(file(3, "broker"), UpdateMode.READ_ONLY);
  }

  private static final class KafkaTopic {
    static final SettingsCatalog CATALOG =
        CatalogReader.read(file(3, "topic"), UpdateMode.PER_TOPIC);
  }

  private static final class KafkaFourBroker {
    static final SettingsCatalog CATALOG =
        CatalogReader.read(file(4, "broker"), UpdateMode.READ_ONLY);
  }

  private static final class KafkaFourTopic {
    static final SettingsCatalog CATALOG =
        CatalogReader.read(file(4, "topic"), UpdateMode.PER_TOPIC);
  }

  private static final class ZooKeeper {
    static final SettingsCatalog CATALOG =
        CatalogReader.read("zookeeper-3.9.tsv", UpdateMode.READ_ONLY);
  }
}
