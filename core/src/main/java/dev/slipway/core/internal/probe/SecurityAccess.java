package dev.slipway.core.internal.probe;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.probe.Access;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The credentials and the foreign connections that the {@link Access} of one of Slipway's targets
 * adds for checks of security.
 */
public interface SecurityAccess {
  /** Returns the access itself, or one that has neither credentials nor foreign connections. */
  static SecurityAccess of(Access access) {
    return access instanceof SecurityAccess own ? own : new SecurityAccess() {};
  }

  /**
   * Returns the access for checks of certificates and permissions; empty if the cluster isn't
   * secured, which is the default.
   */
  default Optional<SecuredAccess> secured() {
    return Optional.empty();
  }

  /**
   * Returns the protocol of the controllers, with the credentials of Slipway. ZooKeeper uses TLS if
   * this protocol does.
   */
  default ListenerSecurity controllerSecurity(ClusterPlan plan) {
    return secured()
        .map(secured -> secured.as(ListenerProtocol.MutualTls.ADMIN, plan.interBrokerListener()))
        .orElseGet(plan.interBrokerListener()::security);
  }

  /**
   * Connects in plaintext, from outside of the mesh, to every port that is reserved for members of
   * the mesh, and returns the results. Called only if the plan has a mesh. By default nothing is
   * attempted.
   *
   * @param limit the time limit for all attempts
   */
  default List<Plaintext> plaintext(Duration limit) {
    return List.of();
  }

  /**
   * Connects from a pod that isn't part of the cluster to ports that its NetworkPolicies forbid,
   * and returns the result for each node. It is empty if the target can't do that.
   */
  default List<Plaintext> forbiddenPorts(Duration limit) {
    return List.of();
  }
}
