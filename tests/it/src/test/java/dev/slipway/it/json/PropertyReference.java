package dev.slipway.it.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the page of the manual that lists the properties of a JSON Schema. */
final class PropertyReference {
  private static final Pattern DEFAULT = Pattern.compile("(?s)(.*?) ?If unspecified, (.*)");
  private static final String HEADER =
      """
      # Properties

      <!-- Generated from the JSON Schema by YamlManualTest. To change a text, change the javadoc of its option. -->

      This page lists every property of a [specification in YAML or JSON](specification-yaml.md). A file has `apiVersion: slipway.dev/v1`, and a [ClusterSpec](#clusterspec) as its `spec`. Write [sizes, CPU and durations](specification-yaml.md#sizes-cpu-and-durations) with their units, as in `20Gi`, `500m` and `1h30m`. [Specification](specification.md) leads to examples, and to the Java method of each common property.
      """;

  private final JsonNode definitions;
  private final List<String> order = new ArrayList<>(List.of("ClusterSpec"));

  private PropertyReference(JsonNode schema) {
    this.definitions = schema.path("definitions");
  }

  /** Returns a section for each definition, in the order in which they are first used. */
  static String of(JsonNode schema) {
    PropertyReference reference = new PropertyReference(schema);
    StringBuilder page = new StringBuilder(HEADER);
    for (int i = 0; i < reference.order.size(); i++) {
      page.append(reference.section(reference.order.get(i)));
    }
    return page.toString();
  }

  private String section(String name) {
    JsonNode definition = definitions.path(name);
    return "\n## %s\n\n%s\n\n%s"
        .formatted(
            name,
            text(definition.path("description").asText()),
            definition.has("allOf") ? kinds(definition) : properties(definition));
  }

  private String kinds(JsonNode definition) {
    String property = definition.at("/required/0").asText();
    StringBuilder table = new StringBuilder("| `" + property + "` | properties |\n|---|---|\n");
    for (JsonNode rule : definition.path("allOf")) {
      table.append(
          "| `%s` | %s |\n".formatted(rule.findPath("const").asText(), type(rule.path("then"))));
    }
    return table.toString();
  }

  private String properties(JsonNode definition) {
    List<String> required = texts(definition.path("required"));
    StringBuilder table =
        new StringBuilder("| property | type | meaning | default |\n|---|---|---|---|\n");
    for (Map.Entry<String, JsonNode> property : definition.path("properties").properties()) {
      JsonNode schema = property.getValue();
      String description = text(schema.path("description").asText());
      Matcher parts = DEFAULT.matcher(description);
      boolean hasDefault = parts.matches();
      table.append(
          "| `%s` | %s | %s | %s |\n"
              .formatted(
                  property.getKey(),
                  type(schema),
                  hasDefault ? parts.group(1) : description,
                  required.contains(property.getKey())
                      ? "**required**"
                      : hasDefault ? parts.group(2).replaceFirst("\\.$", "") : absent(schema)));
    }
    return table.toString();
  }

  private static String absent(JsonNode schema) {
    return schema.path("type").asText().equals("boolean") ? "false" : "none";
  }

  private String type(JsonNode schema) {
    if (schema.has("$ref")) {
      String name = schema.path("$ref").asText().replace("#/definitions/", "");
      if (!order.contains(name)) {
        order.add(name);
      }
      return "[%s](#%s)".formatted(name, name.toLowerCase(Locale.ROOT).replace(".", ""));
    }
    if (schema.has("const") || schema.has("enum")) {
      return "`"
          + String.join("`, `", texts(schema.path(schema.has("enum") ? "enum" : "const")))
          + "`";
    }
    if (schema.has("items")) {
      return "list of " + type(schema.path("items"));
    }
    if (schema.has("additionalProperties")) {
      return "map of " + type(schema.path("additionalProperties"));
    }
    return schema.has("type") ? String.join(" or ", texts(schema.path("type"))) : "any";
  }

  private static List<String> texts(JsonNode node) {
    List<String> texts = new ArrayList<>();
    (node.isValueNode() ? List.of(node) : node).forEach(element -> texts.add(element.asText()));
    return texts;
  }

  private static String text(String description) {
    return description.replaceAll("[|<*]", "\\\\$0");
  }
}
