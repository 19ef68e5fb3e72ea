package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesResources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the problems of the plan that are reported for a document with mistakes. */
class PartialDocumentsTest {
  private static final String START =
      """
      apiVersion: slipway.dev/v1
      spec:
        quorum: {kind: kraft, controllers: 3}
      """;

  private final Set<String> changed = new HashSet<>();
  private final Set<String> consequences = new TreeSet<>();
  private final Set<ProblemCode> planned = new HashSet<>();

  private static MalformedSpecException failure(String document) {
    return catchThrowableOfType(MalformedSpecException.class, () -> JSON.read(document));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          brokers: three, topics: [{name: a b, replicas: 5}]                    |                                          | TOPIC_NAME_INVALID
          brokers: "3", topics: [{name: a, replicas: 5}]                        |                                          | REPLICATION_ABOVE_BROKERS
          brokers: 3, topics: [{name: a, retention: 7d, replicas: 5}]           |                                          | REPLICATION_ABOVE_BROKERS
          brokers: 3, topics: [{partitions: 1}, {name: orders}]                 |                                          |
          brokers: 3, colour: red, settings: {num.io.threads: many}             |                                          | SETTING_VALUE
          brokers: 3, settings: {share.coordinator.threads: 1}                  | version: 4.1.0                           |
          brokers: 3, resources: {heap: 2Gi, memory: 1Gi}, clientPort: x        |                                          | HEAP_ABOVE_MEMORY
          brokers: 3, topics: [a]                                               | listeners: [{exposure: {kind: load-balancer-per-broker}}] | OPEN_LOAD_BALANCER
          brokers: 3, security: {}                                              | listeners: [{exposure: {kind: load-balancer-per-broker}}] |
          brokers: 3, listeners: [{name: a}]                                    | security: {listeners: [{name: a}]}       |
          brokers: 3, topics: [{name: a, replicas: 5                            |                                          |
          """)
  void reportsOnlyProblemsThatDependOnNoMistake(String kafka, String other, ProblemCode code) {
    String document = START + "  kafka: {" + kafka + "}\n  " + (other == null ? "" : other);

    assertThat(failure(document).problems(KubernetesResources::problems))
        .map(Problem::code)
        .containsExactlyElementsOf(code == null ? List.of() : List.of(code));
  }

  @Test
  void leavesOutConsequencesAtEachAliasOfMistake() {
    String document =
        START
            + """
              kafka:
                brokers: 3
                topics:
                  - {name: a, settings: &low {min.insync.replicas: }}
                  - {name: b, replicas: 2, settings: *low}
            """;

    assertThat(failure(document).problems(KubernetesResources::problems)).isEmpty();
  }

  @Test
  void givesCheckOnlySpecificationThatPlansRefuse() {
    MalformedSpecException failure = failure(START + "  kafka: {brokers: 3}\n  securty: 1\n");
    List<ClusterSpec> given = new ArrayList<>();

    List<Problem> problems =
        failure.problems(spec -> {
          given.add(spec);
          throw catchThrowableOfType(
              InvalidPlanException.class,
              () -> KubernetesResources.manifests(spec, "1.34").toYaml());
        });

    assertThat(problems).isEmpty();
    assertThatThrownBy(() -> KubernetesResources.manifests(given.get(0), "1.34").toYaml())
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("DOCUMENT_HAS_MISTAKES");
  }

  @Test
  void reportsNoNewProblemForAnyMistakeInRealSpecifications() throws IOException {
    for (String text : SpecDocuments.all()) {
      ObjectNode document = tree(text);
      List<String> own =
          names(JSON.readDocument(text).locate(KubernetesResources.problems(JSON.read(text))));
      breakEachProperty(document, document.path("spec"), "spec", own);
    }

    assertThat(changed).hasSizeGreaterThan(200);
    assertThat(planned).contains(ProblemCode.USER_INVALID, ProblemCode.LISTENER_SECURITY);
    assertThat(consequences).isEmpty();
  }

  private void breakEachProperty(JsonNode document, JsonNode node, String path, List<String> own) {
    if (!(node instanceof ObjectNode object)) {
      node.forEach(element -> breakEachProperty(document, element, path, own));
      return;
    }
    for (String name : object.properties().stream().map(Map.Entry::getKey).toList()) {
      JsonNode original = object.get(name);
      String place = path + "." + name;
      if (changed.add(
          place + object.path("kind").asText() + document.path("spec").has("security"))) {
        object.putNull(name);
        compare(document, place + " is null", own);
        object.remove(name);
        for (String other : List.of(name + "x", "something" + name)) {
          object.set(other, original);
          compare(document, place + " is " + other, own);
          object.remove(other);
        }
        object.set(name, original);
      }
      breakEachProperty(document, original, place, own);
    }
  }

  private void compare(JsonNode document, String change, List<String> own) {
    try {
      // A map accepts every name.
      JSON.read(document.toString());
    } catch (MalformedSpecException e) {
      names(e.problems(this::plan)).stream()
          .filter(problem -> !own.contains(problem))
          .forEach(problem -> consequences.add(change + ": " + problem));
    }
  }

  private List<Problem> plan(ClusterSpec spec) {
    List<Problem> problems = KubernetesResources.problems(spec);
    problems.forEach(problem -> planned.add(problem.code()));
    return problems;
  }

  private static List<String> names(List<Problem> problems) {
    return problems.stream()
        .map(problem -> problem.code() + " " + problem.place().replaceFirst("^line \\d+, ", ""))
        .toList();
  }
}
