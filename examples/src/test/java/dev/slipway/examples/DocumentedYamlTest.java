package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the YAML specifications of the manual pass the checks of {@code slipway validate}. */
class DocumentedYamlTest {
  private static final SpecJson JSON = SpecJson.create();

  @TestFactory
  Stream<DynamicTest> findsNoError() throws IOException {
    List<DocumentedSpec> specs = ofManual();
    assertThat(specs).hasSizeGreaterThan(40);
    return specs.stream().map(spec -> DynamicTest.dynamicTest(spec.place(), () -> check(spec)));
  }

  private static void check(DocumentedSpec spec) {
    List<String> errors = errors(spec);
    spec.expectedError()
        .ifPresentOrElse(
            code -> assertThat(errors).as(spec.place()).anyMatch(error -> error.contains(code)),
            () -> assertThat(errors).as(spec.place()).isEmpty());
  }

  @TestFactory
  Stream<DynamicTest> equalsJava(@TempDir Path folder) throws IOException {
    List<DocumentedSpec> specs =
        ofManual().stream().filter(spec -> spec.java().isPresent()).toList();
    assertThat(specs).hasSizeGreaterThan(20);
    return specs.stream()
        .map(spec ->
            DynamicTest.dynamicTest(
                spec.place(),
                () -> {
                  Path classes = folder.resolve("of-" + specs.indexOf(spec));
                  assertThat(JSON.read(spec.document()))
                      .as(spec.place())
                      .isEqualTo(spec.java().orElseThrow().evaluate("spec", classes));
                }));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "```yaml\napiVersion: slipway.dev/v1\nspec: {name: orders}\n```",
        "```yaml\nspec:\n  kafka: {borkers: 3}\n```",
        "```yaml\n# Too many replicas.\nspec:\n  kafka: {topics: [{name: a, replicas: 4}]}\n```",
        "1. Apply:\n\n   ```yaml\n   spec:\n     kafka: null\n   ```"
      })
  void detectsError(String page) {
    assertThat(of(page)).singleElement().satisfies(spec -> assertThat(errors(spec)).isNotEmpty());
  }

  @Test
  void mergesEachExcerptIntoSpecificationAbove() {
    List<DocumentedSpec> specs =
        of(
            """
            ```yaml
            apiVersion: slipway.dev/v1
            spec: {name: shop, quorum: {kind: zookeeper, servers: 1}, kafka: {brokers: 1}}
            ```
            ```yaml
            spec: {kafka: {brokers: 5}}
            ```
            ```yaml
            spec: {quorum: {kind: combined-kraft}}
            ```
            """);

    assertThat(specs).flatMap(DocumentedYamlTest::errors).isEmpty();
    assertThat(specs.stream().map(spec -> JSON.read(spec.document())))
        .allMatch(spec -> spec.name().equals("shop"))
        .extracting(spec -> spec.kafka().brokers())
        .containsExactly(1, 5, 1);
  }

  @Test
  void skipsOtherYaml() {
    assertThat(of("```yaml\napiVersion: v1\nspec: {}\n```\n<!-- other -->\n```yaml\nspec: {}\n```"))
        .isEmpty();
  }

  private static List<DocumentedSpec> of(String page) {
    return DocumentedSpec.of(new Document("page", page));
  }

  private static List<DocumentedSpec> ofManual() throws IOException {
    return DocumentedCode.documents().stream()
        .flatMap(page -> DocumentedSpec.of(page).stream())
        .toList();
  }

  private static List<String> errors(DocumentedSpec documented) {
    try {
      ClusterSpec spec = JSON.readDocument(documented.document()).spec();
      return KubernetesResources.problems(spec).stream()
          .filter(problem -> problem.severity() == Severity.ERROR)
          .map(Problem::toString)
          .toList();
    } catch (MalformedSpecException e) {
      return e.mistakes().stream().map(Throwable::toString).toList();
    }
  }
}
