package dev.slipway.kubernetes.internal.forward;

import java.util.List;
import java.util.SortedSet;

/** An exception for local ports that the user chose by number and that are in use. */
public final class PortsInUseException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final List<Integer> ports;

  PortsInUseException(SortedSet<Integer> ports) {
    super("ports: " + ports + " (expected: free on 127.0.0.1)");
    this.ports = List.copyOf(ports);
  }

  public List<Integer> ports() {
    return ports;
  }
}
