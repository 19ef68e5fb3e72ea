package dev.slipway.kubernetes.internal.engine.advice;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.internal.call.observe.FactsReader;
import dev.slipway.kubernetes.internal.call.observe.NodeReader;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.RbacPermission;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.mesh.Visible;
import dev.slipway.kubernetes.spi.ClusterObjects;
import dev.slipway.kubernetes.spi.ExposureRenderer;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads the properties of a Kubernetes cluster that determine which exposures work. Properties that
 * the account may not read stay empty.
 */
public final class EnvironmentReader {
  /**
   * The port of the kubelet, which accepts connections on every Kubernetes node.
   *
   * @see <a href="https://kubernetes.io/docs/reference/networking/ports-and-protocols/">Kubernetes:
   *     ports and protocols</a>
   */
  private static final int KUBELET = 10_250;

  /** The last NodePort of the default range. Without a Service, it refuses connections at once. */
  private static final int NODE_PORT = 32_767;

  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  /** The number of Kubernetes nodes to connect to, as a sample of all. */
  private static final int MAX_PROBED_NODES = 3;

  /** The names of load balancer implementations, by the API group of their own objects. */
  private static final Map<String, String> BALANCERS =
      Map.of("metallb.io", "MetalLB", "cilium.io", "Cilium");

  private final KubernetesClient client;
  private final ServerVersion version;
  private final RequestExecutor requests;

  private EnvironmentReader(
      KubernetesClient client, ServerVersion version, RequestExecutor requests) {
    this.client = client;
    this.version = version;
    this.requests = requests;
  }

  /** Returns the exposures that can be used for the brokers of a specification. */
  public static WaysIn exposures(ClusterSpec spec, TargetContext target) {
    try (RequestExecutor requests = new RequestExecutor()) {
      ClusterEnvironment site =
          new EnvironmentReader(target.client(), target.version(), requests)
              .readEnvironment(spec.namespaces().kafka());
      Map<String, ExposureSpec> exposures = target.providers().exposureWords();
      ClusterObjects objects = new ServedObjects(target.client());
      Map<String, WaysIn.Way> checked = new HashMap<>();
      exposures.forEach((expression, exposure) ->
          check(target.providers().of(exposure), expression, exposure, objects)
              .ifPresent(result -> checked.put(expression, result)));
      return new ExposureAdvisor(spec, site).exposures(exposures, checked);
    }
  }

  private static <E extends ExposureSpec> Optional<WaysIn.Way> check(
      ExposureRenderer<E> renderer,
      String expression,
      ExposureSpec exposure,
      ClusterObjects objects) {
    return renderer.check(expression, renderer.specType().cast(exposure), objects);
  }

  private ClusterEnvironment readEnvironment(String namespace) {
    Visible<List<Node>> nodes = Visible.of(() -> PagedList.of(client.nodes()));
    Visible<List<MachineFacts>> kubernetesNodes = nodes.map(EnvironmentReader::ready);
    Visible<LoadBalancerStatus> balancer = balancer();
    return new ClusterEnvironment(
        nodes.value().map(KubernetesDistribution::of).orElse(KubernetesDistribution.UNKNOWN),
        kubernetesNodes,
        findReachable(kubernetesNodes.value().orElse(List.of()), balancer.value()),
        podSecurity(namespace),
        balancer,
        installed(),
        RbacPermission.toForwardPorts(version, namespace).stream()
            .allMatch(permission -> permission.isGrantedTo(client)));
  }

  private static List<MachineFacts> ready(List<Node> nodes) {
    return NodeReader.of(nodes).stream()
        .filter(node -> node.state() == MachineFacts.State.READY)
        .toList();
  }

  private Visible<String> podSecurity(String namespace) {
    return Visible.of(() ->
        Optional.ofNullable(client.namespaces().withName(namespace).get())
            .flatMap(FactsReader::podSecurity)
            .orElse(null));
  }

  private Visible<LoadBalancerStatus> balancer() {
    return Visible.of(() ->
        LoadBalancerStatus.mostSpecific(
                PagedList.of(
                    client.services().inAnyNamespace(),
                    page ->
                        page.stream()
                            .filter(service -> "LoadBalancer".equals(service.getSpec().getType()))
                            .toList()))
            .orElse(null));
  }

  private Optional<String> installed() {
    return BALANCERS.entrySet().stream()
        .filter(balancer -> client.hasApiGroup(balancer.getKey(), true))
        .map(Map.Entry::getValue)
        .findFirst();
  }

  private Set<String> findReachable(
      List<MachineFacts> kubernetesNodes, Optional<LoadBalancerStatus> balancer) {
    List<String> addresses =
        Stream.of(
                ClusterEnvironment.addressesOfAny(kubernetesNodes),
                ClusterEnvironment.addressesOfOwn(kubernetesNodes))
            .flatMap(all -> all.stream().limit(MAX_PROBED_NODES))
            .distinct()
            .toList();
    List<Supplier<Optional<String>>> attempts = new ArrayList<>();
    addresses.forEach(address ->
        attempts.add(() -> Optional.of(address).filter(EnvironmentReader::isReachableNode)));
    balancer.ifPresent(one ->
        attempts.add(
            () -> one.address().filter(address -> connect(address, one.port()).isEmpty())));
    return requests.atOnce(attempts).stream().flatMap(Optional::stream).collect(Collectors.toSet());
  }

  /** Checks whether the kubelet accepts a connection, and no firewall drops those to NodePorts. */
  private static boolean isReachableNode(String address) {
    return connect(address, KUBELET).isEmpty()
        && connect(address, NODE_PORT).filter(SocketTimeoutException.class::isInstance).isEmpty();
  }

  /** Opens and closes a connection, and returns the error if that fails. */
  private static Optional<IOException> connect(String address, int port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(address, port), Math.toIntExact(TIMEOUT.toMillis()));
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e);
    }
  }
}
