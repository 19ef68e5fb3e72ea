package dev.slipway.it.settings;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.PlannedSetting.Origin;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.testing.Repeat;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import kafka.server.KafkaConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that Slipway's decisions don't conflict with settings of users. A value that a server
 * accepts alone has to work with all settings that a plan adds, or the plan has to explain the
 * conflict.
 */
@ExtendWith(RestoreSystemProperties.class)
@Tag("thorough")
class SettingConflictsTest {
  private static final List<String> VALUES =
      List.of(
          "0",
          "1",
          "2",
          "3",
          "10",
          "127",
          "1000",
          "5000",
          "50000",
          "1000000",
          "16777216",
          "-1",
          "2147483647",
          "0.5",
          "true",
          "false",
          "zstd",
          "lz4",
          "compact",
          "3.0",
          "2.8",
          "1.0",
          "0.10.0",
          "SSL",
          "SASL_PLAINTEXT",
          "LogAppendTime");
  private static final Pattern TABLE_ROW =
      Pattern.compile("^\\| `([^`]+)` \\| `([^`]+)` \\|", Pattern.MULTILINE);

  private final Path temp;

  SettingConflictsTest(@TempDir Path temp) {
    this.temp = temp;
  }

  /** The targets, which add different defaults. */
  enum Target {
    EMBEDDED,
    KUBERNETES;

    TargetFacts facts(ClusterSpec spec, Path folder) throws Exception {
      if (this == KUBERNETES) {
        return KubernetesFacts.builder().build();
      }
      Map<String, String> kafka = new TreeMap<>();
      Map<String, String> zookeeper = new TreeMap<>();
      // A test of the embedded target compares this table with the code.
      Matcher row = TABLE_ROW.matcher(Files.readString(Path.of("../../docs/embedded-defaults.md")));
      while (row.find()) {
        boolean ofBroker = SettingsCatalog.kafkaBroker().find(row.group(1)).isPresent();
        (ofBroker ? kafka : zookeeper).put(row.group(1), row.group(2));
      }
      assertThat(kafka).containsKey("log.cleaner.dedupe.buffer.size");
      return LoopbackFacts.builder()
          .folder(folder.toString())
          .ports(IntStream.range(40_000, 40_000 + LoopbackFacts.portsNeeded(spec)).boxed().toList())
          .kafkaVersion(KafkaSpec.DEFAULT_VERSION)
          .zookeeperVersion(ZooKeeperSpec.DEFAULT_VERSION)
          .kafkaDefaults(kafka)
          .zookeeperDefaults(zookeeper)
          .build();
    }
  }

  @Test
  @Repeat
  void keepsValidKafkaSettingsValid() throws Exception {
    checkKafkaSettings(Target.EMBEDDED);
  }

  @Test
  @Repeat
  void keepsValidZooKeeperSettingsValid() throws Exception {
    checkZooKeeperSettings(Target.EMBEDDED);
  }

  /** Tests the target Kubernetes, which adds fewer settings. */
  @Repeat
  @Test
  void keepsValidSettingsValidOnKubernetes() throws Exception {
    checkKafkaSettings(Target.KUBERNETES);
    checkZooKeeperSettings(Target.KUBERNETES);
  }

  private void checkKafkaSettings(Target target) throws Exception {
    TargetFacts facts = target.facts(spec(z -> {}, k -> {}), temp);
    NodeConfig defaults = Planner.plan(spec(z -> {}, k -> {}), facts).brokers().get(2).config();
    List<String> conflicts = new ArrayList<>();
    int tried = 0;
    for (String key : SettingsCatalog.kafkaBroker().names()) {
      for (String value : VALUES) {
        if (!kafkaAccepts(withRequiredSettings(defaults, key, value))) {
          continue;
        }
        Optional<ClusterPlan> plan = planIfValid(spec(z -> {}, k -> k.setting(key, value)), facts);
        if (plan.isPresent()) {
          tried++;
          if (!kafkaAccepts(plan.get().brokers().get(2).config().values())) {
            conflicts.add(key + "=" + value);
          }
        }
      }
    }
    assertThat(conflicts).isEmpty();
    assertThat(tried).isGreaterThan(1_000);
  }

  private void checkZooKeeperSettings(Target target) throws Exception {
    TargetFacts facts = target.facts(spec(z -> {}, k -> {}), temp);
    NodeConfig defaults = Planner.plan(spec(z -> {}, k -> {}), facts).servers().get(2).config();
    List<String> conflicts = new ArrayList<>();
    int tried = 0;
    for (String key : SettingsCatalog.zooKeeper().names()) {
      for (String value : VALUES) {
        Map<String, String> needed = withRequiredSettings(defaults, key, value);
        // ZooKeeper has no defaults for these settings.
        needed.putIfAbsent("initLimit", "10");
        needed.putIfAbsent("syncLimit", "5");
        if (!zooKeeperAccepts(needed)) {
          continue;
        }
        Optional<ClusterPlan> plan = planIfValid(spec(z -> z.setting(key, value), k -> {}), facts);
        if (plan.isPresent()) {
          tried++;
          if (!zooKeeperAccepts(plan.get().servers().get(2).config().values())) {
            conflicts.add(key + "=" + value);
          }
        }
      }
    }
    assertThat(conflicts).isEmpty();
    assertThat(tried).isGreaterThan(100);
  }

  private static Optional<ClusterPlan> planIfValid(ClusterSpec spec, TargetFacts facts) {
    try {
      return Optional.of(Planner.plan(spec, facts));
    } catch (InvalidPlanException e) {
      return Optional.empty();
    }
  }

  private static ClusterSpec spec(
      Consumer<ZooKeeperSpec.Builder> zookeeper, Consumer<KafkaSpec.Builder> kafka) {
    return ClusterSpec.builder()
        .zookeeper(z -> zookeeper.accept(z.servers(3)))
        .kafka(k -> kafka.accept(k.brokers(3)))
        .build();
  }

  /** Returns the settings that the topology requires, and one more. */
  private static Map<String, String> withRequiredSettings(
      NodeConfig planned, String key, String value) {
    Map<String, String> settings = new TreeMap<>();
    planned.settings().stream()
        .filter(setting -> setting.origin() == Origin.TOPOLOGY)
        .forEach(setting -> settings.put(setting.key(), setting.value()));
    settings.put(key, value);
    return settings;
  }

  private static boolean kafkaAccepts(Map<String, String> settings) {
    Properties properties = new Properties();
    properties.putAll(settings);
    try {
      return KafkaConfig.fromProps(properties, false) != null;
    } catch (RuntimeException refused) {
      return false;
    }
  }

  private boolean zooKeeperAccepts(Map<String, String> settings) throws Exception {
    Properties properties = new Properties();
    properties.putAll(settings);
    Path data = Files.createDirectories(temp.resolve("data"));
    Files.writeString(data.resolve("myid"), "3");
    properties.setProperty("dataDir", data.toString());
    Path file = temp.resolve("zoo.cfg");
    try (Writer text = Files.newBufferedWriter(file)) {
      properties.store(text, null);
    }
    try {
      new QuorumPeerConfig().parse(file.toString());
      return true;
    } catch (QuorumPeerConfig.ConfigException | RuntimeException refused) {
      return false;
    }
  }
}
