package dev.slipway.kubernetes.internal.render.image;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * Reads Secrets as the API server does. The values of {@code data} are Base64. Those of {@code
 * stringData} are plain text, and replace those of {@code data} with the same key.
 */
public final class SecretData {
  private SecretData() {}

  /**
   * Returns the decoded values of a Secret by their keys.
   *
   * @throws IllegalArgumentException if a value of {@code data} isn't Base64
   */
  public static Map<String, String> texts(Secret secret) {
    Map<String, String> texts = new TreeMap<>();
    bytes(secret)
        .forEach((key, value) -> texts.put(key, new String(value, StandardCharsets.UTF_8)));
    return texts;
  }

  /** Returns the files of a ConfigMap or a Secret by their names. Other objects have none. */
  public static Map<String, String> files(HasMetadata object) {
    if (object instanceof Secret secret) {
      return texts(secret);
    }
    return object instanceof ConfigMap map && map.getData() != null ? map.getData() : Map.of();
  }

  /** Returns an object as the API server returns it: a Secret has all values in {@code data}. */
  public static HasMetadata asStored(HasMetadata object) {
    if (!(object instanceof Secret secret)) {
      return object;
    }
    Map<String, String> data = new TreeMap<>();
    bytes(secret).forEach((key, value) -> data.put(key, Base64.getEncoder().encodeToString(value)));
    return new SecretBuilder(secret)
        .withData(data)
        .withStringData(Map.<String, String>of())
        .build();
  }

  private static Map<String, byte[]> bytes(Secret secret) {
    Map<String, byte[]> values = new TreeMap<>();
    Objects.requireNonNullElse(secret.getData(), Map.<String, String>of())
        .forEach((key, value) -> values.put(key, decode(secret, key, value)));
    Objects.requireNonNullElse(secret.getStringData(), Map.<String, String>of())
        .forEach((key, value) -> values.put(key, value.getBytes(StandardCharsets.UTF_8)));
    return values;
  }

  private static byte[] decode(Secret secret, String key, String value) {
    try {
      // The API server ignores line breaks, which the command base64 writes.
      return Base64.getDecoder().decode(value.replace("\r", "").replace("\n", ""));
    } catch (IllegalArgumentException e) {
      // The message has neither the value nor the cause, which quotes a part of it.
      throw new IllegalArgumentException(
          "Secret %s/%s, data[%s]: a text of %d characters (expected: Base64)\n  fix: encode the value in Base64, or put it into stringData"
              .formatted(
                  secret.getMetadata().getNamespace(),
                  secret.getMetadata().getName(),
                  key,
                  value.length()));
    }
  }
}
