package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.change.ChangedDefaults;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.engine.review.SpecChanges;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that an upgrade names the defaults that it changes, and rates them. */
class ChangedDefaultsTest {
  private static final String FUTURE = "log.message.timestamp.after.max.ms";
  private static final ClusterSpec THREE =
      cluster().kraft(3).kafka(kafka -> kafka.brokers(3).version("3.9.2")).build();
  private static final ClusterSpec FOUR =
      cluster(THREE).kafka(kafka -> kafka.version("4.3.1")).build();

  private static ClusterPlan plan(ClusterSpec spec, ClusterSpec deployed) {
    return Planner.plan(
        spec,
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").deployed(deployed).build());
  }

  private static List<String> risks(ClusterSpec before, ClusterSpec after) {
    return SpecRisks.of(plan(before, before), plan(after, before), SpecJson.create()).stream()
        .map(Object::toString)
        .toList();
  }

  private static List<String> warnings(ClusterSpec before, ClusterSpec after) {
    return plan(after, before).warnings().stream()
        .filter(warning -> warning.code() == ProblemCode.DEFAULTS_CHANGE)
        .map(Object::toString)
        .toList();
  }

  private static ClusterSpec with(ClusterSpec spec, String value) {
    return cluster(spec).kafka(kafka -> kafka.setting(FUTURE, value)).build();
  }

  /**
   * A new catalog fails here. If a further default refuses or deletes records, add a rule for it.
   */
  @Test
  void findsEachChangedDefault() {
    assertThat(ChangedDefaults.between(plan(THREE, THREE), plan(FOUR, THREE)).deltas())
        .extracting(Delta::path)
        .containsExactly(
            "group.consumer.assignors",
            "group.consumer.migration.policy",
            "group.coordinator.append.linger.ms",
            "group.coordinator.rebalance.protocols",
            "group.coordinator.threads",
            "group.share.partition.max.record.locks",
            FUTURE,
            "metric.reporters",
            "num.recovery.threads.per.data.dir",
            "remote.log.manager.copier.thread.pool.size",
            "remote.log.manager.expiration.thread.pool.size",
            "remote.log.manager.thread.pool.size");
  }

  @Test
  void ratesDefaultThatRefusesRecords() {
    assertThat(risks(THREE, FOUR))
        .singleElement()
        .asString()
        .startsWith("interrupts clients")
        .contains(FUTURE, "3600000");
    assertThat(warnings(THREE, FOUR))
        .singleElement()
        .asString()
        .contains(FUTURE, "group.coordinator.threads: 1 → 4");
  }

  @Test
  void ratesUpgradeByImage() {
    ClusterSpec image = cluster(THREE).kafka(kafka -> kafka.image("apache/kafka:4.3.1")).build();

    assertThat(ChangedDefaults.between(THREE.kafka(), image.kafka(), Set.of()).deltas())
        .extracting(Delta::path)
        .contains(FUTURE);
  }

  @Test
  void leavesOutValueThatSpecificationKeeps() {
    ClusterSpec keeping = with(FOUR, Long.toString(Long.MAX_VALUE));

    assertThat(risks(THREE, keeping)).isEmpty();
    assertThat(warnings(THREE, keeping)).singleElement().asString().doesNotContain(FUTURE);
  }

  @ParameterizedTest
  @CsvSource({"60000, 0", "7200000, 1"})
  void ratesRemovedValueAgainstNextDefault(String former, int count) {
    assertThat(risks(with(THREE, former), FOUR)).hasSize(count);
  }

  @Test
  void namesNothingWithoutUpgrade() {
    assertThat(risks(FOUR, FOUR)).isEmpty();
    assertThat(warnings(FOUR, FOUR)).isEmpty();
  }

  @Test
  void warnsForDataFolderOfFormerVersion() {
    LoopbackFacts facts =
        LoopbackFacts.builder()
            .folder("data")
            .ports(IntStream.range(9000, 9020).boxed().toList())
            .kafkaVersion("4.3.1")
            .zookeeperVersion("3.9.6")
            .stored(THREE)
            .build();

    assertThat(Planner.problems(FOUR, facts))
        .extracting(Problem::code)
        .contains(ProblemCode.DEFAULTS_CHANGE);
  }

  @Test
  void ratesValueOfRunningBrokersInPlaceOfChangedDefault() {
    ClusterPlan before = plan(THREE, THREE);
    ClusterPlan after = plan(FOUR, THREE);
    Predicate<Delta> keepsRiskOfDefault =
        inKafka ->
            SpecRisks.of(
                    before,
                    after,
                    new SpecChanges(THREE, FOUR, SpecJson.create()),
                    List.of(inKafka),
                    RiskContext.of(before, after))
                .stream()
                .flatMap(risk -> risk.deltas().stream())
                .anyMatch(ChangedDefaults.between(before, after).deltas()::contains);

    assertThat(keepsRiskOfDefault)
        .rejects(Delta.of(new Subject.Settings(), FUTURE, 1, 2))
        .accepts(
            Delta.of(new Subject.Settings(), "num.io.threads", 1, 2),
            Delta.of(new Subject.Topic("audit"), FUTURE, 1, 2));
  }
}
