package dev.slipway.verify.internal.token;

import dev.slipway.core.internal.user.ProviderTokens;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwk.JsonWebKeySet;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jspecify.annotations.Nullable;

/**
 * The conditions under which a listener accepts a token.
 *
 * @param issuer null if any issuer is accepted whose token has the signature of a key
 * @param prefix the beginning of the principals
 * @param clockSkew the seconds for which an expired token stays valid
 */
record TokenRules(
    @Nullable String issuer,
    String audience,
    boolean requiresAudience,
    String userClaim,
    String prefix,
    int clockSkew) {
  static final String ISSUER = "sasl.oauthbearer.expected.issuer";

  /** Reads the settings of a listener, as Kafka has parsed them. */
  static TokenRules of(Map<String, ?> settings, String prefix) {
    List<?> audiences = (List<?>) value(settings, "sasl.oauthbearer.expected.audience");
    return new TokenRules(
        (String) settings.get(ISSUER),
        audiences.get(0).toString(),
        // The compiler copies this constant, so brokers need no class of slipway-core.
        audiences.lastIndexOf(ProviderTokens.NO_AUDIENCE) < 1,
        value(settings, "sasl.oauthbearer.sub.claim.name").toString(),
        prefix,
        (Integer) value(settings, "sasl.oauthbearer.clock.skew.seconds"));
  }

  static Object value(Map<String, ?> settings, String name) {
    return Objects.requireNonNull(settings.get(name), name);
  }

  /**
   * Checks the signature, the issuer, the audience and the times of a token, and reads its user.
   */
  ValidToken check(String token, JsonWebKeySet keys)
      throws InvalidJwtException, MalformedClaimException {
    JwtClaims claims =
        new JwtConsumerBuilder()
            .setVerificationKeyResolver(new JwksVerificationKeyResolver(keys.getJsonWebKeys()))
            .setJwsAlgorithmConstraints(AlgorithmConstraints.DISALLOW_NONE)
            .setExpectedIssuer(issuer)
            .setExpectedAudience(requiresAudience, audience)
            .setRequireIssuedAt()
            .setRequireExpirationTime()
            .setAllowedClockSkewInSeconds(clockSkew)
            .build()
            .processToClaims(token);
    // Kafka's own validator trims the name too.
    String user = Objects.requireNonNullElse(claims.getStringClaimValue(userClaim), "").trim();
    if (user.isEmpty()) {
      throw new MalformedClaimException("The token has no claim " + userClaim + ".");
    }
    return new ValidToken(
        token,
        prefix + user,
        claims.getExpirationTime().getValueInMillis(),
        claims.getIssuedAt().getValueInMillis());
  }
}
