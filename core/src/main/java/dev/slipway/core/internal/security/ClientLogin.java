package dev.slipway.core.internal.security;

import dev.slipway.core.internal.access.PortAccess;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.model.PrintableText;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.core.plan.SecurityPlan;
import dev.slipway.core.plan.UserPlan;
import java.util.List;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * A user and the listener at which it connects.
 *
 * @param user the name of the user
 * @param listener the listener
 * @hidden
 */
public record ClientLogin(String user, ListenerPlan listener) {
  /**
   * Returns the login of Slipway at the first of these listeners at which it has all permissions,
   * or else at the one between the brokers.
   */
  public static ClientLogin ofAdmin(ClusterPlan plan, List<ListenerPlan> preferred) {
    return new ClientLogin(
        MutualTls.ADMIN,
        preferred.stream()
            .filter(listener -> listener.audience() != Audience.BROKERS)
            .filter(listener -> PortAccess.admitsAdmin(plan, listener))
            .findFirst()
            .orElseGet(plan::interBrokerListener));
  }

  /**
   * Returns the login of a user at the first of these listeners that accepts its credentials.
   *
   * @throws IllegalArgumentException if there is no such user or listener
   */
  public static ClientLogin of(ClusterPlan plan, String user, List<ListenerPlan> preferred) {
    Set<String> withPasswords =
        plan.spec().kafka().sasl().map(sasl -> sasl.passwords().keySet()).orElse(Set.of());
    if (withPasswords.isEmpty()) {
      return of(
          plan,
          user,
          preferred,
          (planned, listener) -> IssuerSettings.identifies(plan, planned, listener));
    }
    if (!withPasswords.contains(user)) {
      throw new IllegalArgumentException(
          "user: " + PrintableText.of(user) + " (expected: one of " + withPasswords + ")");
    }
    return atFirst(
        plan,
        user,
        preferred,
        listener -> listener.security() instanceof ListenerSecurity.GivenSasl);
  }

  /**
   * Returns the login of a user at the first of these listeners that a rule allows.
   *
   * @throws IllegalArgumentException if there is no such user or listener
   */
  public static ClientLogin of(
      ClusterPlan plan,
      String user,
      List<ListenerPlan> preferred,
      BiPredicate<UserPlan, ListenerPlan> canUse) {
    UserPlan planned = SecurityPlan.user(plan, user);
    return atFirst(plan, user, preferred, listener -> canUse.test(planned, listener));
  }

  private static ClientLogin atFirst(
      ClusterPlan plan,
      String user,
      List<ListenerPlan> preferred,
      Predicate<ListenerPlan> accepts) {
    return new ClientLogin(
        user,
        preferred.stream()
            .filter(accepts)
            .findFirst()
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "listener: "
                        + preferred.get(0).name()
                        + " (expected: one that accepts the credentials of "
                        + user
                        + ": "
                        + plan.listeners().stream().filter(accepts).map(ListenerPlan::name).toList()
                        + ")")));
  }

  /**
   * Checks whether a name is that of a user.
   *
   * @throws IllegalArgumentException if it is also that of a listener
   */
  public static boolean isUser(ClusterPlan plan, String name) {
    return SecurityPlan.isUser(plan, name);
  }
}
