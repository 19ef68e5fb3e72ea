package dev.slipway.core.internal.text;

import java.util.Optional;
import javax.security.auth.x500.X500Principal;

/** The spelling of principals that a CA or an identity provider names. */
public final class Principals {
  /** The beginning of the principals from the tokens of the first identity provider. */
  public static final String OIDC_PREFIX = "oidc:";

  /** The beginning of the qualified principals of identity providers. */
  public static final String OF_PROVIDER = "oidc@";

  /** The beginning of the qualified principals of CAs. No subject begins so. */
  public static final String OF_CA = "ca@";

  private Principals() {}

  /** Checks whether the principal of a token or of a subject contains its issuer. */
  public static boolean isQualified(String principal) {
    return principal.startsWith(OF_PROVIDER) || principal.startsWith(OF_CA);
  }

  /** Returns the name in the token, or the subject of the certificate, that has a principal. */
  public static String subject(String principal) {
    if (isQualified(principal)) {
      return principal.substring(principal.indexOf('#') + 1);
    }
    return principal.startsWith(OIDC_PREFIX)
        ? principal.substring(OIDC_PREFIX.length())
        : principal;
  }

  /** Returns the subject of a certificate as Kafka spells it; empty if the text is none. */
  public static Optional<String> distinguishedName(String subject) {
    try {
      // In a certificate, the values of one attribute set are sorted by their encoding.
      byte[] encoded = new X500Principal(subject).getEncoded();
      return Optional.of(new X500Principal(encoded).getName()).filter(name -> !name.isEmpty());
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
