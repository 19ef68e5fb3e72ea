package dev.slipway.kubernetes.internal.forward.stream;

import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The errors of the pods' ports that can't be reached at present. A client of a forwarded port sees
 * only a closed connection, so its timeout needs this cause.
 */
public final class ForwardingErrors {
  /** The messages by the names of streams, the latest last. */
  private final Map<String, String> errors = new LinkedHashMap<>();

  synchronized void add(String stream, IOException error) {
    errors.remove(stream);
    errors.put(stream, String.valueOf(error.getMessage()));
  }

  synchronized void remove(String stream) {
    errors.remove(stream);
  }

  /** Returns the latest error of a port that hasn't responded since. */
  public synchronized Optional<String> last() {
    return errors.values().stream().reduce((earlier, later) -> later);
  }
}
