package dev.slipway.core.json;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests that problems get the lines and the properties of their document. */
class SpecDocumentTest {
  @Test
  void locatesErrorsAndWarnings() {
    SpecDocument document =
        SpecJson.create()
            .readDocument(
                """
                apiVersion: slipway.dev/v1
                spec:
                  quorum:
                    kind: zookeeper
                    servers: 2
                  kafka:
                    brokers: 3
                    storage: {kind: persistent, size: 2Gi}
                    settings:
                      log.dirs: /data
                    topics:
                      - name: orders
                      - name: payments.eu
                        replicas: 5
                """);

    List<Problem> problems =
        document.check(spec -> Planner.problems(spec, KubernetesFacts.builder().build()));

    assertThat(problems)
        .extracting(Problem::place)
        .contains(
            "line 10, kafka.settings[log.dirs]",
            "line 14, kafka.topics[payments.eu].replicas",
            "line 5, quorum.servers",
            "line 6, kafka.resources");
    assertThat(problems)
        .extracting(Problem::fix)
        .contains("use `resources: {memory: …, cpu: …}`")
        .noneMatch(fix -> fix.contains("("));
  }
}
