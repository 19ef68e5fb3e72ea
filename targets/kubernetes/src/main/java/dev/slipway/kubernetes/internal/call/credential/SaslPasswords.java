package dev.slipway.kubernetes.internal.call.credential;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.sasl.SaslUsers;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.image.SaslSecret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.Optional;

/** Reads the passwords of given SASL from their Secret. */
public record SaslPasswords(KubernetesClient client, ClusterSpec spec, SaslSpec sasl) {
  /** Returns the passwords of a cluster; empty if no listener uses any. */
  public static Optional<SaslPasswords> of(KubernetesClient client, ClusterPlan plan) {
    return SaslSecret.of(plan).map(secret -> new SaslPasswords(client, plan.spec(), secret.sasl()));
  }

  /** Returns the protocol of a listener with the credentials that Slipway uses for it. */
  public ListenerSecurity at(ListenerPlan listener) {
    return listener.audience() == ListenerPlan.Audience.BROKERS
        ? login(sasl.interBrokerMechanism(), sasl.interBrokerUser().orElseThrow())
        : login(new SaslUsers(sasl).clientMechanism(), sasl.users().get(0));
  }

  /** Returns the protocol of the controllers with the credentials of the nodes. */
  public ListenerSecurity atControllers() {
    return sasl.controllerUser()
        .map(user -> login(SaslMechanism.PLAIN, user))
        .orElseGet(ListenerProtocol.Plaintext::new);
  }

  /**
   * Checks that a node could start with the passwords.
   *
   * @throws ApplyException if one is missing or can't be used
   */
  public void require() {
    Map<String, String> secret = read();
    new SaslUsers(sasl).all().forEach(user -> password(user, secret));
  }

  private ListenerSecurity login(SaslMechanism mechanism, SaslUser user) {
    return SaslUsers.login(mechanism, user.name(), password(user, read()));
  }

  private Map<String, String> read() {
    return CredentialStore.texts(
        client.secrets().inNamespace(spec.namespaces().kafka()).withName(sasl.source()).get());
  }

  private String password(SaslUser user, Map<String, String> secret) {
    return SaslUsers.password(user, secret)
        .filter(SaslUsers::fitsJaas)
        .orElseThrow(() ->
            new ApplyException(
                FailureCode.CREDENTIALS_UNAVAILABLE,
                "Cluster '%s', user %s: Secret %s/%s: %s. It must have a password%s in the key '%s', without quotation marks, backslashes and line breaks.\n  fix: restore or correct the Secret"
                    .formatted(
                        spec.name(),
                        user.name(),
                        spec.namespaces().kafka(),
                        sasl.source(),
                        SecretKeys.describe(secret),
                        user.index().isPresent() ? " at index " + user.index().getAsInt() : "",
                        user.key())));
  }
}
