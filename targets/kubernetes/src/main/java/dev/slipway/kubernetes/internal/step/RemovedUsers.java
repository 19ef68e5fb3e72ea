package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.internal.user.RemovedCertificate;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.credential.CredentialStore;
import dev.slipway.kubernetes.internal.call.session.StateStore;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateField;
import java.time.Instant;
import java.util.Set;

/** Keeps the record of the certificates that removed users may still have. */
public final class RemovedUsers {
  private RemovedUsers() {}

  /**
   * Records the certificates that the next plan lacks, and forgets those that are no longer valid.
   * Call it before that plan is stored, since afterwards nothing names the removed users.
   */
  public static void record(TargetContext target, ClusterPlan deployed, ClusterPlan next) {
    Set<String> users = RemovedCertificate.usersBetween(deployed, next);
    Credentials stored =
        SecurityPlan.of(deployed)
            .filter(any -> !users.isEmpty())
            .map(security -> new CredentialStore(target.writer(), security).read())
            .orElse(Credentials.NONE);
    StateStore state = target.state();
    state.write(
        StateField.REMOVED_CERTIFICATES,
        RemovedCertificate.record(
            state.read(StateField.REMOVED_CERTIFICATES),
            RemovedCertificate.trustedGenerations(deployed),
            users,
            user -> stored.find(user + Credentials.CERTIFICATE),
            Instant.now()));
  }
}
