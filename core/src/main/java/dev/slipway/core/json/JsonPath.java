package dev.slipway.core.json;

import com.fasterxml.jackson.databind.JsonMappingException.Reference;
import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import java.util.List;
import java.util.regex.Pattern;

/** A JSON path that also records whether its value is a secret. */
final class JsonPath {
  private static final Pattern PLAIN = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  private static final Pattern SEPARATOR = Pattern.compile("[=:]");
  private static final String ENVIRONMENT = "environment";

  private final String path;
  private final boolean secret;

  private JsonPath(String path, boolean secret) {
    this.path = path;
    this.secret = secret;
  }

  static JsonPath root() {
    return at("$");
  }

  static JsonPath at(String path) {
    return new JsonPath(path, false);
  }

  JsonPath field(String name) {
    return new JsonPath(
        PLAIN.matcher(name).matches()
            ? path + "." + name
            : path + "['" + PrintableText.escaped(name) + "']",
        secret || name.equals(ENVIRONMENT) || Secrets.isSecret(name));
  }

  JsonPath index(int index) {
    return new JsonPath(path + "[" + index + "]", secret);
  }

  JsonPath follow(List<Reference> references) {
    JsonPath place = this;
    for (Reference reference : references) {
      place =
          reference.getFieldName() == null
              ? place.index(reference.getIndex())
              : place.field(reference.getFieldName());
    }
    return place;
  }

  static JsonNode node(JsonNode from, List<Reference> references) {
    JsonNode node = from;
    for (Reference reference : references) {
      node =
          reference.getFieldName() == null
              ? node.path(reference.getIndex())
              : node.path(reference.getFieldName());
    }
    return node;
  }

  /** Returns the value as text; a secret is masked. */
  String value(JsonNode node) {
    return isSecret(node) && node.isValueNode() ? Secrets.MASK : text(node);
  }

  /** Checks whether a value is a secret, or a text such as {@code ssl.key.password=…}. */
  boolean isSecret(JsonNode node) {
    String text = node.asText();
    int separator = Math.max(text.lastIndexOf('='), text.lastIndexOf(':'));
    return secret
        || (separator > 0
            && SEPARATOR
                .splitAsStream(text.substring(0, separator))
                .map(String::strip)
                .anyMatch(Secrets::isSecret));
  }

  /** Checks whether another path equals this one or lies below it. */
  boolean contains(String other) {
    return other.equals(path) || other.startsWith(path + ".") || other.startsWith(path + "[");
  }

  /**
   * Returns the value of a node as text. For an object or a list it returns only the type, since
   * the content may include secrets.
   */
  static String text(JsonNode node) {
    if (node.isMissingNode()) {
      return "missing";
    }
    if (node.isObject()) {
      return "an object";
    }
    if (node.isArray()) {
      return "a list";
    }
    return PrintableText.of(node.toString());
  }

  @Override
  public String toString() {
    return path;
  }
}
