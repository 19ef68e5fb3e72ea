package dev.slipway.it.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.testing.Repeat;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the tests with every combination, which needs the group {@code repeat}. */
@Repeat
@Tag("thorough")
class WholeMatrixTest extends MatrixTest {
  @Test
  void readsEveryPlanFromJson() {
    PlanJson json = PlanJson.of(SpecJson.create());
    forEachPlan((cell, plan) -> {
      String document = json.write(plan);
      ClusterPlan read = json.read(document, plan.spec(), (node, key) -> Optional.empty());
      assertThat(json.write(read)).isEqualTo(document);
      assertThat(read.quorum()).isEqualTo(plan.quorum());
      assertThat(read.brokers()).isEqualTo(plan.brokers());
      assertThat(read.listeners()).isEqualTo(plan.listeners());
      assertThat(read.traffic()).isEqualTo(plan.traffic());
      assertThat(read.mesh()).isEqualTo(plan.mesh());
    });
  }
}
