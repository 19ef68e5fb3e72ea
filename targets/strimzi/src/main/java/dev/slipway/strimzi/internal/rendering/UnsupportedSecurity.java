package dev.slipway.strimzi.internal.rendering;

import dev.slipway.core.internal.plan.AclPlan;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.strimzi.internal.resource.Names;
import java.util.List;
import java.util.Optional;

/** Finds the options of a secured cluster that Strimzi lacks. */
public record UnsupportedSecurity(Names names, SecuritySpec security, Refusals refusals) {
  /** The limit of a common name in a certificate. */
  private static final int MAX_NAME_LENGTH = 63;

  void run() {
    refusals.requireDefault(
        "security.acls", security.acls(), List.of(), "Strimzi has ACLs only for single users");
    refusals.requireDefault(
        "security.quotas",
        security.quotas(),
        List.of(),
        "Strimzi has quotas only for single users");
    refusals.requireDefault(
        "security.caGeneration", security.caGeneration(), 1, "the operator replaces its CAs");
    refusals.requireDefault(
        "security.trustedCaGeneration",
        security.trustedCaGeneration(),
        0,
        "the operator replaces its CAs");
    refusals.requireDefault(
        "security.migrationStage", security.migrationStage(), 0, "Strimzi's nodes always use TLS");
    refusals.requireAbsent(
        "security.signingKeys",
        security.signingKeys(),
        "Strimzi doesn't authenticate ServiceAccounts");
    security.listeners().forEach(this::checkListener);
    security.users().forEach(this::checkUser);
  }

  private void checkListener(ListenerSecuritySpec listener) {
    String place = "security.listeners[" + listener.name() + "].";
    tokens(place, listener.authentication());
    listener
        .clientCa()
        .ifPresent(name ->
            refusals.add(
                place + "clientCa",
                name,
                "Under Strimzi, a certificate of that CA could have the subject of a node or of a super user.",
                "use KubernetesTarget, or certificates that the operator issues"));
    listener
        .oauth()
        .ifPresent(provider ->
            refusals.add(
                place + "oauth",
                provider.issuer(),
                "Under Strimzi, a token could have the name of a node or of a super user.",
                "use KubernetesTarget, or SCRAM_SHA_512"));
    listener.certificate().ifPresent(name -> checkSecret(place + "certificate", name, true));
    listener.issuer().ifPresent(name -> refuseIssuer(place + "issuer", name));
    listener.clusterIssuer().ifPresent(name -> refuseIssuer(place + "clusterIssuer", name));
  }

  /** Refuses a given Secret that a deployment would overwrite. That of a user has its password. */
  private void checkSecret(String place, String name, boolean isCertificate) {
    if (name.equals(names.state())
        || (isCertificate
            && (names.isAdmin(name)
                || security.users().stream()
                    .anyMatch(user ->
                        user.name().equals(name)
                            && !user.authentication().equals(Optional.of(Authentication.NONE)))))) {
      refusals.add(
          place,
          name,
          "Slipway or the operator writes a Secret of this name.",
          "rename the Secret");
    }
  }

  private void refuseIssuer(String place, String name) {
    refusals.add(
        place,
        name,
        "Strimzi requests no certificates for listeners from an issuer.",
        "create the Certificate yourself, and name its Secret with certificate(...)");
  }

  private void tokens(String place, Optional<Authentication> authentication) {
    if (authentication.equals(Optional.of(Authentication.SERVICE_ACCOUNT_TOKEN))) {
      refusals.add(
          place + "authentication",
          authentication.get(),
          "Strimzi doesn't support SERVICE_ACCOUNT_TOKEN.",
          "use MUTUAL_TLS or SCRAM_SHA_512");
    }
  }

  private void checkUser(UserSpec user) {
    String place = "security.users[" + user.name() + "].";
    tokens(place, user.authentication());
    refusals.requireAbsent(
        place + "subject",
        user.subject(),
        "the Strimzi target supports neither clientCa(...) nor oauth(...)");
    refusals.requireAbsent(
        place + "issuer",
        user.issuer(),
        "the Strimzi target supports neither clientCa(...) nor oauth(...)");
    refusals.requireAbsent(
        place + "serviceAccount",
        user.serviceAccount(),
        "Strimzi doesn't authenticate ServiceAccounts");
    if (user.authentication().equals(Optional.of(Authentication.NONE))) {
      if (!user.equals(
          UserSpec.builder()
              .name(user.name())
              .authentication(Authentication.NONE)
              .admin(true)
              .build())) {
        refusals.add(
            place + "authentication",
            Authentication.NONE,
            "The user has authentication(NONE), but Strimzi has neither ACLs nor quotas for anonymous clients.",
            "use MUTUAL_TLS or SCRAM_SHA_512; or, to let anonymous clients do everything, give the user only admin(true)");
      }
      return;
    }
    if (!UserPlan.objectName(user.name()).equals(user.name())
        || user.name().length() > MAX_NAME_LENGTH) {
      refusals.add(
          place + "name",
          user.name(),
          "at most "
              + MAX_NAME_LENGTH
              + " lower-case letters, digits, hyphens and dots, since it is the name of a KafkaUser",
          "rename the user");
    } else if (user.name().startsWith(names.cluster() + "-slipway-")) {
      refusals.add(
          place + "name",
          user.name(),
          "another name, since Slipway reserves names that begin with "
              + names.cluster()
              + "-slipway-",
          "rename the user");
    }
    user.passwordSecret().ifPresent(name -> checkSecret(place + "passwordSecret", name, false));
    if (user.passwordSecret().equals(Optional.of(user.name()))) {
      refusals.add(
          place + "passwordSecret",
          user.name(),
          "The Secret has the name of the user, so the operator would overwrite the Secret.",
          "rename the Secret");
    }
    for (AclPlan acl : AclPlan.of(SecuritySpec.builder().user(user).build())) {
      if (!UserRenderer.canExpress(acl)) {
        refusals.add(
            place + "acls",
            acl.operation() + " on " + acl.resource(),
            "Strimzi has no ACLs for delegation tokens, such as "
                + acl.operation()
                + " on "
                + acl.resource()
                + ".",
            Refusals.LEAVE_OUT);
      }
    }
    user.producerByteRate().ifPresent(rate -> checkByteRate(place + "producerByteRate", rate));
    user.consumerByteRate().ifPresent(rate -> checkByteRate(place + "consumerByteRate", rate));
  }

  private void checkByteRate(String place, DataSize rate) {
    if (rate.bytes() > Integer.MAX_VALUE) {
      refusals.add(place, rate, "less than 2Gi", "lower the quota, or leave it out");
    }
  }

  /** Checks the combination of users and listeners, whose defaults the plan has decided. */
  void checkAuthentication(SecurityPlan plan) {
    for (ListenerPlan listener : plan.cluster().listeners()) {
      if (listener.security().accepts(Authentication.NONE) && !plan.anonymousIsAdmin()) {
        refusals.add(
            "security.listeners[" + listener.name() + "].authentication",
            Authentication.NONE,
            "The listener has no authentication. Under Strimzi, all its clients would be anonymous and without permission.",
            "set MUTUAL_TLS or SCRAM_SHA_512; or, to let anonymous clients do everything, add a user with authentication(NONE) and admin(true)");
      }
    }
    for (UserPlan user : plan.users()) {
      String place = "security.users[" + user.name() + "].authentication";
      if (user.authentications().size() > 1) {
        refusals.add(
            place,
            "both MUTUAL_TLS and SCRAM_SHA_512",
            "The user has both MUTUAL_TLS and SCRAM_SHA_512, but a KafkaUser has only one authentication.",
            "set authentication(...) of the user");
      } else if (plan.cluster().listeners().stream()
          .noneMatch(listener -> identifies(listener, user))) {
        refusals.add(
            place,
            user.authentications(),
            "No listener requires the authentication of this user, and Strimzi has no optional client certificates.",
            "add listener(name, authentication) to secured(...), or change the user");
      }
    }
  }

  /** Checks whether a listener recognizes a user, and doesn't take it for an anonymous client. */
  public static boolean identifies(ListenerPlan listener, UserPlan user) {
    return user.canUse(listener)
        && listener.security().accepts(Authentication.NONE)
            == user.principal().equals(UserPlan.ANONYMOUS);
  }
}
