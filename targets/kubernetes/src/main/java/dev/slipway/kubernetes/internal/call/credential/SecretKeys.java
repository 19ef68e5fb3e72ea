package dev.slipway.kubernetes.internal.call.credential;

import java.util.Map;
import java.util.TreeSet;

/** Describes a Secret in a message, without its values. */
final class SecretKeys {
  private SecretKeys() {}

  /** Names the keys of the data. A missing Secret is read as one without data. */
  static String describe(Map<String, String> data) {
    if (data.isEmpty()) {
      return "the Secret does not exist or is empty";
    }
    return "the Secret has the "
        + (data.size() == 1 ? "key " : "keys ")
        + String.join(", ", new TreeSet<>(data.keySet()));
  }
}
