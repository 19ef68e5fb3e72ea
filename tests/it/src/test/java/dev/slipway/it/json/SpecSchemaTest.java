package dev.slipway.it.json;

import static dev.slipway.it.json.SpecDocuments.JSON;
import static dev.slipway.it.json.SpecDocuments.inManual;
import static dev.slipway.it.json.SpecDocuments.tree;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.JsonSchema;
import com.networknt.schema.JsonSchemaFactory;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SpecVersion;
import dev.slipway.core.json.MalformedSpecException;
import dev.slipway.core.json.SpecJson;
import dev.slipway.testing.GoldenFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SpecSchemaTest {
  private static final JsonSchemaFactory VALIDATORS =
      JsonSchemaFactory.getInstance(SpecVersion.VersionFlag.V7);
  private static final String GENERATED = SchemaGenerator.generate();
  private static final JsonSchema SCHEMA = VALIDATORS.getSchema(GENERATED);
  private static final JsonNode VALUES =
      tree("{\"all\": [-1, 0, 1, 65536, 1.5, true, \"x\", [], {}]}").path("all");

  /** The errors of the reader that concern one value alone, which the schema must find too. */
  private static final Pattern OF_ONE_VALUE =
      Pattern.compile(
          "unknown property|: missing |expected: (a string|a list|an object|a whole number|true or false|>= \\d|1-65535|a value\\)|one of [A-Z]|a number with|cores)");

  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final JsonNode SAMPLES =
      tree(
          "{\"string\": [\"1\"], \"integer\": [1], \"number\": [1, 1.5], \"boolean\": [true], \"array\": [[]]}");
  private static final Pattern OF_TYPE =
      Pattern.compile(
          "a string|a list|an object|a whole number|true or false|one of |another value");

  private final Set<String> compared = new HashSet<>();
  private final List<String> disagreements = new ArrayList<>();

  @Test
  void shipsSchemaOfPresentModel() throws IOException {
    if (GoldenFolder.updates()) {
      Files.writeString(
          SpecDocuments.ROOT.resolve(
              "core/src/main/resources/dev/slipway/core/json/cluster-spec.schema.json"),
          GENERATED);
    } else {
      assertThat(SpecJson.schema())
          .as("after a change of the model or its javadoc, use \"-Dgolden.update\"")
          .isEqualTo(GENERATED);
    }
    assertThat(GENERATED).doesNotContain("{@", "<p>");
    assertThat(
            VALIDATORS
                .getSchema(SchemaLocation.of("classpath:draft-07/schema"))
                .validate(tree(GENERATED)))
        .isEmpty();
  }

  @Test
  void acceptsRealSpecifications() throws IOException {
    for (String document : SpecDocuments.all()) {
      assertThat(SCHEMA.validate(tree(document))).as(document).isEmpty();
      assertThat(SCHEMA.validate(tree(JSON.write(JSON.read(document))))).as(document).isEmpty();
    }
  }

  @Test
  void acceptsExamplesOfManual() {
    String yaml = inManual("specification-yaml.md", "yaml", SpecJson.API_VERSION);
    String json = inManual("specification-yaml.md", "json", SpecJson.API_VERSION);

    assertThat(SCHEMA.validate(tree(yaml))).isEmpty();
    assertThat(SCHEMA.validate(tree(json).put("$schema", "cluster-spec.schema.json"))).isEmpty();
    assertThat(JSON.read(yaml)).isEqualTo(JSON.read(json));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          mesh: {kind: linkerd, any: [1]}                        |
          listeners: [{exposure: {kind: tcp-route, gateway: a}}] |
          mesh: {kind: istio, revison: a}                        | $.spec.mesh
          mesh: {revision: a}                                    | $.spec.mesh
          listeners: [{exposure: {kind: host-port, port: 0}}]    | $.spec.listeners[0].exposure.port
          quorum: {kind: raft}                                   | $.spec.quorum.kind
          quorum: {kind: kraft}                                  | $.spec.quorum
          kafka: {brokers: 3, resources: {heap: 2GB}}            | $.spec.kafka.resources.heap
          """)
  void acceptsPlugInsAndReportsEachMistakeOnce(String property, @Nullable String place) {
    ObjectNode document = tree(inManual("specification-yaml.md", "json", SpecJson.API_VERSION));
    document.withObjectProperty("spec").setAll(tree(property));

    assertThat(SCHEMA.validate(document))
        .map(error -> error.getInstanceLocation().toString())
        .containsExactlyElementsOf(Stream.ofNullable(place).toList());
  }

  @Test
  void agreesWithReaderOnChangedSpecifications() throws IOException {
    for (String text : SpecDocuments.all()) {
      ObjectNode document = tree(text);
      changeEachProperty(document, document, "$");
    }

    assertThat(compared).hasSizeGreaterThan(200);
    assertThat(disagreements).isEmpty();
  }

  @Test
  void readsEveryTypeThatSchemaAllowsAtEveryPlace() {
    JsonNode schema = tree(GENERATED);
    offerValues(
        schema,
        schema.path("properties").path("spec"),
        "$.spec",
        value -> tree("apiVersion: " + SpecJson.API_VERSION).set("spec", value));

    assertThat(compared).hasSizeGreaterThan(500);
    assertThat(disagreements).isEmpty();
  }

  /** Reads documents that have one value each. Other errors than a wrong type are expected. */
  private void offerValues(
      JsonNode root, JsonNode schema, String place, UnaryOperator<JsonNode> inDocument) {
    if (schema.has("$ref")) {
      offerValues(root, root.at(schema.path("$ref").asText().substring(1)), place, inDocument);
    }
    for (JsonNode part : schema.path("allOf")) {
      JsonNode kind = part.at("/if/properties/kind/const");
      offerValues(
          root,
          part.has("then") ? part.path("then") : part,
          place,
          value ->
              inDocument.apply(
                  value instanceof ObjectNode object && kind.isTextual()
                      ? object.set("kind", kind)
                      : value));
    }
    for (Map.Entry<String, JsonNode> property : schema.path("properties").properties()) {
      if (!property.getKey().equals("kind")) {
        offerValues(
            root,
            property.getValue(),
            place + "." + property.getKey(),
            value -> inDocument.apply(NODES.objectNode().set(property.getKey(), value)));
      }
    }
    if (schema.path("additionalProperties").isObject()) {
      offerValues(
          root,
          schema.path("additionalProperties"),
          place + ".key",
          value -> inDocument.apply(NODES.objectNode().set("key", value)));
    }
    if (schema.has("items")) {
      offerValues(
          root,
          schema.path("items"),
          place + "[0]",
          value -> inDocument.apply(NODES.arrayNode().add(value)));
    }
    JsonNode types = schema.path("type");
    for (JsonNode type : types.isArray() ? types : List.of(types)) {
      for (JsonNode value :
          schema.has("enum") ? schema.path("enum") : SAMPLES.path(type.asText())) {
        String document = inDocument.apply(value).toString();
        compared.add(document);
        try {
          JSON.read(document);
        } catch (MalformedSpecException e) {
          if (e.place().equals(place) && OF_TYPE.matcher(e.expectation()).lookingAt()) {
            disagreements.add(document + ": " + e.getMessage());
          }
        }
      }
    }
  }

  private void changeEachProperty(JsonNode document, JsonNode node, String parent) {
    if (!(node instanceof ObjectNode object)) {
      node.forEach(element -> changeEachProperty(document, element, parent));
      return;
    }
    String type = parent + "(" + object.path("kind").asText() + ")";
    if (compared.add(type)) {
      object.put("unknown", "x");
      compare(document, type + ".unknown");
      object.remove("unknown");
    }
    for (String name : object.properties().stream().map(Map.Entry::getKey).toList()) {
      JsonNode original = object.get(name);
      if (compared.add(type + "." + name)) {
        object.remove(name);
        compare(document, type + " without " + name);
        for (JsonNode value : VALUES) {
          object.set(name, value);
          compare(document, type + "." + name + " = " + value);
        }
        object.set(name, original);
      }
      changeEachProperty(document, original, name);
    }
  }

  private void compare(JsonNode document, String change) {
    boolean isValid = SCHEMA.validate(document).isEmpty();
    try {
      JSON.read(document.toString());
      if (!isValid) {
        disagreements.add(change + ": only the schema refuses it");
      }
    } catch (MalformedSpecException e) {
      if (isValid && OF_ONE_VALUE.matcher(e.toString()).find()) {
        disagreements.add(change + ": only the reader refuses it: " + e.getMessage());
      }
    }
  }
}
