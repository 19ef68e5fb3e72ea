package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerSecurity;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.kubernetes.internal.call.access.ForwardedPorts;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.forward.PodPort;
import dev.slipway.kubernetes.internal.forward.PortsInUseException;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Connects this JVM to the brokers of a cluster: to external listeners at their addresses, and to
 * the others through forwarded ports. Controllers and ZooKeeper admit only the operator.
 */
public final class StrimziAccess implements Access, AutoCloseable {
  private final KubernetesClient client;
  private volatile ClusterPlan plan;
  private final Names names;
  private final UserSecrets users;
  private volatile StrimziCredentials credentials;
  private final ForwardedPorts forwarded;

  public StrimziAccess(TargetContext target, ClusterPlan plan) {
    this.client = target.client();
    this.plan = plan;
    this.forwarded = new ForwardedPorts(client, plan.name());
    this.names = Names.of(plan.spec());
    this.users = new UserSecrets(target, names);
    this.credentials = new StrimziCredentials(client, plan, users);
  }

  /** Replaces the plan by a later one. Forwarded ports stay open. */
  public void updatePlan(ClusterPlan later) {
    plan = later;
    credentials = new StrimziCredentials(client, later, users);
  }

  /** Returns the security settings of a user; see {@link StrimziCredentials#as}. */
  public ListenerSecurity as(String user, ListenerPlan listener, boolean isForwarded) {
    return credentials.as(user, listener, isForwarded);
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

  Door interBrokerEndpoint() {
    return endpoint(plan.interBrokerListener());
  }

  ClusterAdmin admin(TargetContext call) {
    return call.admitted(call.admins().open(interBrokerEndpoint(), forwarded::lastError));
  }

  /** Returns the addresses at which this JVM reaches a listener. */
  public List<Endpoint> addresses(ListenerPlan listener) {
    if (listener.opensOutside()) {
      return new ExternalAddresses(client, plan).of(listener);
    }
    ForwardedPorts.Brokers brokers =
        new ForwardedPorts.Brokers(
            plan,
            id -> names.pod(NodeRole.BROKER, id),
            listener.security()::encrypts,
            user -> credentials.forForwarding(user));
    try {
      return forwarded.open(listener, brokers, ForwardedPorts.namedPorts(plan, listener));
    } catch (PortsInUseException e) {
      Loggers.of(StrimziAccess.class)
          .warn(
              "Cluster '{}', listener {}: The local ports {} are in use, so other ports are forwarded. Get them from bootstrapServers(...).",
              plan.name(),
              listener.name(),
              e.ports());
      return forwarded.open(listener, brokers, Map.of());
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

  private Endpoint metricsOf(String pod) {
    return forwarded.open(new PodPort(pod, Names.METRICS_PORT), names.namespace());
  }

  @Override
  public void close() {
    forwarded.close();
  }
}
