package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.stream.Stream;

/**
 * Refuses a change of the CA after which running nodes and restarted ones would refuse each other.
 */
final class CaReplacementCheck {
  private CaReplacementCheck() {}

  static void run(SecurityPlan plan, ExistingObjects observed, Credentials stored) {
    List<Integer> wanted = plan.caGenerations();
    for (Pod pod : observed.all(Pod.class).toList()) {
      List<Integer> running =
          Stream.ofNullable(
                  pod.getMetadata().getAnnotations().get(CredentialSecrets.CA_GENERATIONS))
              .flatMap(text -> Stream.of(text.split(" ", -1)))
              .map(Integer::valueOf)
              .toList();
      if (running.isEmpty()) {
        continue;
      }
      String cluster = "Cluster '" + plan.cluster().name() + "': ";
      if (!running.stream().filter(wanted::contains).allMatch(stored::hasCa)) {
        throw new ApplyException(
            FailureCode.CREDENTIALS_UNAVAILABLE,
            cluster
                + "Secret "
                + new CredentialSecrets(plan).ofCas()
                + " is missing or outdated."
                + " It must have the CA of the running nodes; nothing was changed"
                + "\n  fix: restore the Secret."
                + " Otherwise all clients need new credentials, and all records are lost unless all brokers and all controllers or ZooKeeper servers have persistent volumes. If you accept that, run "
                + Operation.DELETE
                + " and deploy again");
      }
      if (!running.contains(wanted.get(0)) || !wanted.contains(running.get(0))) {
        throw new ApplyException(
            FailureCode.UNSUPPORTED_CHANGE,
            cluster
                + "a step of the CA replacement was skipped. The specification has the CA generations %s, but %s has %s (the signing CA is first), so the nodes would not trust each other; nothing was changed"
                    .formatted(wanted, Ownership.named(pod), running)
                + "\n  fix: deploy three times: first with the new generation in "
                + Option.TRUSTED_CA_GENERATION
                + ", then with the new one in "
                + Option.CA_GENERATION
                + " and the old one in "
                + Option.TRUSTED_CA_GENERATION
                + ", then with "
                + Option.CA_GENERATION
                + " alone");
      }
    }
  }
}
