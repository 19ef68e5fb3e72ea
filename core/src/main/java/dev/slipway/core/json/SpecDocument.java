package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.advice.Spelling;
import dev.slipway.core.internal.text.DocumentPlaces;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A specification with the JSON or YAML that it was read from. Plans and targets report problems
 * with the names of the DSL. A document reports them with its lines and its properties.
 *
 * <pre>{@code
 * SpecJson json = SpecJson.create();
 * SpecDocument document = json.readDocument(json.write(spec));
 * document.check(KubernetesResources::problems).forEach(System.out::println);
 * }</pre>
 *
 * <p>Immutable and safe for use by several threads.
 */
public final class SpecDocument {
  /** A property, or the key of an element in brackets. */
  private static final Pattern STEP = Pattern.compile("\\G(?:\\.?(\\w+)|\\[([^]]*+)])");

  private final ClusterSpec spec;
  private final JsonNode root;
  private final Function<Collection<String>, Map<String, Integer>> lines;

  SpecDocument(
      ClusterSpec spec, JsonNode root, Function<Collection<String>, Map<String, Integer>> lines) {
    this.spec = spec;
    this.root = root;
    this.lines = lines;
  }

  /** Returns the specification. */
  public ClusterSpec spec() {
    return spec;
  }

  /**
   * Checks the specification, and returns its errors and warnings in the spelling of this document.
   * They are {@linkplain #locate located}, and their fixes name properties: {@code add
   * secured(...)} becomes {@code add `security`}.
   *
   * @param check returns the problems of a specification, such as {@code
   *     KubernetesResources::problems}
   */
  public List<Problem> check(Function<ClusterSpec, List<Problem>> check) {
    return locate(Spelling.withProperties(() -> check.apply(spec)));
  }

  /**
   * Returns errors and warnings of the specification with their places in this document. A place
   * begins with its line, as in {@code line 7, quorum.storage}. For a property that the document
   * lacks, it is the line of the nearest parent.
   */
  public List<Problem> locate(List<Problem> problems) {
    IdentityHashMap<JsonNode, Map<String, Integer>> indexes = new IdentityHashMap<>();
    List<String> places = problems.stream().map(one -> DocumentPlaces.of(one.place())).toList();
    List<String> paths = places.stream().map(place -> path(place, indexes)).toList();
    Map<String, Integer> found = lines.apply(paths);
    List<Problem> located = new ArrayList<>();
    for (int i = 0; i < problems.size(); i++) {
      Problem problem = problems.get(i);
      Integer line = found.get(paths.get(i));
      located.add(
          new Problem(
              problem.code(),
              problem.severity(),
              (line == null ? "" : "line " + line + ", ") + places.get(i),
              problem.value(),
              problem.expectation(),
              problem.fix()));
    }
    return List.copyOf(located);
  }

  /** Returns the JSON path of a place, or of its nearest parent in the document. */
  private String path(String place, IdentityHashMap<JsonNode, Map<String, Integer>> indexes) {
    JsonPath path = JsonPath.root().field("spec");
    JsonNode node = root.path("spec");
    for (Matcher step = STEP.matcher(place); step.find(); ) {
      String key = step.group(1) == null ? step.group(2) : step.group(1);
      Integer index = indexes.computeIfAbsent(node, SpecDocument::indexes).get(key);
      if (index != null) {
        path = path.index(index);
        node = node.get(index);
      } else if (node.has(key)) {
        path = path.field(key);
        node = node.get(key);
      } else {
        break;
      }
    }
    return path.toString();
  }

  /** Returns the index of each element of a list by its name, its text, or else its number. */
  private static Map<String, Integer> indexes(JsonNode list) {
    Map<String, Integer> indexes = new HashMap<>();
    int size = list.isArray() ? list.size() : 0;
    for (int i = 0; i < size; i++) {
      JsonNode element = list.get(i);
      // Of two elements with one name, the second is the mistake.
      indexes.put(
          element.isObject()
              ? element.path("name").asText(ListenerSpec.DEFAULT_NAME)
              : element.asText(),
          i);
    }
    for (int i = 0; i < size; i++) {
      indexes.putIfAbsent(Integer.toString(i), i);
    }
    return indexes;
  }
}
