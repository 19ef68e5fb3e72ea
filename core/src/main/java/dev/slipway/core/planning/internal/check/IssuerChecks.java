package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.identity.Issuer;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.user.UnqualifiedIssuers;
import dev.slipway.core.problem.ProblemCode;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks that no identity provider or CA can act as a user of another one, also in a rollout. */
final class IssuerChecks {
  private static final String LISTENERS = "security.listeners";

  private final SecuritySpec security;
  private final UnqualifiedIssuers unqualified;
  private final ProblemList problems;

  private IssuerChecks(PlanningContext inputs, ProblemList problems) {
    this.security = inputs.security().orElseThrow();
    this.unqualified = new UnqualifiedIssuers(inputs);
    this.problems = problems;
  }

  /** Checks a secured cluster. */
  static void run(PlanningContext inputs, ProblemList problems) {
    IssuerChecks checks = new IssuerChecks(inputs, problems);
    checks.security.users().forEach(checks::checkUser);
    Issuer.KINDS.forEach(checks::checkSharing);
    inputs
        .deployed()
        .flatMap(ClusterSpec::security)
        .ifPresent(deployed -> {
          Issuer.KINDS.forEach(kind -> checks.checkFirst(kind, deployed));
          checks
              .security
              .listeners()
              .forEach(listener -> checks.checkTrustStore(listener, deployed));
        });
  }

  private void checkUser(UserSpec user) {
    if (user.issuer().isEmpty()) {
      return;
    }
    Optional<Issuer> named = Issuer.namedBy(user);
    if (named.isEmpty()) {
      problems.error(
          ProblemCode.USER_INVALID,
          place(user),
          user.issuer().get(),
          "Only a user with EXTERNAL_TLS or OAUTH has an issuer.",
          "remove "
              + Option.ISSUER
              + ", or add "
              + Option.SUBJECT
              + " or "
              + Option.AUTHENTICATION.with(Authentication.OAUTH));
      return;
    }
    List<Issuer> trusted = Issuer.all(security, named.get().kind());
    // UserChecks reports a user whose authentication no listener accepts.
    if (!trusted.isEmpty() && !trusted.contains(named.get())) {
      problems.error(
          ProblemCode.USER_INVALID,
          place(user),
          user.issuer().get(),
          "one of " + names(trusted),
          named.get().kind() == Authentication.OAUTH
              ? "use the " + Option.ISSUER + " of a listener's " + Option.OAUTH
              : "use the name in a listener's " + Option.CLIENT_CA);
    }
  }

  private void checkSharing(Authentication kind) {
    List<Issuer> sharing = unqualified.kept(kind);
    if (sharing.size() < 2) {
      return;
    }
    if (!unqualified.isAnyNamed(sharing)) {
      problems.warning(
          ProblemCode.ISSUERS_SHARE_USERS,
          LISTENERS,
          names(sharing),
          "These issuers have the same principals in the running cluster, so each can act as a user of another one.",
          "add " + Option.ISSUER + " to each of their users; the brokers then restart");
      return;
    }
    users(security, kind)
        .filter(user -> user.issuer().isEmpty())
        .forEach(user ->
            problems.error(
                ProblemCode.ISSUERS_SHARE_USERS,
                place(user),
                "none",
                "Another user names its issuer, which separates the users of "
                    + names(sharing)
                    + ". The clients of this user may depend on any of these issuers.",
                "add " + Option.ISSUER + " to this user too"));
  }

  /** Refuses a change that gives the ACLs of the first issuer's users to another issuer. */
  private void checkFirst(Authentication kind, SecuritySpec deployed) {
    List<Issuer> running = unqualified.running(kind);
    Optional<Issuer> first =
        Issuer.first(security, kind).filter(issuer -> !running.contains(issuer));
    if (first.isEmpty()) {
      return;
    }
    List<Issuer> kept = unqualified.kept(kind);
    String takeover =
        "This issuer would become the first one, and get the principals of " + names(running) + ".";
    if (!kept.isEmpty()) {
      problems.error(
          ProblemCode.ISSUERS_SHARE_USERS,
          LISTENERS,
          first.get().name(),
          takeover,
          "in " + Option.SECURED + ", name a listener of " + names(kept.subList(0, 1)) + " first");
    } else if (Issuer.all(deployed, kind).contains(first.get())
        && users(deployed, kind)
            .anyMatch(user -> Issuer.namedBy(user).map(running::contains).orElse(true))) {
      // A new issuer in place of the first one is a replacement, and is meant to get its users.
      problems.error(
          ProblemCode.ISSUERS_SHARE_USERS,
          LISTENERS,
          first.get().name(),
          takeover,
          "first remove the users of "
              + names(running)
              + " or give them another "
              + Option.ISSUER
              + ", and deploy; then remove the listener");
    }
  }

  /**
   * Refuses to move a CA between listeners. A running broker can load the new CAs of a listener,
   * but keeps the listener's principals until it restarts.
   */
  private void checkTrustStore(ListenerSecuritySpec listener, SecuritySpec deployed) {
    Optional<String> former = deployed.listener(listener.name()).clientCa();
    if (former.isEmpty() || listener.clientCa().isEmpty() || former.equals(listener.clientCa())) {
      return;
    }
    Issuer before = new Issuer(Authentication.EXTERNAL_TLS, former.get());
    Issuer after = new Issuer(Authentication.EXTERNAL_TLS, listener.clientCa().get());
    boolean staysUnqualified =
        unqualified.running(before.kind()).contains(before)
            && unqualified.planned(after.kind()).contains(after);
    boolean isReplacement =
        !Issuer.all(security, before.kind()).contains(before)
            && !Issuer.all(deployed, after.kind()).contains(after);
    if (!staysUnqualified && !isReplacement) {
      problems.error(
          ProblemCode.ISSUERS_SHARE_USERS,
          LISTENERS + "[" + listener.name() + "].clientCa",
          after.name(),
          "Until the brokers have restarted, the certificates of this CA could get the principals of "
              + names(List.of(before))
              + ".",
          "add a listener with another name for this CA");
    }
  }

  private static Stream<UserSpec> users(SecuritySpec security, Authentication kind) {
    return security.users().stream().filter(user -> Issuer.kindOf(user).equals(Optional.of(kind)));
  }

  private static String place(UserSpec user) {
    return "security.users[" + user.name() + "].issuer";
  }

  private static String names(List<Issuer> issuers) {
    return issuers.stream()
        .map(issuer -> PrintableText.of(issuer.name()))
        .collect(Collectors.joining(", "));
  }
}
