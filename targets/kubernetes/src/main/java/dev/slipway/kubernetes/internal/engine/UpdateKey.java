package dev.slipway.kubernetes.internal.engine;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** The key that a caller has given its update. Only a digest of the caller's text is kept. */
public record UpdateKey(String digest) {

  /** Returns the key for a text of any length. */
  public static UpdateKey of(String text) {
    if (text.isBlank()) {
      throw new IllegalArgumentException(
          "The key of an update is blank.\n  fix: pass a text that identifies the caller, such as the name of a tenant, or call update(...) without a key");
    }
    try {
      byte[] hash =
          MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
      return new UpdateKey(HexFormat.of().formatHex(hash, 0, 16));
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException("This JDK lacks SHA-256.", e);
    }
  }
}
