package dev.slipway.core.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.builder.SpecStyle;
import java.util.Optional;
import org.immutables.value.Value;

/**
 * An identity provider whose tokens a listener accepts. Brokers check the signature, the issuer,
 * the audience and the expiry. The principal is {@code User:oidc:<name>}, so no token can stand for
 * a node, for Slipway, or for a user with other credentials. The principals of each provider but
 * the first also contain its {@linkplain UserSpec#issuer() issuer}.
 *
 * <p>Brokers read the signing keys every five minutes. They also read them for a token that they
 * would refuse, at most every ten seconds. Each broker keeps a copy in its data folder, and starts
 * with that copy while the provider is down. A broker without a copy doesn't start then, so a
 * rolling restart stops at that broker.
 *
 * <p>Brokers need Java 17 or later. The scopes of a token have no effect.
 *
 * <p>An embedded cluster uses only a provider at {@code localhost}. In place of any other, it signs
 * a token for each user.
 */
@Value.Immutable
@SpecStyle
@JsonDeserialize(as = ImmutableOAuthSpec.class)
@JsonPropertyOrder({"issuer", "signingKeys", "audience"})
public abstract class OAuthSpec {
  OAuthSpec() {}

  /** The value of the claim {@code iss}. */
  @Format(TextFormat.IDENTITY) public abstract String issuer();

  /** The URL at which the provider publishes its keys, which is its {@code jwks_uri}. */
  @Format(TextFormat.IDENTITY) public abstract String signingKeys();

  /** The value that the claim {@code aud} must have. */
  @Format(TextFormat.IDENTITY) public abstract String audience();

  /**
   * The choice to also accept tokens without the claim {@code aud}, such as the access tokens of
   * Amazon Cognito. Each program that receives such a token can log in with it. If unspecified,
   * they are refused.
   */
  @Value.Default
  @JsonInclude(JsonInclude.Include.NON_DEFAULT)
  public boolean allowMissingAudience() {
    return false;
  }

  /** The claim with the name of the user. If unspecified, {@code sub}. */
  @Value.Default
  @Format(TextFormat.IDENTITY) public String userClaim() {
    return "sub";
  }

  /**
   * The name of a Secret in the brokers' namespace, whose key {@code ca.crt} has the CA of the
   * provider's certificate. If unspecified, brokers trust the CAs of their JDK.
   */
  @Format(TextFormat.OBJECT_NAME) public abstract Optional<String> ca();

  @Value.Check
  OAuthSpec check() {
    return Normalizer.normalize(this, ImmutableOAuthSpec.builder());
  }

  /** Returns a new builder of an identity provider. */
  public static Builder builder() {
    return ImmutableOAuthSpec.builder();
  }

  /**
   * Returns a builder that starts with the content of this value. Attributes that are set replace
   * the existing ones.
   */
  @CheckReturnValue
  public Builder toBuilder() {
    return CopyBuilder.of(this, builder());
  }

  @Override
  public String toString() {
    return SpecPrinter.of("OAuthSpec")
        .value("issuer", issuer())
        .value("signingKeys", signingKeys())
        .value("audience", audience())
        .unless(false, "allowMissingAudience", allowMissingAudience())
        .unless("sub", "userClaim", userClaim())
        .optional("ca", ca())
        .toString();
  }

  /** Builds {@link OAuthSpec}. */
  public interface Builder {
    /** Sets {@link OAuthSpec#issuer()}. */
    Builder issuer(String issuer);

    /** Sets {@link OAuthSpec#signingKeys()}. */
    Builder signingKeys(String url);

    /** Sets {@link OAuthSpec#audience()}. */
    Builder audience(String audience);

    /** Sets {@link OAuthSpec#allowMissingAudience()}. */
    Builder allowMissingAudience(boolean allow);

    /** Sets {@link OAuthSpec#userClaim()}. */
    Builder userClaim(String claim);

    /** Sets {@link OAuthSpec#ca()}. */
    Builder ca(String secretName);

    /** Builds the value. */
    @CheckReturnValue
    OAuthSpec build();
  }
}
