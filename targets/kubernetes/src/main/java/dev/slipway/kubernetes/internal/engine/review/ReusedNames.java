package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Rates the added users whose permissions the certificate of a removed user would get. */
public final class ReusedNames {
  private ReusedNames() {}

  /**
   * Returns the risk of a change, if it has one. A user with only a password counts too, since a
   * certificate with its name has the same principal.
   */
  public static List<ChangeRisk> of(
      ClusterPlan deployed, ClusterPlan next, Set<RemovedCertificate> removed, Instant now) {
    if (removed.isEmpty()) {
      return List.of();
    }
    Set<String> added = namedAsPrincipals(next);
    added.removeAll(namedAsPrincipals(deployed));
    return of(added, RemovedCertificate.trustedGenerations(deployed), removed, now);
  }

  /**
   * Returns the risk of some added users, if they have one.
   *
   * @param added the users whose principal a certificate with their name has
   * @param trusted the generations of the CA that the brokers trust
   */
  public static List<ChangeRisk> of(
      Set<String> added, List<Integer> trusted, Set<RemovedCertificate> removed, Instant now) {
    Set<String> valid =
        removed.stream()
            .filter(certificate -> certificate.isValid(trusted, now))
            .map(RemovedCertificate::user)
            .collect(Collectors.toSet());
    List<Delta> causes =
        added.stream()
            .filter(user -> valid.contains(user) || valid.contains(RemovedCertificate.ANY_USER))
            .sorted()
            .map(
                user -> Delta.of(new Subject.Options(), "security.users[" + user + "]", null, user))
            .toList();
    return causes.isEmpty()
        ? List.of()
        : List.of(ChangeRisk.ofDeltas(RiskCode.REUSED_NAME, causes));
  }

  private static Set<String> namedAsPrincipals(ClusterPlan plan) {
    return UserPlan.of(plan.spec(), plan.listeners()).stream()
        .filter(user -> user.principal().equals(user.name()))
        .map(UserPlan::name)
        .collect(Collectors.toCollection(HashSet::new));
  }
}
