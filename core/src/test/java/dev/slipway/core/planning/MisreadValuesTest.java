package dev.slipway.core.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MisreadValuesTest {
  private static final SpecJson JSON = SpecJson.create();

  /** Reads a specification with one more property. */
  private static ClusterSpec spec(String property) {
    return JSON.read(
        "apiVersion: slipway.dev/v1\nspec:\n  quorum: {kind: combined-kraft}\n"
            + (property.startsWith("kafka:") ? "" : "  kafka: {brokers: 3}\n")
            + "  "
            + property);
  }

  private static KubernetesFacts.Builder facts() {
    return KubernetesFacts.builder().clusterId("Y2x1c3Rlci1vZi1vbmUtMQ");
  }

  private static List<Problem> problems(ClusterSpec spec, KubernetesFacts.Builder facts) {
    return Planner.problems(spec, facts.build()).stream()
        .filter(one -> one.severity() == Severity.ERROR || one.code() == ProblemCode.VALUE_MISREAD)
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          security: {listeners: [{name: client, plaintext: 'false'}]}       | remove the option to use TLS
          security: {listeners: [{name: client, plaintext: '${REASON}'}]}   | remove the option to use TLS
          security: {listeners: [{name: client, plaintext: 0}]}             | remove the option to use TLS
          security: {acls: [{resource: GROUP, name: a-*-b, denies: [ALL]}]} | name each resource
          monitoring: {agent: 'no'}                                         | remove the option
          kafka: {brokers: 3, pod: {priorityClass: 'false'}}                | remove the option
          security: {users: [{name: a, groups: ['billing-${ENV}']}]}        | fill in
          security: {users: [{name: a, transactionalIds: ['$ENV-*']}]}      | fill in
          security: {acls: [{resource: GROUP, name: <team>, denies: [ALL]}]} | fill in
          kafka: {brokers: 3, settings: {ssl.provider: 'a-{{ .Values.b }}'}} | fill in
          monitoring: {consumerLag: {groups: '$(TEAM)'}}                    | fill in
          monitoring: {rules: "rules: [{pattern: a}]\\nrules: []"}          | join the lists
          security: {acls: [{resource: GROUP, name: a*, prefixed: true, denies: [ALL]}]} | remove the option prefixed
          """)
  void refusesNewValueAndWarnsOfStoredOne(String property, String fix) {
    ClusterSpec spec = spec(property);

    assertThat(problems(spec, facts()))
        .singleElement()
        .returns(Severity.ERROR, Problem::severity)
        .satisfies(error -> assertThat(error.fix()).startsWith(fix));
    assertThat(problems(spec, facts().deployed(JSON.read(JSON.write(spec)))))
        .singleElement()
        .returns(Severity.WARNING, Problem::severity)
        .satisfies(warning -> assertThat(warning.fix()).startsWith(fix));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kafka: {brokers: 3, topics: [{name: 'no'}]}",
        "kafka: {brokers: 3, settings: {com.example.prefix: '${TENANT}'}}",
        "kafka: {brokers: 3, pod: {environment: {PROMPT: '${USER}'}}}",
        "annotations: {template: '{{ .Data }}'}",
        "monitoring: {consumerLag: {groups: '^(a|b)$'}}",
        "security: {users: [{name: a, groups: [$Default]}]}",
        "security: {quotas: [{user: <default>, limits: {producer_byte_rate: 1}}]}",
        "security: {users: [{name: a, groups: ['${GROUP}']}]}\n  origin: {}"
      })
  void acceptsValueThatCanBeMeant(String property) {
    assertThat(problems(spec(property), facts())).isEmpty();
  }

  @Test
  void refusesOnlyValuesThatAreNotStored() {
    ClusterSpec stored = spec("security: {users: [{name: a, groups: ['${A}']}]}");
    ClusterSpec next =
        spec("security: {users: [{name: a, groups: ['${A}']}, {name: b, groups: ['${A}']}]}");

    assertThat(problems(next, facts().deployed(stored)))
        .filteredOn(problem -> problem.severity() == Severity.ERROR)
        .extracting(Problem::place)
        .containsExactly("security.users[b].groups");
  }

  @Test
  void keepsSecretWhoseStoredValueIsMasked() {
    String property = "kafka: {brokers: 3, settings: {ssl.key.password: '%s'}}";
    ClusterSpec spec = spec(property.formatted("hunter2${SUFFIX}"));

    assertThat(problems(spec, facts()))
        .singleElement()
        .returns(Severity.ERROR, Problem::severity)
        .asString()
        .doesNotContain("hunter2");
    assertThat(problems(spec, facts().deployed(spec(property.formatted(Secrets.MASK)))))
        .extracting(Problem::severity)
        .containsExactly(Severity.WARNING);
  }

  @Test
  void warnsOfRepeatedListInConfigMap() {
    String rules = "excludeObjectNames: ['a:*']\nblacklistObjectNames: ['b:*']\nrules: []";

    assertThat(problems(spec("monitoring: {rulesConfigMap: own}"), facts().metricRules(rules)))
        .singleElement()
        .returns(Severity.WARNING, Problem::severity)
        .returns("excludeObjectNames", Problem::value);
  }
}
