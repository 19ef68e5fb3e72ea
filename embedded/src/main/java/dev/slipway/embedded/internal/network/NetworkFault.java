package dev.slipway.embedded.internal.network;

import java.time.Duration;

/** What a proxy does to its connections: close them, drop responses, or delay these. */
record NetworkFault(boolean cuts, boolean drops, Duration delay) {
  static final NetworkFault NONE = new NetworkFault(false, false, Duration.ZERO);
}
