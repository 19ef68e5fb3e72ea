package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.StorageReader;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Names;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads the storage of existing node pools, ZooKeeper servers and claims. */
public final class PoolStorage {
  private PoolStorage() {}

  /**
   * Returns a specification with which existing nodes keep their storage. Only unspecified storage
   * causes requests.
   *
   * @param stored the deployed specification
   */
  public static ClusterSpec resolve(
      ClusterSpec spec, Optional<ClusterSpec> stored, ResourceClient client) {
    Names names = client.names();
    Map<NodeRole, StorageSpec> running = new EnumMap<>(NodeRole.class);
    Map<NodeRole, StorageSpec> retained = new EnumMap<>(NodeRole.class);
    for (NodeRole role : NodeStorage.unspecified(spec)) {
      boolean isPool = role != NodeRole.ZOOKEEPER;
      client
          .get(isPool ? Kind.POOL : Kind.KAFKA, isPool ? names.pool(role) : names.cluster())
          .flatMap(live -> of(live.json().at(isPool ? "/spec/storage" : "/spec/zookeeper/storage")))
          .ifPresent(storage -> running.put(role, storage));
      if (!running.containsKey(role)) {
        List<PersistentVolumeClaim> claims = client.claims(names.selector());
        ResourceClient.request(
                "list StorageClasses",
                () -> new StorageReader(client.client()).ofClaims(claims, names.claimPrefix(role)))
            .ifPresent(storage -> retained.put(role, storage));
      }
    }
    return NodeStorage.resolve(spec, running, stored, retained);
  }

  /** Returns the storage of the first volume. {@link ChangeChecks} refuses further ones. */
  private static Optional<StorageSpec> of(JsonNode storage) {
    JsonNode volume = storage.has("volumes") ? storage.at("/volumes/0") : storage;
    if (volume.path("type").asText().equals("ephemeral")) {
      return Optional.of(StorageSpec.ephemeral());
    }
    return Optional.ofNullable(volume.path("size").textValue())
        .map(size ->
            new StorageSpec.Persistent(
                DataSize.of(size), Optional.ofNullable(volume.path("class").textValue())));
  }
}
