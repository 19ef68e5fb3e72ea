package dev.slipway.kubernetes.internal.render;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The location of a secret value, which is stored in the cluster's ConfigMap in place of the value.
 * In JSON it is an object where a text is expected, so it can't be mistaken for a value.
 */
sealed interface SecretReference {
  /** Returns the value, if the account may read it. */
  Optional<String> value(SecretSource source);

  /** Returns the reference as a JSON object. */
  ObjectNode json();

  /**
   * A reference to a setting in a configuration file.
   *
   * @param namespace the namespace of the Secret
   * @param secret the name of the Secret
   * @param file the name of the file in the Secret
   * @param setting the name of the setting
   */
  record OfSetting(String namespace, String secret, String file, String setting)
      implements SecretReference {
    @Override
    public Optional<String> value(SecretSource source) {
      return source
          .secret(namespace, secret)
          .map(SecretData::texts)
          .flatMap(data -> Optional.ofNullable(data.get(file)))
          .flatMap(text -> Optional.ofNullable(properties(text).getProperty(setting)));
    }

    private static Properties properties(String text) {
      Properties properties = new Properties();
      try {
        properties.load(new StringReader(text));
      } catch (IOException | IllegalArgumentException malformed) {
        properties.clear();
      }
      return properties;
    }

    @Override
    public ObjectNode json() {
      return Json.of("setting")
          .put("namespace", namespace)
          .put("object", secret)
          .put("file", file)
          .put("name", setting);
    }
  }

  /**
   * A reference to an environment variable of a container.
   *
   * @param namespace the namespace of the StatefulSet
   * @param statefulSet the name of the StatefulSet, whose first container has the variable
   * @param variable the name of the variable
   * @param after Slipway's own text that precedes the value
   * @param escaped whether the value is escaped in the StatefulSet; earlier versions of Slipway
   *     never escaped it
   */
  record OfVariable(
      String namespace, String statefulSet, String variable, String after, boolean escaped)
      implements SecretReference {
    /** A dollar sign that is escaped to prevent the expansion of variables. */
    private static final Pattern ESCAPED = Pattern.compile("\\$\\$(?=[$(])");

    @Override
    public Optional<String> value(SecretSource source) {
      return source
          .statefulSet(namespace, statefulSet)
          .map(found -> found.getSpec().getTemplate().getSpec().getContainers())
          .stream()
          .flatMap(List::stream)
          .findFirst()
          .map(Container::getEnv)
          .stream()
          .flatMap(List::stream)
          .filter(there -> there.getName().equals(variable))
          .flatMap(there -> value(there).stream())
          .findFirst();
    }

    // The API server omits empty texts.
    private Optional<String> value(EnvVar there) {
      String text = there.getValue() == null ? "" : there.getValue();
      if (there.getValueFrom() != null || !text.startsWith(after)) {
        return Optional.empty();
      }
      String value = text.substring(after.length());
      return Optional.of(escaped ? ESCAPED.matcher(value).replaceAll("\\$") : value);
    }

    @Override
    public ObjectNode json() {
      ObjectNode json =
          Json.of("variable")
              .put("namespace", namespace)
              .put("object", statefulSet)
              .put("name", variable)
              .put("after", after);
      return escaped ? json.put(Json.ESCAPED, true) : json;
    }
  }

  /** A value that is in no object of the cluster. */
  record Nowhere() implements SecretReference {
    @Override
    public Optional<String> value(SecretSource source) {
      return Optional.empty();
    }

    @Override
    public ObjectNode json() {
      return Json.of("nothing");
    }
  }

  /** Parses a reference; empty if the JSON node is something else. */
  static Optional<SecretReference> of(JsonNode node) {
    String namespace = node.path("namespace").asText();
    String object = node.path("object").asText();
    String name = node.path("name").asText();
    return switch (node.path(Json.REFERENCE_KEY).asText()) {
      case "setting" ->
          Optional.of(new OfSetting(namespace, object, node.path("file").asText(), name));
      case "variable" ->
          Optional.of(
              new OfVariable(
                  namespace,
                  object,
                  name,
                  node.path("after").asText(),
                  node.path(Json.ESCAPED).asBoolean()));
      case "nothing" -> Optional.of(new Nowhere());
      default -> Optional.empty();
    };
  }

  /** The JSON format of references. */
  final class Json {
    // This can't be the name of a user's label or annotation.
    private static final String REFERENCE_KEY = "slipway.dev/reference";

    private static final String ESCAPED = "escaped";

    private Json() {}

    private static ObjectNode of(String kind) {
      return JsonNodeFactory.instance.objectNode().put(REFERENCE_KEY, kind);
    }
  }
}
