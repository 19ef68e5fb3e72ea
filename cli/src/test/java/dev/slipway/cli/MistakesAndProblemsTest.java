package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that one run prints the mistakes of a file together with the problems of its plan. */
class MistakesAndProblemsTest {
  private static final String FILE =
      """
      apiVersion: slipway.dev/v1
      spec:
        name: orders
        quorum: {kind: KRaft, controllers: 3}
        kafka:
          brokers: 3
          storage: {kind: persistent, size: 100GB}
          settings: {log.retention.hourz: 24}
          topics:
            - payments
            - {name: orders, partition: 12, replicas: 5}
        listeners:
          - exposure: {kind: loadBalancerPerBroker}
        securty:
          users:
            - name: check out
        monitoring: {prometheus: {retention: 30}}
      """;

  @ParameterizedTest
  @ValueSource(strings = {"validate", "render", "diff", "apply"})
  void printsBothInOneRun(String command) {
    Shell.Result result = InProcess.run(FILE, false, command, "-").assertCode(1);

    assertThat((result.out() + result.err()).lines().filter(line -> line.contains("<stdin>: ")))
        .map(line -> line.replaceFirst(".*?(line \\d+, [^:]*):.*", "$1"))
        .containsExactlyInAnyOrder(
            "line 4, $.spec.quorum.kind",
            "line 7, $.spec.kafka.storage.size",
            "line 10, $.spec.kafka.topics[0]",
            "line 11, $.spec.kafka.topics[1].partition",
            "line 13, $.spec.listeners[0].exposure.kind",
            "line 14, $.spec.securty",
            "line 17, $.spec.monitoring.prometheus.retention",
            "line 8, kafka.settings[log.retention.hourz]",
            "line 11, kafka.topics[orders].replicas",
            "line 16, security.users[check out].name");
  }
}
