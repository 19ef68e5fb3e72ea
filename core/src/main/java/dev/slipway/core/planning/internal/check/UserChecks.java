package dev.slipway.core.planning.internal.check;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.core.plan.UserPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.SecurityStage;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Checks that the users of a secured cluster differ from each other, and that each can connect. */
final class UserChecks {
  private static final Set<String> RESERVED = Set.of(MutualTls.ADMIN, MutualTls.NODES);

  private UserChecks() {}

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    if (inputs.security().isEmpty()) {
      return;
    }
    Set<String> names = new HashSet<>();
    Set<String> principals = new HashSet<>();
    for (UserPlan user : UserPlan.of(inputs.spec(), listeners)) {
      String place = "security.users[" + user.name() + "]";
      if (RESERVED.contains(user.name())) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".name",
            user.name(),
            "another name, since Slipway and the nodes of the cluster use this one",
            "rename the user");
      } else if (!names.add(user.name()) || !principals.add(user.principal())) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".name",
            user.principal(),
            "each user once",
            "specify all permissions of the user in one place");
      } else if (user.serviceAccount().isPresent()
          != user.authentications().contains(Authentication.SERVICE_ACCOUNT_TOKEN)) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".authentication",
            user.authentications(),
            "SERVICE_ACCOUNT_TOKEN for users with a ServiceAccount, and only for these",
            "use either serviceAccount(...) or another authentication(...)");
      } else if (listeners.stream().noneMatch(user::canUse)
          && !SecurityStage.of(inputs).hasTemporaryListeners()) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".authentication",
            user.authentications(),
            "one that a listener accepts",
            "add listener(name, authentication) to secured(...), or change the user");
      }
    }
  }
}
