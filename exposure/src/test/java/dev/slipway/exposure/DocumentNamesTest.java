package dev.slipway.exposure;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the errors of the options that have other names in a document than in Java. */
class DocumentNamesTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {kind: load-balancer-per-broker, class: "A B"} | class
          {kind: shared-node-port, on: {"a b": c}}       | on
          """)
  void namesPropertyOfDocument(String exposure, String property) {
    ClusterSpec spec =
        SpecJson.create()
            .read(
                """
                apiVersion: slipway.dev/v1
                spec:
                  quorum: {kind: zookeeper, servers: 3}
                  kafka: {brokers: 3}
                  listeners: [{name: external, exposure: %s}]
                """
                    .formatted(exposure));

    assertThatThrownBy(() -> Planner.plan(spec, KubernetesFacts.builder().build()))
        .hasMessageEndingWith(" is listeners[external].exposure." + property + ".");
  }
}
