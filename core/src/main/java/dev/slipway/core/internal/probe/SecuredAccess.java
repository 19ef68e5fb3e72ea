package dev.slipway.core.internal.probe;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;

/**
 * The addresses and credentials with which the caller checks single brokers of a secured cluster.
 */
public interface SecuredAccess {
  /**
   * Returns an address of a broker's listener at which the TLS connection ends in the broker
   * itself.
   */
  Endpoint broker(int id, ListenerPlan listener);

  /** Returns the protocol of a listener with the credentials of a user. */
  ListenerSecurity as(String user, ListenerPlan listener);
}
