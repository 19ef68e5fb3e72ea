package dev.slipway.core.internal.user;

import dev.slipway.core.internal.identity.Issuer;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import java.util.Collections;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Reads from the settings of brokers which listeners give unqualified principals to an issuer. */
public final class IssuerSettings {
  /** The setting of a listener with the class that validates tokens. */
  public static final String HANDLER = "oauthbearer.sasl.server.callback.handler.class";

  /** The setting of a listener that derives principals from subjects. */
  public static final String MAPPING = "ssl.principal.mapping.rules";

  /** The value of {@link #MAPPING} with which the subject is the principal. */
  public static final String WHOLE_SUBJECT = "DEFAULT";

  private static final String OF_LISTENER = "listener.name.";

  private IssuerSettings() {}

  /** Returns Kafka's names of the listeners with unqualified principals in a broker's settings. */
  public static Set<String> unqualifiedListeners(Map<String, String> settings) {
    return settings.keySet().stream()
        .filter(key -> key.startsWith(OF_LISTENER))
        .map(key -> key.substring(OF_LISTENER.length()).split("\\.", 2)[0])
        .filter(name ->
            isUnqualified(OF_LISTENER + name + ".", key -> Optional.ofNullable(settings.get(key))))
        .map(name -> name.toUpperCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }

  private static boolean isUnqualified(String prefix, Function<String, Optional<String>> settings) {
    return settings.apply(prefix + MAPPING).equals(Optional.of(WHOLE_SUBJECT))
        || settings
            .apply(prefix + HANDLER)
            .filter(name -> name.endsWith("." + ProviderTokens.HANDLER))
            .isPresent();
  }

  private static boolean isUnqualified(ClusterPlan plan, ListenerPlan listener) {
    return isUnqualified(SecurityPlan.prefix(listener), plan.brokers().get(0).config()::value);
  }

  private static Optional<Issuer> issuer(ClusterPlan plan, ListenerPlan listener) {
    return plan.spec()
        .security()
        .flatMap(security -> Issuer.of(security.listener(listener.name())));
  }

  private static Set<Issuer> unqualified(ClusterPlan plan, Authentication kind) {
    return plan.listeners().stream()
        .filter(listener -> listener.security().accepts(kind) && isUnqualified(plan, listener))
        .flatMap(listener -> issuer(plan, listener).stream())
        .collect(Collectors.toSet());
  }

  /** Checks whether several issuers of a plan have the same principals. */
  public static boolean sharesPrincipals(ClusterPlan plan) {
    return Issuer.KINDS.stream().anyMatch(kind -> unqualified(plan, kind).size() > 1);
  }

  /**
   * Checks whether a change takes the unqualified principals from an issuer while another one has
   * them afterwards. Until a broker has restarted, it gives their new ACLs to the former issuer.
   */
  public static boolean withdrawsPrincipals(ClusterPlan before, ClusterPlan after) {
    return Issuer.KINDS.stream()
        .anyMatch(kind -> {
          Set<Issuer> next = unqualified(after, kind);
          return !next.isEmpty() && !next.containsAll(unqualified(before, kind));
        });
  }

  /** Checks whether an issuer gets the unqualified principals that another one has had. */
  public static boolean passesPrincipals(ClusterPlan before, ClusterPlan after) {
    return Issuer.KINDS.stream()
        .anyMatch(kind -> {
          Set<Issuer> former = unqualified(before, kind);
          return !former.isEmpty() && !former.containsAll(unqualified(after, kind));
        });
  }

  /** Checks whether a listener accepts the credentials of a user, and gives them its principal. */
  public static boolean identifies(ClusterPlan plan, UserPlan user, ListenerPlan listener) {
    if (!user.canUse(listener)) {
      return false;
    }
    if (Collections.disjoint(user.authentications(), Issuer.KINDS)) {
      return true;
    }
    return isUnqualified(plan, listener)
        ? !Principals.isQualified(user.principal())
        : issuer(plan, listener)
            .map(Issuer::qualifier)
            .filter(user.principal()::startsWith)
            .isPresent();
  }
}
