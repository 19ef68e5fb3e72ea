package dev.slipway.core.json;

import static dev.slipway.core.model.PatchOperation.add;
import static dev.slipway.core.model.PatchOperation.copy;
import static dev.slipway.core.model.PatchOperation.move;
import static dev.slipway.core.model.PatchOperation.remove;
import static dev.slipway.core.model.PatchOperation.replace;
import static dev.slipway.core.model.PatchOperation.test;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.PatchOperation;
import dev.slipway.core.model.PatchSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.io.IOException;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests patches as values: in documents, in builders and as text. */
class PatchDocumentTest {
  private static final SpecJson JSON = SpecJson.create();
  private static final String START =
      """
      apiVersion: slipway.dev/v1
      spec:
        quorum: {kind: combined-kraft}
        kafka: {brokers: 3}
      """;
  private static final ClusterSpec PLAIN = JSON.read(START);

  @Test
  void keepsEveryOperationAndTypeOfValue() throws IOException {
    ClusterSpec spec =
        JSON.read(
            START
                + """
                  patches:
                    - kind: StatefulSet
                      name: kafka-broker
                      operations:
                        - op: add
                          path: /a
                          value: {z: [1, "1", 0.5, true, "true", no], a: {}, e: "", l: [], n: 5000000000}
                        - {op: replace, path: /b, value: []}
                        - {op: add, path: /b, value: {}}
                        - {op: test, path: /c~1d, value: ""}
                        - {op: remove, path: /e}
                        - {op: move, from: /f, path: /g}
                        - {op: copy, from: /h, path: /i/-}
                """);

    assertThat(spec)
        .isEqualTo(
            PLAIN.toBuilder()
                .patch(
                    "StatefulSet",
                    "kafka-broker",
                    add(
                        "/a",
                        Map.of(
                            "z", List.of(1L, "1", new BigDecimal("0.50"), true, "true", "no"),
                            "a", Map.of(),
                            "e", "",
                            "l", List.of(),
                            "n", 5_000_000_000L)),
                    replace("/b", List.of()),
                    add("/b", Map.of()),
                    test("/c~1d", ""),
                    remove("/e"),
                    move("/f", "/g"),
                    copy("/h", "/i/-"))
                .build());
    assertThat(JSON.read(JSON.write(spec))).isEqualTo(spec);
    JsonMapper other =
        JsonMapper.builder()
            .defaultPropertyInclusion(
                JsonInclude.Value.construct(
                    JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_EMPTY))
            .build();
    assertThat(other.readValue(other.writeValueAsString(spec), ClusterSpec.class)).isEqualTo(spec);
    assertThat(JSON.write(PLAIN)).doesNotContain("patches");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                  | operations: [] (expected: at least one operation)
          {op: put, path: /a}                     | operations[0].op: "put" (expected: one of add, remove, replace, move, copy, test)
          {op: add, path: /a}                     | operations[0]: value: missing (expected: this property in the operation add)
          {op: move, path: /a}                    | operations[0]: from: missing (expected: this property in the operation move)
          {op: remove, path: /a, value: 1}        | operations[0].value: present (expected: no such property in the operation remove)
          {op: remove, path: spec.a}              | operations[0].path: 'spec.a' (expected: a JSON Pointer
          {op: copy, from: /a~b, path: /a}        | operations[0].from: '/a~b' (expected: a JSON Pointer
          {op: add, path: /a, value: {b: null}}   | operations[0].value.b: null (expected: a value
          {op: add, path: /a, value: null}        | operations[0].value:
          """)
  void namesMistakeOfOperation(String operation, String message) {
    String document =
        START
            + "  patches: [{kind: Service, name: a, operations: [%s]}]"
                .formatted(operation == null ? "" : operation);

    assertThatThrownBy(() -> JSON.read(document))
        .isInstanceOfSatisfying(
            MalformedSpecException.class, e -> assertThat(e.mistakes()).hasSize(1))
        .hasMessageContaining("patches[0]." + message);
  }

  @Test
  void refusesValuesThatJsonLacks() {
    for (Object value : List.of(Duration.ZERO, Double.NaN, Map.of(1, 2))) {
      assertThatThrownBy(() -> add("/a", List.of(value)))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessageStartingWith("value: contains a java.");
    }
  }

  @Test
  void refusesNullInValue() {
    assertThatThrownBy(() -> add("/a", Collections.singletonMap("b", null)))
        .hasMessageStartingWith("value: contains null");
  }

  @Test
  void replacesPatchesOfSameObjectInCopy() {
    ClusterSpec spec =
        PLAIN.toBuilder()
            .patch("StatefulSet", "a", remove("/first"))
            .patch("Service", "a", remove("/other"))
            .patch("StatefulSet", "a", remove("/second"))
            .build();

    assertThat(spec.patches()).hasSize(3);
    assertThat(spec.toBuilder().label("a", "b").build().patches()).isEqualTo(spec.patches());
    assertThat(spec.toBuilder().patch("StatefulSet", "a", remove("/new")).build().patches())
        .map(PatchSpec::toString)
        .containsExactly("StatefulSet a: [remove /new]", "Service a: [remove /other]");
    assertThat(spec.withoutPatch("StatefulSet", "a").withoutPatch("Service", "a")).isEqualTo(PLAIN);
  }

  @Test
  void masksValuesThatMayBeSecret() {
    ClusterSpec spec =
        PLAIN.toBuilder()
            .patch(
                "StatefulSet",
                "a",
                add("/schedulerName", "custom"),
                add("/containers/0/env/-", Map.of("name", "A", "value", "hunter2")),
                add("/containers/-", Map.of("env", List.of(Map.of("value", "hunter2")))),
                add("/annotations/password", "hunter2"))
            .build();

    assertThat(spec.toString())
        .contains("add /schedulerName = custom", "add /containers/- = (hidden)")
        .doesNotContain("hunter2");
  }

  @Test
  void writesYamlWithTypesAndHidesSecrets() {
    SpecJson json = SpecJson.create();
    ClusterSpec spec =
        ClusterSpec.builder()
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1))
            .patch(
                "StatefulSet",
                "kafka-broker",
                PatchOperation.add("/a", List.of("1", 1, "true", true, "", List.of(), Map.of())),
                PatchOperation.add("/b", Map.of("enabled", false, "port", 9092, "list", List.of())),
                PatchOperation.add("/c", false),
                PatchOperation.add("/env/-", Map.of("name", "KEY", "value", "swordfish")))
            .build();

    String hidden = json.writeYamlWithHiddenSecrets(spec);

    assertThat(json.read(json.writeYaml(spec))).isEqualTo(spec);
    assertThat(hidden).contains("9092").doesNotContain("swordfish");
    assertThat(Planner.problems(json.read(hidden), KubernetesFacts.builder().build()))
        .filteredOn(problem -> problem.code() == ProblemCode.VALUE_MASKED)
        .extracting(Problem::place)
        .containsExactly("patches[0].operations[3]");
  }
}
