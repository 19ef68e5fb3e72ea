package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.text.Principals;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.PrintedSubject;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.OAuthSpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.planning.internal.input.ListenerProtocols;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Checks the CAs and identity providers of listeners, and the users that they know. */
final class IdentityChecks {
  private static final Pattern URL =
      Pattern.compile(
          "(https?)://([A-Za-z0-9.-]+|\\[[0-9a-fA-F:]+])(:\\d{1,5})?([/?]([\\w./?~!$&'()*+,;=:@-]|%\\p{XDigit}{2})*+)?");

  private final PlanningContext inputs;
  private final ProblemList problems;

  private IdentityChecks(PlanningContext inputs, ProblemList problems) {
    this.inputs = inputs;
    this.problems = problems;
  }

  static void run(PlanningContext inputs, List<ListenerPlan> listeners, ProblemList problems) {
    IdentityChecks checks = new IdentityChecks(inputs, problems);
    inputs
        .security()
        .ifPresent(security -> {
          security.listeners().forEach(listener -> checks.checkListener(listener, listeners));
          security.users().forEach(checks::checkUser);
          IssuerChecks.run(inputs, problems);
          if (security.allowAnonymous()) {
            checks.checkAnonymous(security, listeners);
          }
        });
  }

  private void checkListener(ListenerSecuritySpec listener, List<ListenerPlan> all) {
    String place = "security.listeners[" + listener.name() + "].";
    Authentication way = ListenerProtocols.specified(listener).orElse(Authentication.NONE);
    checkOption(
        place, "clientCa", listener.clientCa().isPresent(), Authentication.EXTERNAL_TLS, way);
    checkOption(place, "oauth", listener.oauth().isPresent(), Authentication.OAUTH, way);
    if (listener.issuingCaOnly() && listener.clientCa().isEmpty()) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place + "issuingCaOnly",
          true,
          "The listener lacks " + Option.CLIENT_CA + ", whose Secret has the issuing CA.",
          "add " + Option.CLIENT_CA + " to the listener");
    }
    listener.oauth().ifPresent(provider -> checkProvider(place + "oauth.", provider));
    if (listener.clientCa().isPresent()
        && inputs.facts() instanceof KubernetesFacts
        && all.stream().anyMatch(one -> one.name().equals(listener.name()) && one.forwarded())) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place + "clientCa",
          listener.clientCa().get(),
          "A forwarded port can't pass on a certificate of another CA, since Slipway lacks its key.",
          "use another exposure, or remove " + Option.CLIENT_CA);
    }
  }

  private void checkOption(
      String place, String option, boolean isSet, Authentication ofOption, Authentication way) {
    if (isSet != (way == ofOption)) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place + "authentication",
          way,
          isSet
              ? "The listener has "
                  + option
                  + "(...), which needs the authentication "
                  + ofOption
                  + "."
              : "The listener lacks " + option + "(...), which " + ofOption + " needs.",
          isSet
              ? "give the listener one authentication, and add a listener for each other one"
              : "add " + option + "(...) to the listener");
    }
  }

  private void checkProvider(String place, OAuthSpec provider) {
    if (provider.audience().contains(",")) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place + "audience",
          provider.audience(),
          "one audience, without a comma",
          "name the audience that the tokens of all clients have");
    }
    Matcher url = URL.matcher(provider.signingKeys());
    if (!url.matches()) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place + "signingKeys",
          provider.signingKeys(),
          "https://host/path or http://host/path, without a user and a password",
          "use the jwks_uri that the provider publishes");
    } else if (url.group(1).equals("http") && provider.ca().isPresent()) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          place + "ca",
          provider.ca().get(),
          "The provider has a CA, but the address of its keys doesn't use TLS.",
          "use an address with https://, or remove " + Option.CA);
    } else if (url.group(1).equals("http")
        && inputs.facts() instanceof KubernetesFacts
        && !isInMesh(url.group(2))) {
      problems.warning(
          ProblemCode.LISTENER_SECURITY,
          place + "signingKeys",
          provider.signingKeys(),
          "Brokers read the signing keys without TLS. Whoever can change that traffic can log in as any user of the provider.",
          "use an address with https://");
    }
  }

  /** Checks whether the provider is a Service, to which a mesh can encrypt the traffic. */
  private boolean isInMesh(String host) {
    return inputs.mesh().isPresent() && host.matches("[^.]+|[^.]+\\.[^.]+\\.svc(\\..*)?");
  }

  private void checkUser(UserSpec user) {
    String place = "security.users[" + user.name() + "].subject";
    Authentication way = user.authentication().orElse(Authentication.EXTERNAL_TLS);
    if (user.subject().isEmpty()) {
      if (user.authentication().equals(Optional.of(Authentication.EXTERNAL_TLS))) {
        problems.error(
            ProblemCode.USER_INVALID,
            place,
            "none",
            "The user has no subject, which EXTERNAL_TLS requires.",
            "add " + Option.SUBJECT + ", as in " + Option.SUBJECT.with("CN=" + user.name()));
      }
      return;
    }
    String subject = user.subject().get();
    if (user.serviceAccount().isPresent()
        || (way != Authentication.EXTERNAL_TLS && way != Authentication.OAUTH)) {
      problems.error(
          ProblemCode.USER_INVALID,
          place,
          subject,
          "Only a user with EXTERNAL_TLS or OAUTH has a subject.",
          "remove " + Option.SUBJECT + ", or the user's other authentication");
    } else if (way == Authentication.EXTERNAL_TLS) {
      checkSubject(place, subject);
    }
  }

  private void checkSubject(String place, String subject) {
    Optional<String> name = Principals.distinguishedName(subject);
    Optional<String> respelled = PrintedSubject.rightSpelling(subject);
    if (respelled.isPresent()) {
      // A certificate can also have the order of a stored subject.
      boolean isStored =
          inputs.former().flatMap(ClusterSpec::security).stream()
              .flatMap(security -> security.users().stream())
              .anyMatch(user -> user.subject().equals(Optional.of(subject)));
      problems.add(
          isStored ? Severity.WARNING : Severity.ERROR,
          ProblemCode.USER_INVALID,
          place,
          subject,
          "The subject has the form that openssl prints without options, which reverses its attributes.",
          "write " + PrintableText.of(respelled.get()));
    } else if (name.isEmpty()) {
      problems.error(
          ProblemCode.USER_INVALID,
          place,
          subject,
          "the subject of a certificate, such as CN=billing,O=Acme",
          "write what 'openssl x509 -noout -subject -nameopt RFC2253,oid,dump_all' prints after 'subject='; for the name in a token, add "
              + Option.AUTHENTICATION.with(Authentication.OAUTH));
    } else if (List.of("CN=" + MutualTls.ADMIN, "CN=" + MutualTls.NODES).contains(name.get())) {
      problems.error(
          ProblemCode.USER_INVALID,
          place,
          subject,
          "The subject is reserved for Slipway and the nodes of the cluster.",
          "use a certificate with another subject");
    }
  }

  private void checkAnonymous(SecuritySpec security, List<ListenerPlan> listeners) {
    boolean isAccepted =
        listeners.stream()
            .anyMatch(listener ->
                listener.audience() != ListenerPlan.Audience.BROKERS
                    && listener.security().accepts(Authentication.NONE));
    if (!isAccepted) {
      problems.error(
          ProblemCode.LISTENER_SECURITY,
          "security.allowAnonymous",
          true,
          "Anonymous clients are allowed, but each listener requires credentials.",
          "use " + Option.SECURED + " without " + Option.ALLOW_ANONYMOUS.with(true));
    }
    security.users().stream()
        .filter(user ->
            user.name().equalsIgnoreCase("anonymous")
                || user.authentication().equals(Optional.of(Authentication.NONE)))
        .forEach(user ->
            problems.error(
                ProblemCode.USER_INVALID,
                "security.users[" + user.name() + "].name",
                user.name(),
                "With "
                    + Option.ENCRYPTED
                    + " or "
                    + Option.ALLOW_ANONYMOUS.with(true)
                    + ", the user 'anonymous' stands for all clients without credentials.",
                "remove the user, or use "
                    + Option.SECURED
                    + " without "
                    + Option.ALLOW_ANONYMOUS.with(true)));
  }
}
