package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the pods that other NetworkPolicies shut out, and the listeners that they open to all. */
final class NetworkPolicyRisks {

  private NetworkPolicyRisks() {}

  /**
   * Returns the risks of a change; none unless both specifications have NetworkPolicies.
   *
   * @param listeners the names of the listeners for clients that both specifications have
   * @param options the changed options of the policies
   */
  static List<ChangeRisk> of(
      ClusterSpec deployed, ClusterSpec next, Set<String> listeners, List<Delta> options) {
    if (deployed.networkPolicies().isEmpty() || next.networkPolicies().isEmpty()) {
      return List.of();
    }
    NetworkPolicySpec before = deployed.networkPolicies().get();
    NetworkPolicySpec after = next.networkPolicies().get();
    List<ChangeRisk> risks = new ArrayList<>();
    Map<String, List<NetworkPeerSpec>> former = byListener(deployed, before);
    Map<String, List<NetworkPeerSpec>> planned = byListener(next, after);
    former.keySet().retainAll(listeners);
    planned.keySet().retainAll(listeners);
    planned.forEach((listener, peers) ->
        shutOut(
                "listener " + listener,
                Optional.ofNullable(former.remove(listener)),
                peers,
                options)
            .ifPresent(risks::add));
    former
        .keySet()
        .forEach(listener ->
            risks.add(ChangeRisk.ofDeltas(RiskCode.UNRESTRICTED_LISTENER, options, listener)));
    if (!before.scrapers().equals(after.scrapers())) {
      scrapers(next, after)
          .ifPresentOrElse(
              peers ->
                  shutOut("the metrics", scrapers(deployed, before), peers, options)
                      .ifPresent(risks::add),
              () -> risks.add(ChangeRisk.ofDeltas(RiskCode.WIDER_ACCESS, options)));
    }
    return Collections.unmodifiableList(risks);
  }

  /** Returns the pods that may collect metrics; empty if all may. */
  private static Optional<List<NetworkPeerSpec>> scrapers(
      ClusterSpec spec, NetworkPolicySpec policies) {
    if (!policies.scrapers().isEmpty()) {
      return Optional.of(policies.scrapers());
    }
    if (spec.monitoring().filter(MonitoringSpec::scrapedFromOutside).isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        spec.monitoring().stream()
            .flatMap(monitoring -> monitoring.scrapers().stream())
            .map(account -> NetworkPeerSpec.builder().namespace(account.namespace()).build())
            .distinct()
            .toList());
  }

  private static Map<String, List<NetworkPeerSpec>> byListener(
      ClusterSpec spec, NetworkPolicySpec policies) {
    Map<String, List<NetworkPeerSpec>> peers =
        policies.clients().stream()
            .collect(
                Collectors.groupingBy(
                    peer -> peer.listener().orElse("client"), TreeMap::new, Collectors.toList()));
    List<NetworkPeerSpec> ofClient = peers.get("client");
    if (ofClient != null) {
      spec.listeners().stream()
          .filter(listener -> !listener.hasExposure())
          .forEach(listener -> peers.putIfAbsent(listener.name(), ofClient));
    }
    return peers;
  }

  /**
   * Returns the risk for the pods that a port no longer admits.
   *
   * @param before the pods that it admits now; empty if it admits all
   */
  private static Optional<ChangeRisk> shutOut(
      String port,
      Optional<List<NetworkPeerSpec>> before,
      List<NetworkPeerSpec> after,
      List<Delta> options) {
    if (before.isEmpty()) {
      return Optional.of(
          ChangeRisk.ofDeltas(RiskCode.RESTRICTED_PORT, options, port).naming(texts(after)));
    }
    List<NetworkPeerSpec> denied =
        before.get().stream()
            .filter(peer -> after.stream().noneMatch(wider -> includes(wider, peer)))
            .toList();
    return denied.isEmpty()
        ? Optional.empty()
        : Optional.of(
            ChangeRisk.ofDeltas(RiskCode.DENIED_PODS, options, port).naming(texts(denied)));
  }

  private static boolean includes(NetworkPeerSpec wider, NetworkPeerSpec peer) {
    return (wider.namespace().isEmpty() || wider.namespace().equals(peer.namespace()))
        && peer.namespaceLabels().entrySet().containsAll(wider.namespaceLabels().entrySet())
        && peer.podLabels().entrySet().containsAll(wider.podLabels().entrySet());
  }

  private static List<String> texts(List<NetworkPeerSpec> peers) {
    return peers.stream()
        .map(peer ->
            "pods"
                + (peer.podLabels().isEmpty() ? "" : " with " + peer.podLabels())
                + peer.namespace().map(name -> " in namespace " + name).orElse("")
                + (peer.namespaceLabels().isEmpty()
                    ? ""
                    : " in namespaces with " + peer.namespaceLabels()))
        .toList();
  }
}
