package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.internal.security.CredentialIssuer;
import io.fabric8.kubernetes.api.model.Secret;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;

/**
 * The record that the key and the certificate in a user's Secret were checked against a CA. It has
 * a checksum of the three, and the time at which the certificate is due. While the checksum
 * matches, nothing has to be parsed or verified again.
 *
 * <p>The checksum detects mistakes, and protects nothing: brokers verify each certificate.
 */
record CertificateCheck(String ca, String key, String certificate) {
  /** The annotation of the Secret with the record. */
  static final String ANNOTATION = "slipway.dev/checked-certificate";

  private static final Pattern FORMAT = Pattern.compile("(\\p{XDigit}+) (\\d{1,12})");

  /** Returns the value of the annotation. */
  String text() {
    return checksum()
        + " "
        + CredentialIssuer.due(Pem.certificates(certificate).get(0)).getEpochSecond();
  }

  /**
   * Returns the time at which the certificate is due; empty if the Secret has no matching record.
   */
  Optional<Instant> due(Secret secret) {
    Matcher recorded =
        FORMAT.matcher(secret.getMetadata().getAnnotations().getOrDefault(ANNOTATION, ""));
    return recorded.matches() && recorded.group(1).equals(checksum())
        ? Optional.of(Instant.ofEpochSecond(Long.parseLong(recorded.group(2))))
        : Optional.empty();
  }

  private String checksum() {
    CRC32C checksum = new CRC32C();
    checksum.update(String.join("\0", ca, key, certificate).getBytes(StandardCharsets.UTF_8));
    return Long.toHexString(checksum.getValue());
  }

  /** Returns a text without the keys. */
  @Override
  public String toString() {
    return "CertificateCheck";
  }
}
