package dev.slipway.core.internal.user;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.plan.ListenerPlan;

/** Names the files with the CAs that listeners trust for their clients or identity providers. */
public final class TrustStores {
  private TrustStores() {}

  public static String of(ListenerPlan listener) {
    return SecurityPlan.KEY_STORE_PREFIX + listener.name() + ".crt";
  }
}
