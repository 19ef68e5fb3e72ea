package dev.slipway.exposure;

import dev.slipway.core.model.HostSource;
import java.util.List;

/**
 * The factory methods for all exposures of brokers, made for static import.
 *
 * <p>{@code KubernetesTarget.checkExposures} reports which exposures would work. The check connects
 * to Kubernetes nodes and to an existing load balancer. An exposure that it hasn't reached is at
 * best uncertain.
 *
 * <p>A deployment can replace the exposure of a running cluster. If the new specification has
 * KRaft, {@code secured()}, {@link #hostPort()} or {@link #sharedNodePort()}, brokers restart one
 * at a time, once any new load balancers have addresses. If the machine that deploys reaches a
 * broker's old address, the new address must lead to the broker too, or the deployment stops. A new
 * port or certificate can only be checked after the first broker has restarted.
 *
 * <p>In other clusters with ZooKeeper, the new listener opens beside the old listener. If the
 * machine that deploys reaches the old addresses, the new addresses must work too, or the old
 * exposure stays. Otherwise the deployment waits up to two minutes for new load balancers, and then
 * only warns, since they may be private. Brokers restart only if their pods change, for example by
 * the annotations of a mesh.
 *
 * <p>On the embedded target, every exposure gives each broker a port of {@code 127.0.0.1}: the
 * specified port, or a free port. Other hosts are refused.
 */
public final class Exposures {
  private Exposures() {}

  /**
   * Returns an exposure with one NodePort for each broker. Kubernetes selects the ports, and the
   * brokers advertise addresses of Kubernetes nodes.
   */
  public static NodePortPerBroker nodePortPerBroker() {
    return NodePortPerBroker.UNSPECIFIED;
  }

  /** Returns an exposure with one NodePort for each ZooKeeper server. */
  public static NodePortPerBroker nodePortPerServer() {
    return nodePortPerBroker();
  }

  /**
   * Returns an exposure with a host port on the Kubernetes node of each broker. The broker
   * advertises the address of its node.
   */
  public static HostPort hostPort() {
    return HostPort.UNSPECIFIED;
  }

  /**
   * Returns an exposure with one NodePort for all brokers. Each Kubernetes node forwards it only to
   * its own broker.
   */
  public static SharedNodePort sharedNodePort() {
    return SharedNodePort.UNSPECIFIED;
  }

  /**
   * Returns an exposure with one load balancer for each broker. Its address is advertised as soon
   * as it is assigned.
   */
  public static LoadBalancerPerBroker loadBalancerPerBroker() {
    return LoadBalancerPerBroker.UNSPECIFIED;
  }

  /**
   * Begins an exposure with one port of one load balancer for all brokers. A gateway, an Ingress
   * controller or the router of OpenShift selects the broker by its host name. The listener needs
   * TLS, and the names need DNS records that lead to that load balancer.
   *
   * @param bootstrapHost the name that leads to any broker, such as {@code kafka.example.com}
   * @param hostTemplate the names of the brokers, where {@value HostSource.Template#ID} stands for
   *     the id, such as {@code broker-{id}.kafka.example.com}
   * @throws IllegalArgumentException if {@value HostSource.Template#ID} is missing
   */
  public static TlsPassthrough.Hosts tlsPassthrough(String bootstrapHost, String hostTemplate) {
    return new TlsPassthrough.Hosts(bootstrapHost, new HostSource.Template(hostTemplate));
  }

  /**
   * Returns an exposure with one Service of type ClusterIP for each broker, for clients that can
   * reach the Service network.
   */
  public static ClusterIpPerBroker clusterIpPerBroker() {
    return ClusterIpPerBroker.UNSPECIFIED;
  }

  /**
   * Returns an exposure that forwards a local port to each broker through the Kubernetes API
   * server.
   */
  public static PortForward portForward() {
    return PortForward.UNSPECIFIED;
  }

  /**
   * Returns an exposure with DNS names for the brokers in a namespace of clients, which must exist.
   *
   * @param namespace the namespace, such as {@code shop}
   */
  public static ExternalNames externalNames(String namespace) {
    return ExternalNames.in(namespace);
  }

  /**
   * Returns an exposure at hosts that Slipway does not manage: one for each broker, in their order,
   * or one for all. A common host needs {@linkplain GivenAddress#from one port for each broker}.
   *
   * @throws IllegalArgumentException if no host is given
   */
  public static GivenAddress given(String... hosts) {
    if (hosts.length == 0) {
      throw new IllegalArgumentException(
          "given(...) has no host. Pass one host for all brokers, or one for each broker.");
    }
    return GivenAddress.at(List.of(hosts));
  }

  /**
   * Returns an exposure at hosts that Slipway does not manage. Their names are built from a
   * template, where {@value HostSource.Template#ID} stands for the broker's id, such as {@code
   * broker-{id}.example.com}.
   *
   * @throws IllegalArgumentException if {@value HostSource.Template#ID} is missing
   */
  public static GivenAddress givenTemplate(String template) {
    return GivenAddress.at(new HostSource.Template(template));
  }
}
