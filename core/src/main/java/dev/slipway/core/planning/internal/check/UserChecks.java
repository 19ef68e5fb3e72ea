package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.user.SharedPermissions;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.input.SecurityStage;
import dev.slipway.core.planning.internal.input.TextSyntax;
import dev.slipway.core.planning.internal.user.AclNames;
import dev.slipway.core.planning.internal.user.ImplicitUsers;
import dev.slipway.core.problem.ProblemCode;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** Checks that the users of a secured cluster differ from each other, and that each can connect. */
final class UserChecks {
  private static final Set<String> RESERVED = Set.of(MutualTls.ADMIN, MutualTls.NODES);

  /** The beginnings of the names of Slipway's own users, and of its files beside those of users. */
  private static final List<String> PREFIXES =
      List.of(MutualTls.ADMIN + "_", "ca_", "metrics_", SecurityPlan.KEY_STORE_PREFIX);

  private UserChecks() {}

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    if (inputs.security().isEmpty()) {
      return;
    }
    ImplicitUsers.check(inputs, problems);
    Set<String> names = new HashSet<>();
    Set<String> objects = new HashSet<>();
    Set<String> principals = new HashSet<>();
    for (UserPlan user : UserPlan.of(inputs.spec(), listeners)) {
      if (inputs.security().get().allowAnonymous() && user.principal().equals(UserPlan.ANONYMOUS)) {
        continue; // IdentityChecks reports its conflicts
      }
      String place = "security.users[" + user.name() + "]";
      // Some file systems ignore the case of letters.
      String lowerCase = user.name().toLowerCase(Locale.ROOT);
      if (PREFIXES.stream().anyMatch(lowerCase::startsWith)
          || user.name().equals(UserPlan.ANONYMOUS)) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".name",
            user.name(),
            "neither "
                + UserPlan.ANONYMOUS
                + " nor a name that begins with one of "
                + PREFIXES
                + ", which are reserved",
            "rename the user");
      } else if (RESERVED.contains(lowerCase)) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".name",
            user.name(),
            "The name is reserved for Slipway and the nodes of the cluster.",
            "rename the user");
      } else if (!names.add(lowerCase)
          || !objects.add(UserPlan.objectName(user.name()))
          || !principals.add(user.principal())) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".name",
            user.principal(),
            "The user "
                + PrintableText.of(user.principal())
                + " is declared twice. Names that differ only in case count as equal.",
            "specify all permissions of the user in one place");
      } else if (user.serviceAccount().isPresent()
          != user.authentications().contains(Authentication.SERVICE_ACCOUNT_TOKEN)) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".authentication",
            user.authentications(),
            user.serviceAccount().isPresent()
                ? "A user with a ServiceAccount must authenticate with SERVICE_ACCOUNT_TOKEN."
                : "The user has no ServiceAccount, which SERVICE_ACCOUNT_TOKEN requires.",
            "use either " + Option.SERVICE_ACCOUNT + " or another " + Option.AUTHENTICATION);
      } else if (listeners.stream().noneMatch(user::canUse)
          && !SecurityStage.of(inputs).hasTemporaryListeners()) {
        problems.error(
            ProblemCode.USER_INVALID,
            place + ".authentication",
            user.authentications(),
            "No listener accepts the authentication of this user"
                + user.authentications().stream()
                    .map(Enum::name)
                    .sorted()
                    .reduce((first, next) -> first + ", " + next)
                    .map(all -> " (" + all + ")")
                    .orElse("")
                + ".",
            user.authentications().contains(Authentication.EXTERNAL_TLS)
                ? "add "
                    + Option.CLIENT_CA
                    + " to a listener; for the name in a token, add "
                    + Option.AUTHENTICATION.with(Authentication.OAUTH)
                    + " to the user"
                : user.authentications().contains(Authentication.OAUTH)
                    ? "add " + Option.OAUTH + " to a listener"
                    : "add "
                        + Option.LISTENER
                        + " to "
                        + Option.SECURED
                        + ", or change the user's "
                        + Option.AUTHENTICATION);
      }
      user.acls().forEach(acl -> checkResource(place, acl, inputs.controllers() == 0, problems));
    }
    for (UserSpec user : inputs.security().get().users()) {
      checkPassword(user, listeners, problems);
      checkTopics("security.users[" + user.name() + "].acls", user.acls(), problems);
    }
    checkTopics("security.acls", inputs.security().get().acls(), problems);
    SharedPermissions.acls(inputs.security().get())
        .forEach(acl -> checkResource("security.acls", acl, inputs.controllers() == 0, problems));
    QuotaChecks.run(inputs.security().get(), UserPlan.of(inputs.spec(), listeners), problems);
  }

  private static void checkResource(
      String user, AclPlan acl, boolean inZooKeeper, ProblemList problems) {
    if (inZooKeeper && !acl.resource().equals("TOPIC") && !AclNames.fitsZooKeeper(acl.name())) {
      problems.error(
          ProblemCode.USER_INVALID,
          user,
          acl.name(),
          "a name that ZooKeeper can store in an ACL: no slash, control character or emoji, and not only dots",
          "use a prefix that ends before that character, followed by *, or a cluster with "
              + Option.KRAFT);
    }
  }

  private static void checkPassword(
      UserSpec user, List<ListenerPlan> listeners, ProblemList problems) {
    String place = "security.users[" + user.name() + "]";
    boolean hasPassword =
        user.serviceAccount().isEmpty()
            && user.subject().isEmpty()
            && user.authentication().orElse(Authentication.SCRAM_SHA_512)
                == Authentication.SCRAM_SHA_512
            && listeners.stream()
                .anyMatch(listener -> listener.security().accepts(Authentication.SCRAM_SHA_512));
    if (user.passwordSecret().isPresent() && !hasPassword) {
      problems.error(
          ProblemCode.USER_INVALID,
          place + ".passwordSecret",
          user.passwordSecret().get(),
          "The user has a Secret with a password, but doesn't authenticate with a password.",
          "use SCRAM_SHA_512 for the user and for a listener, or remove the option");
    }
    if (user.passwordKey().isPresent() && user.passwordSecret().isEmpty()) {
      problems.error(
          ProblemCode.USER_INVALID,
          place + ".passwordKey",
          user.passwordKey().get(),
          "The key of the password is set, but its Secret is not.",
          "add " + Option.PASSWORD_SECRET + ", or remove " + Option.PASSWORD_KEY);
    }
  }

  private static void checkTopics(String place, List<AclSpec> acls, ProblemList problems) {
    for (AclSpec acl : acls) {
      boolean isAny = acl.name().equals("*") && !acl.prefixed();
      if (acl.resource() == AclSpec.Resource.TOPIC && !isAny && !TextSyntax.isTopic(acl.name())) {
        problems.error(
            ProblemCode.USER_INVALID,
            place,
            acl.name(),
            "the name of a topic, a prefix, or * alone",
            "correct the name");
      }
    }
  }
}
