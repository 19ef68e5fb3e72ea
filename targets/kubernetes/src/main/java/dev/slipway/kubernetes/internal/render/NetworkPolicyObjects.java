package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.network.NetworkPeers;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.kubernetes.spi.ContributionException;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.IntOrString;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRuleBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeerBuilder;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPortBuilder;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Renders a NetworkPolicy for each workload from the traffic graph. Connections from the pod's own
 * Kubernetes node, such as probes and forwarded ports, need no rule.
 */
final class NetworkPolicyObjects {
  /** The sources of a rule that admits everybody. */
  private static final List<NetworkPolicyPeer> ALL = List.of();

  /** A mesh without sidecars gives the kubelet's probes a link-local source address. */
  private static final String LINK_LOCAL = "169.254.0.0/16";

  private final RenderContext context;
  private final NetworkPolicySpec policies;
  private final Party.Member member;

  private NetworkPolicyObjects(
      RenderContext context, NetworkPolicySpec policies, Party.Member member) {
    this.context = context;
    this.policies = policies;
    this.member = member;
  }

  static List<HasMetadata> render(RenderContext context) {
    return context.plan().spec().networkPolicies().stream()
        .flatMap(policies ->
            context.plan().members().stream()
                .map(member -> new NetworkPolicyObjects(context, policies, member).policy()))
        .toList();
  }

  private HasMetadata policy() {
    Map<Integer, List<Party>> clientsOfPorts =
        context.plan().traffic().stream()
            .filter(edge -> edge.to().equals(member))
            .collect(
                Collectors.groupingBy(
                    TrafficEdge::port,
                    TreeMap::new,
                    Collectors.mapping(TrafficEdge::from, Collectors.toList())));
    Map<List<NetworkPolicyPeer>, Set<Integer>> portsOfSources = new LinkedHashMap<>();
    clientsOfPorts.forEach((port, clients) ->
        sources(port, clients)
            .ifPresent(sources ->
                portsOfSources.computeIfAbsent(sources, any -> new TreeSet<>()).add(port)));
    // The proxies of a mesh authorize the connections to their own ports.
    context
        .plan()
        .mesh()
        .map(mesh -> mesh.mesh().rules().reservedPorts())
        .filter(ports -> !ports.isEmpty())
        .ifPresent(
            ports -> portsOfSources.computeIfAbsent(ALL, any -> new TreeSet<>()).addAll(ports));
    return new NetworkPolicyBuilder()
        .withMetadata(context.metadata(member, context.name(member) + "-ingress"))
        .withNewSpec()
        .withPodSelector(selector(context.selector(member)))
        .withPolicyTypes("Ingress")
        .withIngress(
            portsOfSources.entrySet().stream()
                .map(rule -> rule(rule.getKey(), rule.getValue()))
                .toList())
        .endSpec()
        .build();
  }

  /** Returns the sources that a port admits; empty if it admits none. */
  private Optional<List<NetworkPolicyPeer>> sources(int port, List<Party> clients) {
    Optional<ListenerPlan> listener = clientListener(port);
    List<NetworkPeerSpec> named =
        listener
            .map(found -> NetworkPeers.of(policies, found))
            .orElseGet(() -> servesMetrics(port) ? policies.scrapers() : List.of());
    if (named.isEmpty() && (listener.isPresent() || isOpen(clients))) {
      return Optional.of(ALL);
    }
    Set<NetworkPolicyPeer> sources = new LinkedHashSet<>();
    for (Party client : clients) {
      if (client instanceof Party.Member pods) {
        sources.add(peer(pods));
      } else if (client instanceof Party.Peer account && named.isEmpty()) {
        // A policy can't select ServiceAccounts.
        sources.add(
            peer(Map.of(NetworkPeers.NAMESPACE_NAME, account.identity().namespace()), Map.of()));
      }
    }
    named.forEach(
        peer -> sources.add(peer(NetworkPeers.namespaceSelector(peer), peer.podLabels())));
    if (member instanceof Party.Companion && context.plan().mesh().isPresent()) {
      sources.add(
          new NetworkPolicyPeerBuilder()
              .withNewIpBlock()
              .withCidr(LINK_LOCAL)
              .endIpBlock()
              .build());
    }
    return sources.isEmpty() ? Optional.empty() : Optional.of(List.copyOf(sources));
  }

  /** Checks whether a port is exposed, or is that of a Prometheus whose readers aren't named. */
  private boolean isOpen(List<Party> clients) {
    return clients.stream().anyMatch(Party.Outsiders.class::isInstance)
        || (is(CompanionPlan.Role.PROMETHEUS)
            && clients.stream().noneMatch(Party.Peer.class::isInstance));
  }

  private Optional<ListenerPlan> clientListener(int port) {
    return member instanceof Party.Nodes nodes && nodes.role() == NodeRole.BROKER
        ? context.plan().listeners().stream()
            .filter(listener -> listener.port() == port && listener.audience() != Audience.BROKERS)
            .findFirst()
        : Optional.empty();
  }

  private boolean servesMetrics(int port) {
    return member instanceof Party.Nodes nodes
        ? context
            .plan()
            .workload(nodes.role())
            .flatMap(workload -> workload.port(MonitoringPlan.PORT))
            .filter(metrics -> metrics.number() == port)
            .isPresent()
        : is(CompanionPlan.Role.LAG_EXPORTER);
  }

  private boolean is(CompanionPlan.Role role) {
    return member instanceof Party.Companion workload && workload.role() == role;
  }

  private NetworkPolicyPeer peer(Party.Member pods) {
    String namespace = pods.identity().namespace();
    return namespace.equals(member.identity().namespace())
        ? new NetworkPolicyPeerBuilder().withPodSelector(selector(context.selector(pods))).build()
        : peer(Map.of(NetworkPeers.NAMESPACE_NAME, namespace), context.selector(pods));
  }

  private NetworkPolicyPeer peer(
      Map<String, String> namespaceLabels, Map<String, String> podLabels) {
    if (namespaceLabels.containsKey(NetworkPeers.NAMESPACE_NAME)
        && !context.version().atLeast(1, 21)) {
      throw new ContributionException(
          context.plan().name(),
          List.of(
              "networkPolicies: namespace "
                  + namespaceLabels.get(NetworkPeers.NAMESPACE_NAME)
                  + " on Kubernetes "
                  + context.version()
                  + " (expected: Kubernetes 1.21 or later, where a policy can select a namespace by name)\n    fix: run all nodes in one namespace, and name peers by "
                  + Option.NAMESPACE_LABEL));
    }
    return new NetworkPolicyPeerBuilder()
        .withNamespaceSelector(selector(namespaceLabels))
        .withPodSelector(podLabels.isEmpty() ? null : selector(podLabels))
        .build();
  }

  private static LabelSelector selector(Map<String, String> labels) {
    return new LabelSelectorBuilder().withMatchLabels(new TreeMap<>(labels)).build();
  }

  private static NetworkPolicyIngressRule rule(
      List<NetworkPolicyPeer> sources, Set<Integer> ports) {
    return new NetworkPolicyIngressRuleBuilder()
        .withFrom(sources)
        .withPorts(
            ports.stream()
                .map(port ->
                    new NetworkPolicyPortBuilder()
                        .withProtocol("TCP")
                        .withPort(new IntOrString(port))
                        .build())
                .toList())
        .build();
  }
}
