package dev.slipway.core.internal.user;

import dev.slipway.core.model.OAuthSpec;

/** The parts of a broker that validate the tokens of identity providers and ServiceAccounts. */
public final class ProviderTokens {
  /** The package of their classes in {@code slipway-verify}, which a shaded jar may relocate. */
  public static final String PACKAGE = "dev.slipway.verify.internal.token.";

  /** The simple name of the callback handler. */
  public static final String HANDLER = "ProviderTokenHandler";

  /** The simple name of the callback handler whose principals contain their issuer. */
  public static final String QUALIFYING_HANDLER = "QualifyingTokenHandler";

  /** The simple name of the callback handler for the tokens of ServiceAccounts. */
  public static final String SERVICE_ACCOUNT_HANDLER = "ServiceAccountTokenHandler";

  /** The setting with the issuer of the tokens of ServiceAccounts. */
  public static final String ISSUER = "sasl.oauthbearer.expected.issuer";

  /** The issuer of the tokens that an embedded cluster has for ServiceAccounts. */
  public static final String EMBEDDED_ISSUER = "slipway";

  /** A second element of a listener's audiences, with which a token may lack that claim. */
  public static final String NO_AUDIENCE = "none";

  private ProviderTokens() {}

  /** Returns a handler's name in a child JVM, whose jars are never relocated. */
  public static String originalHandler(String simpleName) {
    return String.join(".", "dev", "slipway", "verify", "internal", "token", simpleName);
  }

  /** Checks whether a provider publishes its keys on this computer. */
  public static boolean isLocal(OAuthSpec provider) {
    return provider.signingKeys().matches("https?://(localhost|127\\.0\\.0\\.1)([:/].*)?");
  }
}
