package dev.slipway.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.change.TopicDefaults;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.TopicPlan;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.embedded.internal.process.ClassDataArchiveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the plans of temporary clusters differ from those with kept data. */
class EmbeddedPlannerTest {
  private static final Path FOLDER = Path.of("data");
  private static final EmbeddedOptions TEMPORARY =
      EmbeddedOptions.unspecified(ClassDataArchiveMode.OFF);
  private static final EmbeddedOptions KEPT =
      TEMPORARY.with(draft -> draft.data = Optional.of(FOLDER));

  private static ClusterSpec spec(boolean kraft, Consumer<KafkaSpec.Builder> options) {
    return ClusterSpec.builder()
        .quorum(kraft ? new CombinedKraft() : ZooKeeperSpec.builder().servers(1).build())
        .kafka(kafka -> options.accept(kafka.brokers(3).topic("orders")))
        .build();
  }

  private static ClusterPlan plan(ClusterSpec spec, EmbeddedOptions options) {
    return new EmbeddedPlanner(spec, options, options.catalog().versions(spec.kafka().version()))
        .plan(FOLDER, IntStream.range(40_000, 40_020).boxed().toList());
  }

  private static Map<String, String> settings(ClusterSpec spec, EmbeddedOptions options) {
    return plan(spec, options).broker(0).config().values();
  }

  @Test
  void keepsMisreadValueOfDataFolder(@TempDir Path folder) throws IOException {
    ClusterSpec spec = spec(true, kafka -> kafka.setting("sasl.kerberos.service.name", "${NAME}"));
    EmbeddedOptions options = TEMPORARY.with(draft -> draft.data = Optional.of(folder));
    assertThatThrownBy(() -> plan(spec, options)).hasMessageContaining("unfilled placeholder");

    Files.writeString(folder.resolve("cluster.json"), SpecJson.create().write(spec));

    assertThat(plan(spec, options).warnings())
        .anyMatch(warning -> warning.code() == ProblemCode.VALUE_MISREAD)
        .allMatch(warning -> warning.severity() == Severity.WARNING);
  }

  @ParameterizedTest
  @CsvSource({
    "true,default.replication.factor,4,PLAN-004",
    "true,offsets.topic.replication.factor,4,PLAN-004",
    "true,min.insync.replicas,3,PLAN-005",
    "true,transaction.state.log.min.isr,3,PLAN-005",
    "true,metadata.max.idle.interval.ms,200,PLAN-040",
    "true,inter.broker.protocol.version,3.9,PLAN-040",
    "true,zookeeper.session.timeout.ms,9000,PLAN-041",
    "false,broker.session.timeout.ms,9000,PLAN-041"
  })
  void warnsOfProductionRuleOnlyIfTemporary(boolean kraft, String key, String value, String code) {
    ClusterSpec spec = spec(kraft, kafka -> kafka.setting(key, value));

    ClusterPlan plan = plan(spec, TEMPORARY);

    assertThat(plan.warnings()).extracting(warning -> warning.code().id()).containsExactly(code);
    assertThat(plan.broker(0).config().value(key)).contains(value);
    assertThat(plan.topics()).extracting(TopicPlan::replicas).containsExactly(3);
    assertThatThrownBy(() -> plan(spec, KEPT)).hasMessageContaining(code);
  }

  @Test
  void refusesWhatCannotStart() {
    ClusterSpec spec =
        spec(
            false,
            kafka ->
                kafka
                    .setting("process.roles", "broker")
                    .setting("num.io.threads", "0")
                    .topic("wide", topic -> topic.replicas(4))
                    .topic("__cluster_metadata"));

    assertThatThrownBy(() -> plan(spec, TEMPORARY))
        .hasMessageContainingAll("PLAN-041", "PLAN-043", "PLAN-004", "PLAN-082")
        .hasMessageNotContaining("warning");
  }

  @ParameterizedTest
  @CsvSource({
    "log.retention.ms,5",
    "log.retention.minutes,300000",
    "log.retention.hours,18000000",
    "log.retention.bytes,604800000",
    "log.retention.check.interval.ms,604800000",
    "log.initial.task.delay.ms,604800000",
    "log.segment.delete.delay.ms,604800000",
    "offsets.retention.minutes,-1"
  })
  void appliesRetentionInEachUnit(String key, String millis) {
    assertThat(
            new TopicDefaults(KafkaSpec.DEFAULT_VERSION)
                .inherited(
                    "retention.ms",
                    settings(spec(true, kafka -> kafka.setting(key, "5")), TEMPORARY)))
        .contains(millis);
  }

  @Test
  void hasProductionDefaultsForKeptData() {
    assertThat(settings(spec(true, kafka -> {}), KEPT))
        .containsEntry("min.insync.replicas", "2")
        .doesNotContainKey("log.retention.ms");
  }

  @Test
  void hasSessionOfKafkaForRareHeartbeats() {
    assertThat(
            settings(
                spec(true, kafka -> kafka.setting("broker.heartbeat.interval.ms", "7000")),
                TEMPORARY))
        .doesNotContainKey("broker.session.timeout.ms");
  }

  @Test
  void storesPasswordsButPrintsNone() {
    ClusterSpec spec =
        spec(
            true,
            kafka ->
                kafka.sasl(
                    sasl -> sasl.mechanism(SaslMechanism.PLAIN).password("alice", "darjeeling")));
    SpecJson json = SpecJson.create();

    assertThat(json.read(json.write(spec))).isEqualTo(spec);
    assertThat(spec + plan(spec, TEMPORARY).describe() + plan(spec, TEMPORARY).brokers())
        .contains("alice")
        .doesNotContain("darjeeling");
  }
}
