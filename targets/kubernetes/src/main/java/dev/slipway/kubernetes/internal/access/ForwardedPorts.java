package dev.slipway.kubernetes.internal.access;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.PortsInUseException;
import dev.slipway.kubernetes.internal.stream.PortForwardDialer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The ports of pods that are forwarded to this machine unchanged, each of them once. */
final class ForwardedPorts implements AutoCloseable {
  private final KubernetesClient client;
  private final String cluster;
  private final Map<PodPort, PlainForwarder> open = new HashMap<>();
  private boolean closed;

  ForwardedPorts(KubernetesClient client, String cluster) {
    this.client = client;
    this.cluster = cluster;
  }

  /** Forwards a free local port. */
  Endpoint open(PodPort port, String namespace) {
    return open(port, 0, namespace);
  }

  private synchronized Endpoint open(PodPort port, int local, String namespace) {
    if (closed) {
      throw new IllegalStateException("the deployment of " + cluster + " is closed");
    }
    return open.computeIfAbsent(
            port,
            unopened -> PlainForwarder.open(port, local, PortForwardDialer.of(client, namespace)))
        .endpoint();
  }

  /**
   * Forwards the port of each pod, preferably to the requested local port. If another process uses
   * that port, such as another deployment of this cluster, a free one is taken instead, except for
   * JMX.
   */
  List<Endpoint> open(EntrancePlan exposedPort) {
    List<Endpoint> local = new ArrayList<>();
    String namespace = exposedPort.of().identity().namespace();
    for (EntrancePlan.Gate podPort : exposedPort.gates()) {
      PodPort port = new PodPort(podPort.pod(), podPort.port());
      try {
        local.add(open(port, podPort.dialled().orElse(0), namespace));
      } catch (PortsInUseException e) {
        if (exposedPort.name().equals(EntrancePlan.JMX)) {
          // JMX clients get this port number from the server, so it can't be replaced.
          throw e;
        }
        local.add(open(port, namespace));
      }
    }
    return local;
  }

  /** Forwards the local ports that the user chose by number, and returns those that are in use. */
  List<Problem> openNamed(EntrancePlan exposedPort) {
    List<Problem> taken = new ArrayList<>();
    for (EntrancePlan.Gate podPort : exposedPort.gates()) {
      if (podPort.dialled().isPresent()) {
        try {
          open(
              new PodPort(podPort.pod(), podPort.port()),
              podPort.dialled().getAsInt(),
              exposedPort.of().identity().namespace());
        } catch (PortsInUseException e) {
          e.ports()
              .forEach(port -> taken.add(taken("exposure of " + podPort.pod() + ".from", port)));
        }
      }
    }
    return taken;
  }

  static Problem taken(String place, int port) {
    return new Problem(
        ProblemCode.PORT_TAKEN,
        Severity.ERROR,
        place,
        Integer.toString(port),
        "a port that is free on this computer",
        "use another port, leave it out, or close what uses it, such as an open deployment of"
            + " this cluster");
  }

  @Override
  public synchronized void close() {
    closed = true;
    open.values().forEach(PlainForwarder::close);
    open.clear();
  }
}
