package dev.slipway.embedded;

import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.internal.user.TokenClaims;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.UserPlan;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.interfaces.ECPublicKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;

/**
 * Issues tokens for the ServiceAccounts of an embedded cluster, as the API server does on
 * Kubernetes, and in place of an identity provider on another computer. The signing key isn't
 * stored.
 */
final class TokenIssuer {
  private static final Duration VALIDITY = Duration.ofDays(365);
  private static final String HEADER = "{\"alg\":\"ES256\",\"kid\":\"slipway\"}";

  private TokenIssuer() {}

  /** Returns a token for each such user, and the key that verifies them. */
  static Credentials issue(SecurityPlan plan) {
    try {
      KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(new ECGenParameterSpec("secp256r1"));
      KeyPair keys = generator.generateKeyPair();
      Map<String, String> files =
          new HashMap<>(Map.of(SecurityPlan.TOKEN_KEYS, keySet((ECPublicKey) keys.getPublic())));
      for (UserPlan user : plan.users()) {
        Optional<String> claims = claims(plan, user);
        if (claims.isPresent()) {
          files.put(user.name() + Credentials.TOKEN, token(claims.get(), keys.getPrivate()));
        }
      }
      return new Credentials(files);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException(
          "Tokens can't be signed, because this Java runtime lacks ECDSA with the curve P-256.\n  fix: use a complete JDK",
          e);
    }
  }

  private static String keySet(ECPublicKey key) {
    return "{\"keys\":[{\"kty\":\"EC\",\"crv\":\"P-256\",\"kid\":\"slipway\",\"x\":\"%s\",\"y\":\"%s\"}]}"
        .formatted(coordinate(key.getW().getAffineX()), coordinate(key.getW().getAffineY()));
  }

  private static String coordinate(BigInteger value) {
    return base64(HexFormat.of().parseHex("%064x".formatted(value)));
  }

  /** Returns the claims of a user's token; empty if the cluster issues none for the user. */
  static Optional<String> claims(SecurityPlan plan, UserPlan user) {
    if (user.serviceAccount().isPresent()) {
      return Optional.of(
          TokenClaims.json(
              ProviderTokens.EMBEDDED_ISSUER,
              SecurityPlan.audience(plan.cluster().spec()),
              "sub",
              user.principal(),
              VALIDITY));
    }
    return plan.cluster().listeners().stream()
        .filter(listener ->
            user.authentications().contains(Authentication.OAUTH)
                && IssuerSettings.identifies(plan.cluster(), user, listener))
        .flatMap(listener -> plan.spec().listener(listener.name()).oauth().stream())
        .filter(provider -> !ProviderTokens.isLocal(provider))
        .findFirst()
        .map(provider ->
            TokenClaims.json(
                provider.issuer(),
                provider.audience(),
                provider.userClaim(),
                Principals.subject(user.principal()),
                VALIDITY));
  }

  private static String token(String claims, PrivateKey key) throws GeneralSecurityException {
    String content =
        base64(HEADER.getBytes(StandardCharsets.UTF_8))
            + "."
            + base64(claims.getBytes(StandardCharsets.UTF_8));
    Signature signature = Signature.getInstance("SHA256withECDSAinP1363Format");
    signature.initSign(key);
    signature.update(content.getBytes(StandardCharsets.UTF_8));
    return content + "." + base64(signature.sign());
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
