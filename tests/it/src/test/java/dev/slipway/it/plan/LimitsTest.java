package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.embedded.EmbeddedTarget;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests input past the stated limits. */
class LimitsTest {
  @Test
  void refusesBrokersBeforeItReservesPorts() {
    assertThatThrownBy(
            () -> cluster().zookeeper(1).kafka(100_000).deployTo(EmbeddedTarget.create()))
        .hasMessageContaining("[PLAN-008]");
  }

  @Test
  void refusesDocumentBeforeItBuildsItsTree() {
    String topics = "{\"name\":\"a\"},".repeat(1_000_000);

    assertThatThrownBy(() ->
            SpecJson.create()
                .read(
                    "{\"apiVersion\":\"slipway.dev/v1\",\"spec\":{\"kafka\":{\"topics\":["
                        + topics
                        + "{}]}}}"))
        .hasMessageContaining("at most 1500000 names, values and brackets");
  }

  @Test
  void namesSomeProblemsAndCountsOthers() {
    ClusterSpec spec =
        cluster()
            .zookeeper(1)
            .kafka(kafka -> {
              kafka.brokers(1);
              IntStream.range(0, 2_000).forEach(number -> kafka.topic("no name " + number));
            })
            .build();

    assertThatThrownBy(() -> Planner.plan(spec, KubernetesFacts.builder().build()))
        .hasMessageEndingWith("and 1970 more");
  }
}
