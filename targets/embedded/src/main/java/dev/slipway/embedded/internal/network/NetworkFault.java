package dev.slipway.embedded.internal.network;

import dev.slipway.core.internal.text.Quantities;
import java.time.Duration;
import java.util.Optional;

/** The fault of a proxy: it closes its connections, drops responses, or delays these. */
record NetworkFault(boolean cuts, boolean drops, Duration delay) {
  static final NetworkFault NONE = new NetworkFault(false, false, Duration.ZERO);

  /** Describes the effect on clients; empty if there is no fault. */
  Optional<String> describe() {
    if (cuts) {
      return Optional.of("cut off from clients");
    }
    if (drops) {
      return Optional.of("responses are dropped");
    }
    return delay.isZero()
        ? Optional.empty()
        : Optional.of("responses are delayed by " + Quantities.duration(delay));
  }
}
