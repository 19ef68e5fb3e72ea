package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.internal.listener.ListenerNeeds;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.internal.call.session.PlatformOptions;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.LoadBalancerIngress;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Reads the facts about the Kubernetes cluster that a plan needs, as far as the account may read
 * them. Use one reader for all reads of the same change.
 */
public final class FactsReader {
  private static final String POD_SECURITY = "pod-security.kubernetes.io/enforce";

  private final KubernetesClient client;
  private final ProviderSource providers;
  private final PlatformOptions options;
  private final ClusterIds ids;

  /** A marker that a read has found no deployed cluster. */
  private boolean isNew;

  /** The Kubernetes nodes of the pods of a new cluster, which replace its first addresses. */
  private Map<String, String> firstPlacement = Map.of();

  private Optional<RunningCluster> last = Optional.empty();

  public FactsReader(TargetContext target) {
    this.client = target.client();
    this.providers = target.providers();
    this.options = target.options().platform();
    this.ids = new ClusterIds(client);
  }

  /** Sets the number of controllers that are members of the quorum, for all later reads. */
  public void admit(int controllers) {
    ids.admit(controllers);
  }

  /** Sets the cluster id for the controllers of a migration that begins. */
  public void adopt(String clusterId) {
    ids.adopt(clusterId);
  }

  /**
   * Leaves out the advertised addresses in all later reads, if the cluster is new and they are
   * those of Kubernetes nodes. Returns whether this call has caused that.
   */
  public boolean forgetFirstAddresses(ClusterSpec spec) {
    ListenerNeeds needs = ListenerNeeds.of(spec);
    if (!isNew || !firstPlacement.isEmpty() || !needs.machines() || needs.placement()) {
      return false;
    }
    firstPlacement = placement(spec);
    return true;
  }

  /** Returns the state ConfigMap that the last {@link #read(ClusterSpec)} has found. */
  public Optional<ConfigMap> lastState() {
    return last.flatMap(RunningCluster::state);
  }

  /** Returns the specification in {@link #lastState()}. */
  public Optional<ClusterSpec> lastSpec() {
    return last.flatMap(RunningCluster::spec);
  }

  /** Reads the facts for a new deployment. */
  public KubernetesFacts read(ClusterSpec spec) {
    RunningCluster running = RunningCluster.read(client, providers, spec);
    last = Optional.of(running);
    isNew |= running.spec().isEmpty() && running.listeners().isEmpty();
    return read(
        spec,
        running,
        options
            .clusterDomain()
            .or(() -> ClusterDomain.read(client))
            .or(() -> running.clusterDomain(spec)),
        ListenerNeeds::machines,
        new MetricRulesReader(client, spec).read());
  }

  /**
   * Reads the facts about an existing deployment. Its advertised addresses stay valid, even if
   * Kubernetes nodes have been removed since.
   */
  public KubernetesFacts readDeployed(ClusterSpec spec) {
    RunningCluster running = RunningCluster.read(client, providers, spec);
    return read(
        spec,
        running,
        running.clusterDomain(spec).or(options::clusterDomain),
        needs -> needs.machines() && running.listeners().isEmpty(),
        new MetricRulesReader(client, spec).readIfUsable());
  }

  private KubernetesFacts read(
      ClusterSpec spec,
      RunningCluster running,
      Optional<String> domain,
      Predicate<ListenerNeeds> requiresNodes,
      Optional<String> metricRules) {
    ListenerNeeds needs = ListenerNeeds.of(spec);
    KubernetesFacts.Builder facts = KubernetesFacts.builder();
    options.nodePorts().ifPresent(facts::nodePorts);
    domain.ifPresent(facts::clusterDomain);
    metricRules.ifPresent(facts::metricRules);
    running.spec().ifPresent(facts::deployed);
    running.protocol().ifPresent(facts::metadataProtocol);
    facts.zookeeperServers(running.servers());
    spec.security()
        .flatMap(security -> new ServiceAccountTokens(client).issuer().or(running::tokenIssuer))
        .ifPresent(facts::tokenIssuer);
    ids.of(spec, running)
        .ifPresent(known -> facts.clusterId(known.id()).quorumMembers(known.members()));
    Map<String, Integer> ports = new TreeMap<>();
    running
        .listeners()
        .forEach((broker, listeners) -> {
          if (!firstPlacement.containsKey(broker)) {
            facts.advertisedListener(broker, listeners.toString());
          }
          ports.putAll(listeners.ports());
        });
    ports.forEach(facts::listenerPort);
    facts.unqualifiedListeners(running.unqualifiedListeners());
    spec.mesh()
        .ifPresent(mesh ->
            MeshInspection.servedKinds(providers.of(mesh).kinds(), client)
                .forEach(facts::servedKind));
    if (spec.monitoring().map(MonitoringSpec::operator).orElse(false)) {
      facts.prometheusOperator(
          MeshInspection.servedKinds(providers.monitoringKinds(), client).size()
              == providers.monitoringKinds().count());
    }
    if (requiresNodes.test(needs)) {
      kubernetesNodes().forEach(facts::machine);
    }
    if (needs.placement() || (requiresNodes.test(needs) && running.spec().isPresent())) {
      (firstPlacement.isEmpty() ? placement(spec) : firstPlacement).forEach(facts::placement);
    }
    if (needs.hostPorts()) {
      podSecurity(spec).ifPresent(facts::podSecurity);
    }
    options.mapped().forEach((port, address) -> facts.mappedNodePort(port, address.toString()));
    if (!needs.namedNodePorts().isEmpty() || !options.mapped().isEmpty()) {
      facts.takenNodePorts(taken(spec));
    }
    for (Service service : own(spec)) {
      String name = service.getMetadata().getName();
      nodePorts(service).stream().limit(1).forEach(port -> facts.assignedNodePort(name, port));
      List<String> addresses = loadBalancerAddresses(service);
      if (!addresses.isEmpty()) {
        facts.loadBalancer(name, addresses);
      }
    }
    return facts.build();
  }

  /**
   * Returns the Kubernetes nodes that serve NodePorts, sorted by name. The list is empty if the
   * account may not list nodes. Nodes that aren't ready are included: otherwise brokers would be
   * restarted to advertise another address, and again when the node is back.
   */
  private List<MachineFacts> kubernetesNodes() {
    try {
      return NodeList.read(client);
    } catch (KubernetesClientException e) {
      requireForbidden(e);
      // The plan then requires the user to set the hosts.
      return List.of();
    }
  }

  /**
   * Returns the Kubernetes node of each pod of the cluster. It is empty if the account may not list
   * pods; the check of permissions then reports that.
   */
  private Map<String, String> placement(ClusterSpec spec) {
    Map<String, String> machines = new TreeMap<>();
    try {
      client
          .pods()
          .inNamespace(spec.namespaces().kafka())
          .withLabels(Ownership.selector(spec.name()))
          .list()
          .getItems()
          .stream()
          .filter(pod -> pod.getSpec().getNodeName() != null)
          .forEach(pod -> machines.put(pod.getMetadata().getName(), pod.getSpec().getNodeName()));
    } catch (KubernetesClientException e) {
      requireForbidden(e);
    }
    return machines;
  }

  /**
   * Returns the Pod Security level that the brokers' namespace enforces. It is empty if the account
   * may not read the namespace; a violation is then reported when the pods are refused.
   */
  private Optional<String> podSecurity(ClusterSpec spec) {
    try {
      return Optional.ofNullable(client.namespaces().withName(spec.namespaces().kafka()).get())
          .flatMap(FactsReader::podSecurity);
    } catch (KubernetesClientException e) {
      requireForbidden(e);
      return Optional.empty();
    }
  }

  /** Returns the Pod Security level that a namespace enforces, or empty if it has no such label. */
  public static Optional<String> podSecurity(Namespace namespace) {
    return Optional.ofNullable(namespace.getMetadata().getLabels())
        .flatMap(labels -> Optional.ofNullable(labels.get(POD_SECURITY)));
  }

  /**
   * Returns the NodePorts of all other Services. It is empty if the account may not list them; the
   * API server then refuses a port that is in use.
   */
  private Set<Integer> taken(ClusterSpec spec) {
    Set<Integer> taken = new TreeSet<>();
    try {
      for (Service service :
          PagedList.of(
              client.services().inAnyNamespace(),
              page -> page.stream().filter(one -> !nodePorts(one).isEmpty()).toList())) {
        boolean own =
            Ownership.isOf(spec.name(), service)
                && service.getMetadata().getNamespace().equals(spec.namespaces().kafka());
        if (!own) {
          taken.addAll(nodePorts(service));
        }
      }
    } catch (KubernetesClientException e) {
      requireForbidden(e);
    }
    return taken;
  }

  /**
   * Returns the cluster's own Services. The list is empty if the account may not list them; the
   * check of permissions then stops the deployment. A Service that is being deleted is left out,
   * since its ports and addresses disappear with it.
   */
  private List<Service> own(ClusterSpec spec) {
    try {
      return client
          .services()
          .inNamespace(spec.namespaces().kafka())
          .withLabels(Ownership.selector(spec.name()))
          .list()
          .getItems()
          .stream()
          .filter(service -> service.getMetadata().getDeletionTimestamp() == null)
          .toList();
    } catch (KubernetesClientException e) {
      requireForbidden(e);
      return List.of();
    }
  }

  /** Returns the addresses of a Service's load balancer, host names before IP addresses. */
  public static List<String> loadBalancerAddresses(Service service) {
    if (service.getStatus() == null
        || service.getStatus().getLoadBalancer() == null
        || service.getStatus().getLoadBalancer().getIngress() == null) {
      return List.of();
    }
    List<LoadBalancerIngress> given = service.getStatus().getLoadBalancer().getIngress();
    return Stream.concat(
            given.stream().map(LoadBalancerIngress::getHostname),
            given.stream().map(LoadBalancerIngress::getIp))
        .filter(address -> address != null && !address.isEmpty())
        .toList();
  }

  public static List<Integer> nodePorts(Service service) {
    return service.getSpec().getPorts().stream()
        .map(ServicePort::getNodePort)
        .filter(port -> port != null && port > 0)
        .toList();
  }

  /**
   * Throws the exception again unless its reason is a missing permission. Facts that the account
   * may not read are left out.
   */
  public static void requireForbidden(KubernetesClientException e) {
    if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
      throw e;
    }
  }
}
