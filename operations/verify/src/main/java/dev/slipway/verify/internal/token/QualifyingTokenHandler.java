package dev.slipway.verify.internal.token;

import dev.slipway.core.internal.text.Principals;
import java.util.Map;

/** Puts the issuer into each principal, so that no token can act as a user of another provider. */
public final class QualifyingTokenHandler extends ProviderTokenHandler {

  /** Creates a handler; called by Kafka for each network thread of a listener. */
  public QualifyingTokenHandler() {}

  @Override
  String prefix(Map<String, ?> settings) {
    String issuer = TokenRules.value(settings, TokenRules.ISSUER).toString();
    // The same text as Issuer.qualifier(), since brokers have no class of slipway-core.
    return Principals.OF_PROVIDER + issuer.replace("%", "%25").replace("#", "%23") + "#";
  }
}
