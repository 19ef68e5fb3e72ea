package dev.slipway.verify.internal.token;

import java.util.Set;
import org.apache.kafka.common.security.oauthbearer.OAuthBearerToken;

/**
 * A token that a broker has accepted. Its scopes grant nothing.
 *
 * @param lifetimeMs the time of its expiry
 */
record ValidToken(String value, String principalName, long lifetimeMs, Long startTimeMs)
    implements OAuthBearerToken {
  @Override
  public Set<String> scope() {
    return Set.of();
  }

  @Override
  public String toString() {
    return principalName;
  }
}
