package dev.slipway.embedded;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The users whose tokens an embedded cluster issues. */
final class TokenUsers {
  private TokenUsers() {}

  /** Refuses an update that adds such a user to a running cluster. */
  static void requireNoneAdded(ClusterPlan running, ClusterPlan next) {
    Set<String> added = withTokens(next);
    added.removeAll(withTokens(running));
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '" + next.name() + "': an embedded cluster issues tokens only at its start",
        added,
        "add these users to the specification that is deployed");
  }

  private static Set<String> withTokens(ClusterPlan plan) {
    return SecurityPlan.of(plan).stream()
        .flatMap(security ->
            security.users().stream()
                .filter(user -> TokenIssuer.claims(security, user).isPresent()))
        .map(user ->
            "user "
                + user.name()
                + user.serviceAccount()
                    .map(account -> " with ServiceAccount " + account)
                    .orElseGet(() -> " as " + user.principal()))
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
