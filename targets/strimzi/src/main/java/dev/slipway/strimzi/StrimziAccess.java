package dev.slipway.strimzi;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity.MutualTls;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.kubernetes.internal.forward.BrokerForwarder;
import dev.slipway.kubernetes.internal.forward.PlainForwarder;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.PortsInUseException;
import dev.slipway.kubernetes.internal.pods.PodHealth;
import dev.slipway.kubernetes.internal.stream.Dialer;
import dev.slipway.kubernetes.internal.stream.PortForwardDialer;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import org.slf4j.LoggerFactory;

/**
 * Connects this JVM to the brokers of a cluster: to external listeners at their addresses, and to
 * the others through forwarded ports. Controllers and ZooKeeper admit only the operator.
 */
final class StrimziAccess implements Access, AutoCloseable {
  private final KubernetesClient client;
  private final ClusterPlan plan;
  private final Names names;
  private final StrimziCredentials credentials;
  private final Map<String, BrokerForwarder> listeners = new HashMap<>();
  private final Map<String, PlainForwarder> metrics = new HashMap<>();
  private boolean closed;

  StrimziAccess(KubernetesClient client, ClusterPlan plan) {
    this.client = client;
    this.plan = plan;
    this.names = Names.of(plan.spec());
    this.credentials = new StrimziCredentials(client, plan);
  }

  /**
   * Returns the addresses at which this JVM reaches a listener, with the credentials of Slipway.
   */
  Door endpoint(ListenerPlan listener) {
    return new Door(
        listener.kafkaName(),
        credentials.as(MutualTls.ADMIN, listener, !listener.opensOutside()),
        addresses(listener));
  }

  /** Returns the addresses at which this JVM reaches a listener. */
  List<Endpoint> addresses(ListenerPlan listener) {
    return listener.opensOutside()
        ? new ExternalAddresses(client, plan).of(listener)
        : forwarder(listener).door().brokers();
  }

  private synchronized BrokerForwarder forwarder(ListenerPlan listener) {
    requireOpen();
    return listeners.computeIfAbsent(
        listener.name(),
        name -> {
          IntFunction<PodPort> target =
              id -> new PodPort(names.pod(NodeRole.BROKER, id), listener.port());
          Map<Integer, PodPort> targets = new HashMap<>();
          Map<Integer, Integer> ports = new HashMap<>();
          for (int id : plan.brokerIds()) {
            targets.put(id, target.apply(id));
            if (listener.forwarded()) {
              listener
                  .allotment()
                  .orElseThrow()
                  .shares()
                  .get(plan.ordinalOfBroker(id))
                  .port()
                  .ifPresent(port -> ports.put(id, port));
            }
          }
          return open(listener, targets, ports)
              .withTls(listener.security()::encrypts, credentials::forForwarding)
              .withAddedBrokers(target);
        });
  }

  /**
   * Opens the specified local ports, or free ones if another deployment of this cluster holds them.
   */
  private BrokerForwarder open(
      ListenerPlan listener, Map<Integer, PodPort> targets, Map<Integer, Integer> ports) {
    Dialer dialer = PortForwardDialer.of(client, names.namespace());
    try {
      return BrokerForwarder.open(
          listener.kafkaName(), listener.security(), targets, ports, dialer);
    } catch (PortsInUseException e) {
      LoggerFactory.getLogger(StrimziAccess.class)
          .warn(
              "Listener {}: the ports {} are in use; bootstrapServers(...) returns others",
              listener.name(),
              e.ports());
      return BrokerForwarder.open(listener.kafkaName(), listener.security(), targets, dialer);
    }
  }

  @Override
  public List<Door> doors() {
    return plan.listeners().stream().map(this::endpoint).toList();
  }

  @Override
  public Optional<Endpoint> server(int id) {
    return Optional.empty();
  }

  @Override
  public Optional<Endpoint> controller(VoterPlan voter) {
    return Optional.empty();
  }

  @Override
  public Optional<Endpoint> metrics(MetricsTarget target) {
    if (!target.name().equals(names.lagExporter())) {
      return Optional.of(metricsOf(target.name()));
    }
    return client
        .pods()
        .inNamespace(names.namespace())
        .withLabel("strimzi.io/name", target.name())
        .list()
        .getItems()
        .stream()
        .filter(PodHealth::isReady)
        .findFirst()
        .map(pod -> metricsOf(pod.getMetadata().getName()));
  }

  private synchronized Endpoint metricsOf(String pod) {
    requireOpen();
    return metrics
        .computeIfAbsent(
            pod,
            name ->
                PlainForwarder.open(
                    new PodPort(name, Names.METRICS_PORT),
                    PortForwardDialer.of(client, names.namespace())))
        .endpoint();
  }

  private void requireOpen() {
    if (closed) {
      throw new IllegalStateException("the deployment of " + plan.name() + " is closed");
    }
  }

  @Override
  public synchronized void close() {
    closed = true;
    listeners.values().forEach(BrokerForwarder::close);
    metrics.values().forEach(PlainForwarder::close);
    listeners.clear();
    metrics.clear();
  }
}
