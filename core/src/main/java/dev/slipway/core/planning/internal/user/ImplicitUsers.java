package dev.slipway.core.planning.internal.user;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the ServiceAccounts of {@code allow(...)} that have no user, and so may write to and read
 * from all topics.
 */
public final class ImplicitUsers {
  private static final String ALL = "*";

  private ImplicitUsers() {}

  /**
   * Refuses each such account that would get more than a user has or had, or that could only pass
   * the mesh before. An account that already has all topics beside other users gets a warning.
   */
  public static void check(PlanningContext inputs, ProblemList problems) {
    Optional<PlanningContext> before =
        inputs
            .former()
            .map(former -> PlanningContext.of(former, inputs.facts()))
            .filter(former -> former.security().isPresent());
    Set<ServiceAccount> unchanged =
        before.stream().flatMap(ImplicitUsers::of).collect(Collectors.toSet());
    boolean hasNarrowerUsers =
        Stream.concat(before.stream(), Stream.of(inputs))
            .flatMap(ImplicitUsers::users)
            .anyMatch(ImplicitUsers::isNarrower);
    for (ServiceAccount account : of(inputs).toList()) {
      boolean wasAllowed =
          before.filter(former -> former.spec().clients().contains(account)).isPresent();
      if (!unchanged.contains(account) && (hasNarrowerUsers || wasAllowed)) {
        report(Severity.ERROR, account, "would get", problems);
      } else if (users(inputs).findAny().isPresent()) {
        report(Severity.WARNING, account, "has", problems);
      }
    }
  }

  private static Stream<UserSpec> users(PlanningContext inputs) {
    return inputs.security().stream().flatMap(security -> security.users().stream());
  }

  private static boolean isNarrower(UserSpec user) {
    return !user.admin() && !(user.produces().contains(ALL) && user.consumes().contains(ALL));
  }

  private static Stream<ServiceAccount> of(PlanningContext inputs) {
    if (!new ListenerProtocols(inputs).acceptTokens()) {
      return Stream.of();
    }
    Set<ServiceAccount> explicit =
        users(inputs).flatMap(user -> user.serviceAccount().stream()).collect(Collectors.toSet());
    return inputs.spec().clients().stream().filter(account -> !explicit.contains(account));
  }

  private static void report(
      Severity severity, ServiceAccount account, String verb, ProblemList problems) {
    problems.add(
        severity,
        ProblemCode.IMPLICIT_PERMISSIONS,
        "clients[" + account + "]",
        "all topics and groups",
        "This ServiceAccount has no user in "
            + Option.SECURED
            + ", so it "
            + verb
            + " access to all topics and groups.",
        "add the user "
            + PrintableText.of(account.name() + "." + account.namespace())
            + " with "
            + Option.SERVICE_ACCOUNT
            + " and the permissions that it needs, if any, or remove the ServiceAccount from "
            + Option.ALLOW);
  }
}
