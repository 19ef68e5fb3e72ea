package dev.slipway.embedded.internal.network;

import java.time.Duration;

/** The fault of a proxy: it closes its connections, drops responses, or delays these. */
record NetworkFault(boolean cuts, boolean drops, Duration delay) {
  static final NetworkFault NONE = new NetworkFault(false, false, Duration.ZERO);
}
