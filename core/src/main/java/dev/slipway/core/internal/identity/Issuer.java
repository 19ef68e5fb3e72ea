package dev.slipway.core.internal.identity;

import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import java.util.List;
import java.util.Optional;

/**
 * An identity provider or a CA that listeners trust for their clients. The principals of the first
 * issuer of each kind are unqualified. Those of each other one begin with its {@link #qualifier()}.
 *
 * @param kind one of {@link #KINDS}
 * @param name the claim {@code iss} of a provider, or the name of the Secret with a CA
 */
public record Issuer(Authentication kind, String name) {
  /** The authentications that have issuers. */
  public static final List<Authentication> KINDS =
      List.of(Authentication.OAUTH, Authentication.EXTERNAL_TLS);

  /** Returns the issuer that a listener trusts. */
  public static Optional<Issuer> of(ListenerSecuritySpec listener) {
    return listener
        .clientCa()
        .map(secret -> new Issuer(Authentication.EXTERNAL_TLS, secret))
        .or(() ->
            listener.oauth().map(provider -> new Issuer(Authentication.OAUTH, provider.issuer())));
  }

  /** Returns the issuers of a kind, in the order of their listeners. */
  public static List<Issuer> all(SecuritySpec security, Authentication kind) {
    return security.listeners().stream()
        .flatMap(listener -> of(listener).stream())
        .filter(issuer -> issuer.kind == kind)
        .distinct()
        .toList();
  }

  /** Returns the first issuer of a kind. */
  public static Optional<Issuer> first(SecuritySpec security, Authentication kind) {
    return all(security, kind).stream().findFirst();
  }

  /** Returns the kind of a user's issuer; empty for a user with other credentials. */
  public static Optional<Authentication> kindOf(UserSpec user) {
    return user.authentication()
        .or(() -> user.subject().map(subject -> Authentication.EXTERNAL_TLS))
        .filter(way -> KINDS.contains(way) && user.serviceAccount().isEmpty());
  }

  /** Returns the issuer that a user names. */
  public static Optional<Issuer> namedBy(UserSpec user) {
    return user.issuer().flatMap(name -> kindOf(user).map(kind -> new Issuer(kind, name)));
  }

  /** Checks whether this is the first issuer of its kind. */
  public boolean isFirst(SecuritySpec security) {
    return first(security, kind).equals(Optional.of(this));
  }

  /**
   * Returns the beginning of this issuer's qualified principals. Its only {@code #} is its last
   * character, so no qualifier begins with another one.
   */
  public String qualifier() {
    return (kind == Authentication.OAUTH ? Principals.OF_PROVIDER : Principals.OF_CA)
        + name.replace("%", "%25").replace("#", "%23")
        + "#";
  }
}
