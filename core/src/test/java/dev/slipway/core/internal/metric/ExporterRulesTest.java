package dev.slipway.core.internal.metric;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExporterRulesTest {
  @Test
  void readsFileOfSidecar() {
    ExporterRules read =
        ExporterRules.parse(
            """
            jmxUrl: service:jmx:rmi:///jndi/rmi://127.0.0.1:5555/jmxrmi
            ssl: false
            lowercaseOutputName: True
            whitelistObjectNames: ["kafka.server:*"]
            rules:
              - pattern: kafka.server<type=(.+)><>Value
                name: kafka_$1
                type: gauge
                value: 1
                labels: {quantile: 0.5}
            """);

    assertThat(read)
        .isEqualTo(
            new ExporterRules(
                List.of("kafka.server:*"),
                List.of(
                    Map.of(
                        "pattern",
                        "kafka.server<type=(.+)><>Value",
                        "name",
                        "kafka_$1",
                        "type",
                        "GAUGE",
                        "value",
                        "1",
                        "labels",
                        Map.of("quantile", "0.5"))),
                Map.of("lowercaseOutputName", true)));
  }

  @Test
  void hasDefaultsOfExporter() {
    assertThat(ExporterRules.parse("lowercaseOutputName: no"))
        .isEqualTo(
            new ExporterRules(
                List.of("*:*"),
                List.of(Map.of("pattern", ".*")),
                Map.of("lowercaseOutputName", false)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                                      | the text: nothing
          /etc/rules.yml                          | the text: a single value
          rule: []                                | rule: an unknown option
          rules: {pattern: a}                     | rules: options (expected: a list)
          rules: [{pattern: a}, {pattern: '(a'}]  | rules[1].pattern: (a (expected: a regular expression
          rules: [{name: a}]                      | rules[0]: a name without a pattern
          rules: [{pattern: a, help: b}]          | rules[0]: labels or help without a name
          rules: [{pattern: a, type: SUMMARY}]    | rules[0].type: SUMMARY
          rules: [{pattern: a, valueFactor: x}]   | rules[0].valueFactor: x (expected: a number)
          rules: [{pattern: a, lables: {}}]       | rules[0].lables: an unknown option
          includeObjectNames: [kafka]             | includeObjectNames: kafka (expected: the name of a bean
          rules: [&a {<<: *a}]                    | line 1: an alias that contains itself
          rules: [                                | line 1:
          rules: [[[[[[[[[[[[]]]]]]]]]]]]         | line 1: more than 10 levels
          """)
  void namesMistake(String text, String message) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> ExporterRules.parse(text))
        .withMessageStartingWith(message);
  }

  @Test
  void readsOrRefusesEachCutText() {
    String text =
        "a: &a [1, *a]\nrules:\n- {pattern: !!int x, labels: {? [a]: !!binary b}, name: ~}\n- &b {<<: *b}\n";
    for (int begin = 0; begin < text.length(); begin++) {
      for (int end = begin; end <= text.length(); end++) {
        try {
          assertThat(ExporterRules.parse(text.substring(begin, end)).rules()).isNotEmpty();
        } catch (IllegalArgumentException refused) {
          assertThat(refused).hasMessageContaining("(expected: ");
        }
      }
    }
  }
}
