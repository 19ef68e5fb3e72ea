package dev.slipway.embedded.internal.port;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

/**
 * The ports of one cluster: ports that its specification names, and ports that are chosen for it.
 */
public final class ClusterPorts {
  private final ClusterSpec spec;
  private final PortReservations ports;
  private final Set<Integer> named;

  /** Ports that were reserved as free ports, but are also named by the specification. */
  private final Set<Integer> heldByChance = new TreeSet<>();

  public ClusterPorts(ClusterSpec spec, PortReservations ports) {
    this.spec = spec;
    this.ports = ports;
    this.named = ListenerNeeds.of(spec).namedPorts();
  }

  /**
   * Reserves and returns free ports for all listeners without a port in the specification. None of
   * them is named elsewhere in the specification.
   */
  public List<Integer> choose() {
    List<Integer> chosen = new ArrayList<>();
    int needed = LoopbackFacts.portsNeeded(spec);
    while (chosen.size() < needed) {
      int port = ports.any();
      if (named.contains(port)) {
        heldByChance.add(port);
      } else {
        chosen.add(port);
      }
    }
    return chosen;
  }

  /** Reserves the ports of a reused cluster's last run, or free ports if one of them is in use. */
  public List<Integer> choose(List<Integer> former) {
    try {
      former.forEach(ports::exactly);
    } catch (PortTakenException e) {
      return choose();
    }
    return former.isEmpty() ? choose() : former;
  }

  /**
   * Reserves the ports that the specification names.
   *
   * @throws InvalidPlanException if some are in use; the message has all of them
   */
  public void reserveNamed() {
    List<Problem> taken = new ArrayList<>();
    for (int port : named) {
      if (heldByChance.contains(port)) {
        continue;
      }
      try {
        ports.exactly(port);
      } catch (PortTakenException e) {
        taken.add(
            new Problem(
                ProblemCode.PORT_TAKEN,
                Severity.ERROR,
                "listeners.exposure.from",
                Integer.toString(port),
                "a port that is free on this computer",
                "use another port, leave the port out to get a free one, or stop the process that uses the port"));
      }
    }
    if (!taken.isEmpty()) {
      throw new InvalidPlanException(spec.name(), "embedded", taken);
    }
  }
}
