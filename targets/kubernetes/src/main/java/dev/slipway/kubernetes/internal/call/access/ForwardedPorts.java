package dev.slipway.kubernetes.internal.call.access;

import dev.slipway.core.internal.admin.IncompleteOperationException;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.security.Credentials;
import dev.slipway.core.plan.Allotment;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.forward.BrokerForwarder;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.PortsInUseException;
import dev.slipway.kubernetes.internal.forward.stream.Dialer;
import dev.slipway.kubernetes.internal.forward.stream.ForwardingErrors;
import dev.slipway.kubernetes.internal.forward.stream.PortForwardDialer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;

/** The ports of pods and the listeners that are forwarded to this machine, each of them once. */
public final class ForwardedPorts implements AutoCloseable {
  private final KubernetesClient client;
  private final String cluster;
  private final Map<PodPort, PlainForwarder> open = new HashMap<>();
  private final Map<String, BrokerForwarder> listeners = new HashMap<>();
  private final ForwardingErrors errors = new ForwardingErrors();
  private boolean closed;

  public ForwardedPorts(KubernetesClient client, String cluster) {
    this.client = client;
    this.cluster = cluster;
  }

  /** Returns the latest error of a pod's port that hasn't responded since. */
  public Optional<String> lastError() {
    return errors.last();
  }

  Dialer dialer(String namespace) {
    return PortForwardDialer.of(client, namespace, errors);
  }

  /** Forwards a free local port. */
  public Endpoint open(PodPort port, String namespace) {
    return open(port, 0, namespace);
  }

  private synchronized Endpoint open(PodPort port, int local, String namespace) {
    requireOpen();
    return open.computeIfAbsent(
            port, unopened -> PlainForwarder.open(port, local, dialer(namespace)))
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

  /**
   * The brokers behind a listener.
   *
   * @param pods returns the pod of a broker by its id, also of one that is added later
   * @param usesTls checks whether the listener has TLS at present
   * @param credentials returns the credentials of a user
   */
  public record Brokers(
      ClusterPlan plan,
      IntFunction<String> pods,
      BooleanSupplier usesTls,
      Function<String, Credentials> credentials) {}

  /**
   * Forwards a listener of each broker, and returns the local addresses.
   *
   * @param ports the local ports by broker id; free ones are taken for the others
   * @throws PortsInUseException if some of these ports are in use
   */
  public synchronized List<Endpoint> open(
      ListenerPlan listener, Brokers brokers, Map<Integer, Integer> ports) {
    requireOpen();
    IntFunction<PodPort> target = id -> new PodPort(brokers.pods().apply(id), listener.port());
    return listeners
        .computeIfAbsent(
            listener.kafkaName() + ":" + listener.port(),
            unopened ->
                BrokerForwarder.open(
                        listener.kafkaName(),
                        listener.security(),
                        brokers.plan().brokerIds().stream()
                            .collect(Collectors.toMap(id -> id, target::apply)),
                        ports,
                        dialer(PodNames.namespace(brokers.plan(), NodeRole.BROKER)))
                    .withTls(brokers.usesTls(), brokers.credentials())
                    .withAddedBrokers(target))
        .endpoints(brokers.plan().brokerIds());
  }

  /** Returns the local ports that the user chose by number for a listener, by broker id. */
  public static Map<Integer, Integer> namedPorts(ClusterPlan plan, ListenerPlan listener) {
    Map<Integer, Integer> ports = new HashMap<>();
    List<Allotment.Share> shares =
        listener.forwarded() ? listener.allotment().orElseThrow().shares() : List.of();
    for (int ordinal = 0; ordinal < shares.size(); ordinal++) {
      int id = plan.brokers().get(ordinal).id();
      shares.get(ordinal).port().ifPresent(port -> ports.put(id, port));
    }
    return ports;
  }

  private void requireOpen() {
    if (closed) {
      throw new IncompleteOperationException(
          "the deployment of "
              + cluster
              + " is closed. Call attach(...) of the target to connect again.");
    }
  }

  static Problem taken(String place, int port) {
    return new Problem(
        ProblemCode.PORT_TAKEN,
        Severity.ERROR,
        place,
        Integer.toString(port),
        "Port " + port + " is already in use on this computer.",
        "choose another port, remove "
            + Option.FROM
            + " to get a free port, or close what uses the port, such as an open deployment of this cluster");
  }

  @Override
  public synchronized void close() {
    closed = true;
    open.values().forEach(PlainForwarder::close);
    open.clear();
    listeners.values().forEach(BrokerForwarder::close);
    listeners.clear();
  }
}
