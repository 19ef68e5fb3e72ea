package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.KubernetesResources;
import java.io.IOException;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Puts a boolean, a placeholder and a wildcard into every text of the JSON Schema. */
class EveryTextTest {
  private static final JsonNode SCHEMA = tree(SpecJson.schema());
  private static final String MARK = "the value under test";

  /** The texts that no other specification of the repository has. */
  private static final List<String> RARE =
      List.of(
          """
          apiVersion: slipway.dev/v1
          spec:
            quorum: {kind: combined-kraft}
            kafka:
              brokers: 3
              layout: {clientListener: APPS, internalListener: BROKERS}
              placement:
                tolerations: [{key: dedicated, effect: NoSchedule}]
            listeners:
              - exposure:
                  kind: load-balancer-per-broker
                  host: {from: template, template: "b{id}.example.com"}
                  bootstrap: kafka.example.com
                  bootstrapAddress: 192.0.2.9
                  bootstrapAnnotations: {a: b}
                  brokerAnnotations: {a: b}
            monitoring:
              consumerLag: {image: example.com/exporter:1}
              prometheus: {image: example.com/prometheus:1}
            security:
              signingKeys: https://example.com/keys
              listeners: [{name: external, authentication: SCRAM_SHA_512}]
              quotas: [{user: app, limits: {request_percentage: "50"}}]
              users:
                - name: app
                  passwordSecret: app
                  passwordKey: password
                  streamsApplications: [app]
                  acls: [{resource: GROUP, name: billing, denies: [ALL]}]
          """,
          """
          apiVersion: slipway.dev/v1
          spec:
            quorum: {kind: combined-kraft}
            kafka: {brokers: 3}
            origin: {omissions: [a], otherPermissions: [b], principals: {c: d}, settings: {e: f}}
          """,
          """
          apiVersion: slipway.dev/v1
          spec:
            quorum: {kind: combined-kraft}
            kafka: {brokers: 3}
            security:
              listeners: [{name: client, clientCa: company-ca}]
              users: [{name: app, subject: CN=app, issuer: company-ca}]
            patches:
              - kind: StatefulSet
                name: kafka-broker
                operations: [{op: copy, from: /spec/replicas, path: /spec/minReadySeconds}]
          """);

  /** The names of the texts of the schema. That of a map's values ends with braces. */
  private static final IdentityHashMap<JsonNode, String> NAMES = new IdentityHashMap<>();

  private static final Map<String, Sample> SAMPLES = new TreeMap<>();

  /**
   * A document with one text of the schema.
   *
   * @param marked the document with {@link #MARK} in place of that text
   */
  private record Sample(String original, String marked) {
    String json(String value) {
      return marked.replace('"' + MARK + '"', value);
    }

    String yaml(String value) {
      return "---\n" + json(value);
    }

    boolean accepts(String document) {
      return read(document)
          .filter(spec -> errors(JSON.read(original)).containsAll(errors(spec)))
          .isPresent();
    }
  }

  @BeforeAll
  static void findSamples() throws IOException {
    SCHEMA.path("definitions").properties().forEach(one -> name(one.getKey(), one.getValue()));
    for (String text : Stream.concat(RARE.stream(), SpecDocuments.all().stream()).toList()) {
      ObjectNode document = tree(text);
      // A twin has the names of its original, whatever they are.
      if (RARE.contains(text) || !document.path("spec").has("origin")) {
        collect(document, document.path("spec"), SCHEMA.at("/properties/spec"), spec -> {});
      }
    }
  }

  @Test
  void hasSampleOfEveryText() {
    assertThat(NAMES.values()).hasSizeGreaterThan(100);
    assertThat(NAMES.values()).filteredOn(name -> !SAMPLES.containsKey(name)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"false", "no", "On"})
  void readsBooleanAsTextOnlyInMaps(String word) {
    assertThat(texts(sample -> read(sample.yaml(word)).isPresent()))
        .containsExactlyInAnyOrderElementsOf(
            SAMPLES.keySet().stream().filter(name -> name.endsWith("{}")).toList());
  }

  @ParameterizedTest
  @ValueSource(strings = {"${X}", "{{ x }}", "$(X)", "<x>", "$X"})
  void acceptsPlaceholderOnlyWhereItCanBeMeant(String placeholder) {
    assertThat(texts(sample -> sample.accepts(sample.json('"' + placeholder + '"'))))
        .filteredOn(name -> !isFree(name))
        .isEmpty();
  }

  @Test
  void acceptsWildcardOnlyInPermissionsAndFreeTexts() {
    assertThat(texts(sample -> !read(sample.yaml("x*")).equals(read(sample.json("\"x*\"")))))
        .isEmpty();
    assertThat(texts(sample -> sample.accepts(sample.yaml("x*"))))
        .filteredOn(name -> !isFree(name) && !name.endsWith(".settings{}"))
        .containsExactlyInAnyOrder(
            "AclSpec.name",
            "UserSpec.consumes",
            "UserSpec.groups",
            "UserSpec.produces",
            "UserSpec.transactionalIds",
            // In these, the asterisk is a character, or part of a regular expression.
            "ConsumerLagSpec.groups",
            "ConsumerLagSpec.topics",
            "ListenerSecuritySpec.plaintext",
            "MonitoringSpec.agent",
            "OAuthSpec.audience",
            "OAuthSpec.issuer",
            "OAuthSpec.userClaim",
            "QuotaSpec.clientId",
            "QuotaSpec.user",
            "SaslSpec.passwords{}");
  }

  /** Checks whether other programs read a text, or whether it describes another cluster. */
  private static boolean isFree(String name) {
    return name.matches("(?i).*annotations\\{}|PodSpec.environment\\{}|OriginSpec.*");
  }

  private static Set<String> texts(Predicate<Sample> test) {
    Set<String> names = new TreeSet<>(SAMPLES.keySet());
    names.removeIf(name -> !test.test(SAMPLES.get(name)));
    return names;
  }

  private static Optional<ClusterSpec> read(String document) {
    try {
      return Optional.of(JSON.read(document));
    } catch (MalformedSpecException refused) {
      return Optional.empty();
    }
  }

  private static List<Problem> errors(ClusterSpec spec) {
    return KubernetesResources.problems(spec).stream()
        .filter(problem -> problem.severity() == Severity.ERROR)
        .toList();
  }

  private static void name(String name, JsonNode schema) {
    JsonNode type = schema.path("type");
    if (!schema.has("enum")
        && !schema.has("const")
        && !name.endsWith(".kind")
        && type.toString().contains("string")) {
      NAMES.put(schema, name);
    }
    schema
        .path("properties")
        .properties()
        .forEach(p -> name(name + "." + p.getKey(), p.getValue()));
    if (schema.has("items")) {
      name(name, schema.path("items"));
    }
    if (schema.path("additionalProperties").isObject()) {
      name(name + "{}", schema.path("additionalProperties"));
    }
  }

  /** Takes a document as the sample of each of its texts that has none yet. */
  private static void collect(
      JsonNode document, JsonNode node, JsonNode schema, Consumer<JsonNode> replace) {
    if (NAMES.containsKey(schema) && !SAMPLES.containsKey(NAMES.get(schema))) {
      String original = document.toString();
      replace.accept(TextNode.valueOf(MARK));
      SAMPLES.put(NAMES.get(schema), new Sample(original, document.toString()));
      replace.accept(node);
    }
    for (JsonNode part : parts(schema, node)) {
      collect(document, node, part, replace);
    }
    if (node instanceof ArrayNode list) {
      for (int i = 0; i < list.size(); i++) {
        int index = i;
        collect(document, list.get(i), schema.path("items"), value -> list.set(index, value));
      }
    } else if (node instanceof ObjectNode object && !schema.isMissingNode()) {
      for (String key : object.properties().stream().map(Map.Entry::getKey).toList()) {
        JsonNode known = schema.path("properties").path(key);
        collect(
            document,
            object.get(key),
            known.isMissingNode() ? schema.path("additionalProperties") : known,
            value -> object.set(key, value));
      }
    }
  }

  /** Returns the schemas that also apply to a value: a referenced one, and that of its kind. */
  private static List<JsonNode> parts(JsonNode schema, JsonNode node) {
    List<JsonNode> parts = new ArrayList<>();
    if (schema.has("$ref")) {
      parts.add(SCHEMA.at(schema.path("$ref").asText().substring(1)));
    }
    for (JsonNode part : schema.path("allOf")) {
      if (part.at("/if/properties").properties().stream()
          .allMatch(one -> one.getValue().path("const").equals(node.path(one.getKey())))) {
        parts.add(part.has("then") ? part.path("then") : part);
      }
    }
    return parts;
  }
}
