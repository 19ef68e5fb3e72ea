package dev.slipway.mesh.osm.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.user.KeyServer;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.osm.OpenServiceMesh;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Renders the policies that let brokers read signing keys, since the mesh blocks all other egress.
 *
 * @see <a
 *     href="https://release-v1-2.docs.openservicemesh.io/docs/guides/traffic_management/egress/">OSM:
 *     egress</a>
 */
final class EgressPolicies {
  static final String VERSION = "v1alpha1";

  private EgressPolicies() {}

  static ServedKind kind(OpenServiceMesh mesh) {
    return new ServedKind("policy." + OsmLabels.of(mesh).prefix() + "/" + VERSION, "Egress");
  }

  static Stream<HasMetadata> of(OpenServiceMesh mesh, RenderContext context) {
    List<KeyServer> servers = KeyServer.of(context.plan());
    WorkloadPlan brokers = context.plan().workload(NodeRole.BROKER).orElseThrow();
    return IntStream.range(0, servers.size())
        .mapToObj(index -> {
          GenericKubernetesResource policy = new GenericKubernetesResource();
          policy.setApiVersion(kind(mesh).apiVersion());
          policy.setKind(kind(mesh).kind());
          policy.setMetadata(context.metadata(NodeRole.BROKER, brokers.name() + "-keys-" + index));
          policy.setAdditionalProperty("spec", spec(servers.get(index), brokers.identity()));
          return policy;
        });
  }

  private static Map<String, Object> spec(KeyServer server, ServiceAccount brokers) {
    Optional<String> range = server.addressRange();
    String protocol = range.isPresent() ? "tcp" : server.usesTls() ? "https" : "http";
    return new TreeMap<>(
        Map.of(
            "sources",
            List.of(
                new TreeMap<>(
                    Map.of(
                        "kind", "ServiceAccount",
                        "name", brokers.name(),
                        "namespace", brokers.namespace()))),
            range.isPresent() ? "ipAddresses" : "hosts",
            List.of(range.orElse(server.host())),
            "ports",
            List.of(new TreeMap<>(Map.of("number", server.port(), "protocol", protocol)))));
  }
}
