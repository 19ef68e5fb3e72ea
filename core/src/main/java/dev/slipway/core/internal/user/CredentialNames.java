package dev.slipway.core.internal.user;

import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.ListenerSecuritySpec;
import dev.slipway.core.plan.NodeRole;
import java.util.Optional;

/** Names the Secrets that Slipway creates for a secured cluster on Kubernetes. */
public record CredentialNames(String cluster) {
  /** Returns the name of the Secret with the keys of the CAs. */
  public String ofCas() {
    return named("ca");
  }

  public String ofNodes(NodeRole role) {
    return named(role == NodeRole.ZOOKEEPER ? "zookeeper-tls" : "kafka-tls");
  }

  public String ofUser(String user) {
    return named(
        user.equals(MutualTls.ADMIN) || user.startsWith(MutualTls.ADMIN + "_")
            ? user.replace('_', '-')
            : "user-" + UserPlan.objectName(user));
  }

  /**
   * Returns the name of the Secret that cert-manager fills; empty if the listener has no issuer.
   */
  public Optional<String> ofCertManager(ListenerSecuritySpec listener) {
    return listener
        .issuer()
        .or(listener::clusterIssuer)
        .map(issuer -> named("listener-" + listener.name()));
  }

  private String named(String suffix) {
    return cluster + "-" + suffix;
  }
}
