package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.user.IssuerSettings;
import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.FeatureVersion;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The state that an existing cluster has stored about itself.
 *
 * @param state the state ConfigMap
 * @param spec the specification of the last deployment
 * @param identity the cluster id and the size of the quorum, if the cluster uses KRaft
 * @param protocol the version that determines the format of the metadata, if it is stored
 * @param servers the sizes of the ZooKeeper ensemble with which running servers may be configured;
 *     empty if none is stored
 * @param listeners the listeners in the brokers' configuration files, by broker
 * @param unqualifiedListeners the listeners in these files whose principals lack their issuer
 * @param tokenIssuer the issuer of the tokens of ServiceAccounts in these files
 */
record RunningCluster(
    Optional<ConfigMap> state,
    Optional<ClusterSpec> spec,
    Optional<ClusterIds.Identity> identity,
    Optional<BrokerProtocol> protocol,
    Set<Integer> servers,
    Map<String, BrokerListeners> listeners,
    Set<String> unqualifiedListeners,
    Optional<String> tokenIssuer) {
  /**
   * Reads the state from the ConfigMaps and Secrets of the brokers. It is empty if the account may
   * not read them; the check of permissions then stops the deployment.
   */
  static RunningCluster read(KubernetesClient client, ProviderSource providers, ClusterSpec spec) {
    String namespace = spec.namespaces().kafka();
    List<HasMetadata> found = new ArrayList<>();
    try {
      Map<String, String> own = Ownership.selector(spec.name());
      found.addAll(client.configMaps().inNamespace(namespace).withLabels(own).list().getItems());
      if (!found.isEmpty() && BrokerConfigFiles.listeners(found).isEmpty()) {
        // If one setting is a secret, the whole configuration is stored in a Secret.
        found.addAll(
            client
                .secrets()
                .inNamespace(namespace)
                .withLabels(own)
                .withField("metadata.name", NodeLayout.of(spec, NodeRole.BROKER).statefulSet())
                .list()
                .getItems());
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
    }
    Optional<ClusterState> owner =
        StateCodec.find(
            spec.name(),
            found.stream().filter(ConfigMap.class::isInstance).map(ConfigMap.class::cast));
    Collection<Map<String, String>> files = BrokerConfigFiles.settings(found).values();
    return new RunningCluster(
        owner.map(ClusterState::object),
        owner.flatMap(kept -> kept.maskedSpec(providers.json())),
        owner.flatMap(kept ->
            OwnerObject.clusterId(kept.object())
                .map(id -> new ClusterIds.Identity(id, OwnerObject.quorumMembers(kept.object())))),
        StateValues.of(owner).read(StateField.FEATURES).map(FeatureVersion::version),
        StateValues.of(owner).read(StateField.SERVERS),
        BrokerConfigFiles.listeners(found),
        files.stream()
            .flatMap(settings -> IssuerSettings.unqualifiedListeners(settings).stream())
            .collect(Collectors.toSet()),
        files.stream()
            .flatMap(settings -> Stream.ofNullable(settings.get(ProviderTokens.ISSUER)))
            .findFirst());
  }

  /** Returns the domain in the DNS names that the brokers advertise. */
  Optional<String> clusterDomain(ClusterSpec of) {
    String client = NodeLayout.of(of, NodeRole.BROKER).clientListener();
    return listeners.values().stream()
        .flatMap(broker -> Stream.ofNullable(broker.advertised().get(client)))
        .map(address -> address.replaceAll(":\\d+$", ""))
        .flatMap(host -> ClusterDomain.ofPod(host, of.namespaces().kafka()).stream())
        .findFirst();
  }
}
