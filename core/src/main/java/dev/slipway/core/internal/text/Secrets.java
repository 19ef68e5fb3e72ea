package dev.slipway.core.internal.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/** Recognizes the settings that contain a secret, so that their values can be masked. */
public final class Secrets {
  /** The text that replaces a secret. */
  public static final String MASK = "(hidden)";

  // These match every Kafka setting of type PASSWORD, which a test checks, and the usual names of
  // secrets in plug-ins.
  private static final List<String> PARTS =
      List.of(
          "password",
          "passwd",
          "secret",
          "credential",
          "jaas",
          "privatekey",
          "private.key",
          "master.key",
          "keystore.key",
          "keystore.certificate.chain",
          "truststore.certificates",
          "apikey",
          "api.key",
          "api_key",
          "api-key");
  private static final List<String> ENDS =
      List.of(
          "token", "account.key", "encryption.key", "connection.string", "user.info", "passphrase");

  private Secrets() {}

  /** Checks whether the setting with the given name contains a secret. */
  public static boolean isSecret(String setting) {
    String name = setting.toLowerCase(Locale.ROOT);
    return ENDS.stream().anyMatch(name::endsWith) || PARTS.stream().anyMatch(name::contains);
  }

  /** Checks whether the value is the mask instead of a real value. */
  public static boolean isMasked(String value) {
    return value.equals(MASK);
  }

  /** Returns the value, or the mask if the setting with the given name contains a secret. */
  public static String masked(String setting, String value) {
    return isSecret(setting) ? MASK : value;
  }

  /**
   * Checks whether the value of a JSON Patch operation may be secret, since it or its path has a
   * variable, data or a secret name.
   */
  public static boolean mayBeInPatch(String path, Object value) {
    return Stream.concat(Stream.of(path.split("/", -1)), keys(value))
        .anyMatch(name -> name.equals("env") || name.equals("data") || isSecret(name));
  }

  /** Returns the keys of all maps in a value. */
  private static Stream<String> keys(Object value) {
    if (value instanceof Map<?, ?> map) {
      return Stream.concat(
          map.keySet().stream().map(Object::toString),
          map.values().stream().flatMap(Secrets::keys));
    }
    return value instanceof List<?> list ? list.stream().flatMap(Secrets::keys) : Stream.empty();
  }
}
