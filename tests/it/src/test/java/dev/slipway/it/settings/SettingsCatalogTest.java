package dev.slipway.it.settings;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.settings.SettingsCatalog;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import kafka.server.KafkaConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.common.config.ConfigException;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@ExtendWith(RestoreSystemProperties.class)
class SettingsCatalogTest {
  private static final Path FILES =
      Path.of("../../core/src/main/resources/dev/slipway/core/internal/settings");

  /** The strings that Kafka splits or reads in any case after {@link ConfigDef} has parsed them. */
  private static final Pattern PARSED_FURTHER =
      Pattern.compile(
          "(advertised\\.|early\\.start\\.)?listeners|controller\\.listener\\.names|log\\.dirs?|group\\.consumer\\.migration\\.policy");

  private static final List<String> VALUES =
      List.of(
          "",
          " ",
          "abc",
          "true",
          "TRUE",
          "yes",
          "-2147483649",
          "-32769",
          "-3",
          "-2",
          "-1",
          "0",
          "1",
          "+1",
          " 7 ",
          "8.5",
          "1e3",
          "NaN",
          "0x10",
          "2147483648",
          "9223372036854775808",
          "compact",
          "compact,delete",
          "compact , delete",
          "compact,",
          "COMPACT",
          "DISABLED",
          "disabled",
          "none",
          "PLAINTEXT",
          "plaintext",
          "zstd",
          "1:2",
          "3.9");

  enum Table {
    BROKER("kafka-3.9.broker.tsv"),
    TOPIC("kafka-3.9.topic.tsv"),
    FOUR_BROKER("kafka-4.3.broker.tsv"),
    FOUR_TOPIC("kafka-4.3.topic.tsv"),
    ZOOKEEPER("zookeeper-3.9.tsv");

    private final String file;

    Table(String file) {
      this.file = file;
    }

    private String readFromJars(Path folder) throws IOException {
      return switch (this) {
        case BROKER -> KafkaTables.broker().toString();
        case TOPIC -> KafkaTables.topic().toString();
        case FOUR_BROKER -> newer(folder, "broker");
        case FOUR_TOPIC -> newer(folder, "topic");
        case ZOOKEEPER -> ZooKeeperTable.read().toString();
      };
    }

    private static String newer(Path folder, String table) throws IOException {
      try (NewerKafka kafka = NewerKafka.in(folder)) {
        return kafka.table(table);
      }
    }
  }

  @ParameterizedTest
  @EnumSource
  void matchesServerJars(Table table, @TempDir Path jars) throws IOException {
    Path file = FILES.resolve(table.file);
    String expected = table.readFromJars(jars);
    if (System.getProperty("catalog.update") != null) {
      Files.writeString(file, expected);
    }

    assertThat(Files.readString(file))
        .as("%s; if the server version changed, rewrite it with \"-Dcatalog.update\"", file)
        .isEqualTo(expected);
  }

  @Test
  void containsEveryBrokerSetting() {
    assertThat(SettingsCatalog.kafkaBroker().names()).containsAll(KafkaConfig.configDef().names());
  }

  @Test
  void containsExactlyTheTopicSettings() {
    assertThat(SettingsCatalog.kafkaTopic().names())
        .isEqualTo(new TreeSet<>(LogConfig.configNames()));
  }

  @Test
  void acceptsValuesThatKafkaAccepts() {
    checkKafkaValues(SettingsCatalog.kafkaBroker(), KafkaConfig.configDef().configKeys());
    checkKafkaValues(SettingsCatalog.kafkaTopic(), LogConfig.configKeys());
  }

  @Test
  void comparesValuesAsKafkaParsesThem() {
    Map<String, ConfigKey> keys = new TreeMap<>(KafkaConfig.configDef().configKeys());
    keys.putAll(LogConfig.configKeys());
    List<String> spellings = new ArrayList<>(VALUES);
    spellings.addAll(
        List.of("007", " 7 ", "-0", "0.10", "1e-1", ".1f", "False", "false", "a b", "ab", "ABC"));
    int respelled = 0;
    for (ConfigKey key : keys.values()) {
      Map<String, String> reported = new TreeMap<>();
      spellings.stream()
          .filter(value -> key.type != ConfigDef.Type.PASSWORD && accepts(key, value))
          .forEach(value ->
              reported.put(
                  value,
                  ConfigDef.convertToString(
                      ConfigDef.parseType(key.name, value, key.type), key.type)));
      Map<String, String> byCanonical = new TreeMap<>();
      for (Map.Entry<String, String> value : reported.entrySet()) {
        assertThat(SettingValues.areSame(key.name, value.getKey(), value.getValue()))
            .as("Kafka reports %s='%s' as '%s'", key.name, value.getKey(), value.getValue())
            .isTrue();
        respelled += value.getKey().equals(value.getValue()) ? 0 : 1;
        if (!PARSED_FURTHER.matcher(key.name).matches()) {
          assertThat(
                  byCanonical.computeIfAbsent(
                      SettingValues.canonical(key.name, value.getKey()), first -> value.getValue()))
              .as("%s='%s' is taken for another value", key.name, value.getKey())
              .isEqualTo(value.getValue());
        }
      }
    }
    assertThat(respelled).isGreaterThan(500);
  }

  @Test
  void acceptsValuesThatZooKeeperAccepts() {
    Set<String> refused = new TreeSet<>();
    for (String key : ZooKeeperTable.keys()) {
      for (String value : VALUES) {
        if (SettingsCatalog.zooKeeper().rejectionOf(key, value).isPresent()) {
          assertThatThrownBy(() -> parseZooKeeperSettingsWith(key, value))
              .as("ZooKeeper accepts %s=%s", key, value)
              .isInstanceOfAny(
                  QuorumPeerConfig.ConfigException.class, IllegalArgumentException.class);
          refused.add(key + "=" + value);
        }
      }
    }
    assertThat(refused).hasSizeGreaterThan(100);
  }

  @Test
  void acceptsDefaultsOfKafka() {
    for (SettingsCatalog catalog :
        List.of(SettingsCatalog.kafkaBroker(), SettingsCatalog.kafkaTopic())) {
      assertThat(catalog.names().stream().flatMap(name -> catalog.find(name).stream()))
          .anyMatch(setting -> setting.defaultValue().isPresent());
      for (String name : catalog.names()) {
        catalog
            .find(name)
            .flatMap(setting -> setting.defaultValue())
            .ifPresent(value -> assertThat(catalog.rejectionOf(name, value)).as(name).isEmpty());
      }
    }
  }

  private static void checkKafkaValues(SettingsCatalog catalog, Map<String, ConfigKey> keys) {
    Set<String> refused = new TreeSet<>();
    for (ConfigKey key : keys.values()) {
      for (String value : VALUES) {
        if (catalog.rejectionOf(key.name, value).isPresent()) {
          assertThat(accepts(key, value)).as("Kafka accepts %s=%s", key.name, value).isFalse();
          refused.add(key.name + "=" + value);
        }
      }
    }
    assertThat(refused).hasSizeGreaterThan(100);
  }

  private static void parseZooKeeperSettingsWith(String key, String value)
      throws IOException, QuorumPeerConfig.ConfigException {
    Properties settings = new Properties();
    settings.setProperty("dataDir", "target/zookeeper");
    settings.setProperty("clientPort", "2181");
    settings.setProperty("tickTime", "2000");
    settings.setProperty(key, value);
    new QuorumPeerConfig().parseProperties(settings);
  }

  private static boolean accepts(ConfigKey key, String value) {
    try {
      Object parsed = ConfigDef.parseType(key.name, value, key.type);
      if (key.validator != null) {
        key.validator.ensureValid(key.name, parsed);
      }
      return true;
    } catch (ConfigException e) {
      return false;
    }
  }
}
