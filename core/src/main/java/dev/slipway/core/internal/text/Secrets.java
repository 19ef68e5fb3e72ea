package dev.slipway.core.internal.text;

import java.util.List;
import java.util.Locale;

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
}
