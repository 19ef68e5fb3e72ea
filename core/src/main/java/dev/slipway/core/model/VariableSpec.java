package dev.slipway.core.model;

/**
 * An environment variable with a value from a Secret or ConfigMap in the namespace of the pods. A
 * pod reads it when it starts.
 *
 * @param name the name of the variable
 * @param kind the kind of the object
 * @param source the name of the object
 * @param key the key of the value in the object
 */
public record VariableSpec(
    @Format(TextFormat.VARIABLE_NAME) String name,
    Kind kind,
    @Format(TextFormat.OBJECT_NAME) String source,
    @Format(TextFormat.SECRET_KEY) String key) {
  /** Rejects blank texts. */
  public VariableSpec {
    name = TextFormat.VARIABLE_NAME.normalize(Require.text("variable name", name));
    source = TextFormat.OBJECT_NAME.normalize(Require.text("variable source", source));
    key = TextFormat.SECRET_KEY.normalize(Require.text("variable key", key));
  }

  /** Returns a variable with the value of a key of a Secret. */
  public static VariableSpec fromSecret(String name, String secret, String key) {
    return new VariableSpec(name, Kind.SECRET, secret, key);
  }

  /** Returns a variable with the value of a key of a ConfigMap. */
  public static VariableSpec fromConfigMap(String name, String configMap, String key) {
    return new VariableSpec(name, Kind.CONFIG_MAP, configMap, key);
  }

  /** The kinds of objects with values. */
  public enum Kind {
    /** A Secret. */
    SECRET,
    /** A ConfigMap. */
    CONFIG_MAP
  }
}
