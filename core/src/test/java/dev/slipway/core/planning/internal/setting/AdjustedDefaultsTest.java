package dev.slipway.core.planning.internal.setting;

import static dev.slipway.core.planning.Samples.KUBERNETES;
import static dev.slipway.core.planning.Samples.kafka;
import static dev.slipway.core.planning.Samples.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.settings.SettingsCatalog;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeConfig;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.planning.Planner;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AdjustedDefaultsTest {
  @ParameterizedTest
  @CsvSource({"1,1", "2,1", "3,2", "4,2"})
  void derivesMinInSyncReplicasFromReplicationFactor(String replicas, String inSync) {
    NodeConfig config =
        broker(
            kafka(k ->
                k.brokers(5)
                    .setting("default.replication.factor", replicas)
                    .setting("offsets.topic.replication.factor", replicas)
                    .setting("transaction.state.log.replication.factor", replicas)));

    assertThat(config.value("min.insync.replicas")).contains(inSync);
    assertThat(config.value("transaction.state.log.min.isr")).contains(inSync);
  }

  @Test
  void keepsConfiguredMinInSyncReplicas() {
    NodeConfig config =
        broker(
            kafka(k ->
                k.brokers(5)
                    .setting("default.replication.factor", "5")
                    .setting("min.insync.replicas", "1")));

    assertThat(config.value("min.insync.replicas")).contains("1");
  }

  @ParameterizedTest
  @CsvSource({
    "minSessionTimeout,50000,maxSessionTimeout,50000",
    "maxSessionTimeout,3000,minSessionTimeout,3000",
    "minSessionTimeout,40000,maxSessionTimeout,",
    "maxSessionTimeout,4000,minSessionTimeout,",
    "maxSessionTimeout,-1,minSessionTimeout,"
  })
  void keepsMinSessionTimeoutWithinMaximum(
      String key, String value, String other, String adjusted) {
    NodeConfig config = server(zookeeper(zookeeper -> zookeeper.servers(3).setting(key, value)));

    assertThat(config.value(key)).contains(value);
    assertThat(config.value(other).orElse(null)).isEqualTo(adjusted);
  }

  @ParameterizedTest
  @CsvSource({"1,2097152", "' 3 ',6291456", "${env:THREADS},"})
  void scalesCleanerBufferWithThreads(String threads, String buffer) {
    Map<String, String> preferred =
        AdjustedDefaults.ofTarget(
            Map.of("log.cleaner.dedupe.buffer.size", "2097152"),
            Map.of("log.cleaner.threads", threads),
            SettingsCatalog.kafkaBroker());

    assertThat(preferred.get("log.cleaner.dedupe.buffer.size")).isEqualTo(buffer);
  }

  @ParameterizedTest
  @CsvSource({"2000,666", "1,1", "6000,", "9000,", "${env:SESSION},"})
  void derivesHeartbeatIntervalFromSessionTimeout(String session, String interval) {
    Map<String, String> configured = Map.of("broker.session.timeout.ms", session);

    assertThat(
            AdjustedDefaults.ofBroker(3, configured, SettingsCatalog.kafkaBroker()).stream()
                .filter(setting -> setting.key().equals("broker.heartbeat.interval.ms"))
                .map(PlannedSetting::value)
                .findFirst()
                .orElse(null))
        .isEqualTo(interval);
  }

  private static NodeConfig broker(ClusterSpec spec) {
    return Planner.plan(spec, KUBERNETES).brokers().get(0).config();
  }

  private static NodeConfig server(ClusterSpec spec) {
    return Planner.plan(spec, KUBERNETES).servers().get(0).config();
  }
}
