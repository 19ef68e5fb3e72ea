package dev.slipway.strimzi.internal.reading;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.network.NetworkPeers;
import dev.slipway.core.model.NetworkPeerSpec;
import dev.slipway.core.model.NetworkPolicySpec;
import dev.slipway.kubernetes.internal.render.template.ResourceField;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the {@code networkPolicyPeers} of listeners.
 *
 * @param namespace the namespace of the cluster
 */
record PeerReader(String namespace) {
  private static final List<String> SELECTORS = List.of("podSelector", "namespaceSelector");

  /**
   * Returns the policies; empty if the resources restrict no listener.
   *
   * @param listeners the listeners for clients, by their names in the specification
   */
  Optional<NetworkPolicySpec> read(Map<String, ResourceField> listeners, boolean restrictsBrokers) {
    Map<String, List<NetworkPeerSpec>> peers = new LinkedHashMap<>();
    listeners.forEach((name, listener) -> peers.put(name, peers(name, listener)));
    NetworkPolicySpec.Builder policies = NetworkPolicySpec.builder();
    boolean restrictsClient = !peers.getOrDefault("client", List.of()).isEmpty();
    listeners.forEach((name, listener) -> {
      List<NetworkPeerSpec> own = peers.getOrDefault(name, List.of());
      own.forEach(policies::client);
      if (own.isEmpty() && restrictsClient && listener.get("type").is("internal")) {
        listener
            .get("type")
            .omit(
                "the listener has no peers of its own, so it gets those of the listener client; add its peers to "
                    + Option.NETWORK_POLICIES);
      }
    });
    return Optional.of(policies.build())
        .filter(read -> restrictsBrokers || !read.clients().isEmpty());
  }

  private List<NetworkPeerSpec> peers(String name, ResourceField listener) {
    ResourceField peers = listener.get("networkPolicyPeers");
    if (listener.get("type").is("nodeport") || listener.get("type").is("loadbalancer")) {
      peers.omit("the listener is open to all addresses, since a specification selects only pods");
      return List.of();
    }
    if (peers.items().stream().anyMatch(PeerReader::selectsAllPods)) {
      peers.omit(
          "the peers are left out, since one of them selects all pods; a listener without peers is open");
      return List.of();
    }
    List<NetworkPeerSpec> read = new ArrayList<>();
    for (ResourceField peer : peers.items()) {
      if (!hasOnlyLabels(peer)) {
        peer.omit(
            "this peer is left out, since a specification selects pods only by matchLabels; a listener without peers is open");
      } else {
        read.add(peer.guarded(() -> peer(name, peer)));
      }
    }
    return Collections.unmodifiableList(read);
  }

  private static boolean hasOnlyLabels(ResourceField peer) {
    return !peer.get("ipBlock").exists()
        && SELECTORS.stream().allMatch(key -> peer.get(key, "matchExpressions").items().isEmpty());
  }

  private static boolean selectsAllPods(ResourceField peer) {
    return hasOnlyLabels(peer)
        && peer.get("namespaceSelector").exists()
        && SELECTORS.stream().allMatch(key -> peer.get(key, "matchLabels").entries().isEmpty());
  }

  private NetworkPeerSpec peer(String listener, ResourceField peer) {
    NetworkPeerSpec.Builder read = NetworkPeerSpec.builder();
    if (!listener.equals("client")) {
      read.listener(listener);
    }
    peer.skip();
    peer.get("podSelector", "matchLabels")
        .entries()
        .forEach((key, value) -> read.podLabel(key, value.required()));
    if (!peer.get("namespaceSelector").exists()) {
      read.namespace(namespace);
    }
    peer.get("namespaceSelector", "matchLabels")
        .entries()
        .forEach((key, value) -> {
          if (key.equals(NetworkPeers.NAMESPACE_NAME)) {
            read.namespace(value.required());
          } else {
            read.namespaceLabel(key, value.required());
          }
        });
    return read.build();
  }
}
