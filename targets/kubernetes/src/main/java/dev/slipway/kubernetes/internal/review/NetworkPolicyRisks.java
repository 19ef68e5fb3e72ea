package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.kubernetes.internal.change.ChangeRisk;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Finds the pods that other NetworkPolicies shut out, and the listeners that they open to all. */
final class NetworkPolicyRisks {

  private NetworkPolicyRisks() {}

  /**
   * Returns the risks of a change.
   *
   * @param options the changed options of the policies
   */
  static List<ChangeRisk> of(
      NetworkPolicySpec before, NetworkPolicySpec after, List<Delta> options) {
    List<ChangeRisk> risks = new ArrayList<>();
    Map<String, List<NetworkPeerSpec>> former = byListener(before);
    byListener(after)
        .forEach(
            (listener, peers) ->
                shutOut(
                        "listener " + listener,
                        Objects.requireNonNullElse(former.remove(listener), List.of()),
                        peers,
                        options)
                    .ifPresent(risks::add));
    former
        .keySet()
        .forEach(
            listener ->
                risks.add(ChangeRisk.ofDeltas(RiskCode.UNRESTRICTED_LISTENER, options, listener)));
    if (!before.scrapers().equals(after.scrapers())) {
      shutOut("the metrics", before.scrapers(), after.scrapers(), options).ifPresent(risks::add);
    }
    return risks;
  }

  private static Map<String, List<NetworkPeerSpec>> byListener(NetworkPolicySpec policies) {
    return policies.clients().stream()
        .collect(
            Collectors.groupingBy(
                peer -> peer.listener().orElse("client"), TreeMap::new, Collectors.toList()));
  }

  private static Optional<ChangeRisk> shutOut(
      String port, List<NetworkPeerSpec> before, List<NetworkPeerSpec> after, List<Delta> options) {
    List<NetworkPeerSpec> denied =
        before.stream()
            .filter(peer -> after.stream().noneMatch(wider -> includes(wider, peer)))
            .toList();
    if (!before.isEmpty() && denied.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        before.isEmpty()
            ? ChangeRisk.ofDeltas(RiskCode.RESTRICTED_PORT, options, port).naming(texts(after))
            : ChangeRisk.ofDeltas(RiskCode.DENIED_PODS, options, port).naming(texts(denied)));
  }

  private static boolean includes(NetworkPeerSpec wider, NetworkPeerSpec peer) {
    return (wider.namespace().isEmpty() || wider.namespace().equals(peer.namespace()))
        && peer.namespaceLabels().entrySet().containsAll(wider.namespaceLabels().entrySet())
        && peer.podLabels().entrySet().containsAll(wider.podLabels().entrySet());
  }

  private static List<String> texts(List<NetworkPeerSpec> peers) {
    return peers.stream()
        .map(
            peer ->
                "pods"
                    + (peer.podLabels().isEmpty() ? "" : " with " + peer.podLabels())
                    + peer.namespace().map(name -> " in namespace " + name).orElse("")
                    + (peer.namespaceLabels().isEmpty()
                        ? ""
                        : " in namespaces with " + peer.namespaceLabels()))
        .toList();
  }
}
