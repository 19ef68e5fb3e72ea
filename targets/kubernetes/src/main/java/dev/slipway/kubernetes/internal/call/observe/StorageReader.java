package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the storage of existing nodes for {@link NodeStorage#resolve}. A missing permission is a
 * failure, since nodes that can't be seen would count as new.
 */
public record StorageReader(KubernetesClient client) {
  /**
   * Returns a specification with which existing nodes keep their storage. Only unspecified storage
   * causes requests.
   *
   * @param stored the deployed specification
   */
  public ClusterSpec resolve(ClusterSpec spec, Optional<ClusterSpec> stored) {
    Map<String, String> own = Ownership.selector(spec.name());
    Map<String, List<StatefulSet>> sets = new HashMap<>();
    Map<String, List<PersistentVolumeClaim>> claims = new HashMap<>();
    Map<NodeRole, StorageSpec> running = new EnumMap<>(NodeRole.class);
    Map<NodeRole, StorageSpec> retained = new EnumMap<>(NodeRole.class);
    for (NodeRole role : NodeStorage.unspecified(spec)) {
      String namespace =
          role == NodeRole.ZOOKEEPER ? spec.namespaces().zookeeper() : spec.namespaces().kafka();
      String name = NodeLayout.of(spec, role).statefulSet();
      sets
          .computeIfAbsent(
              namespace,
              in -> client.apps().statefulSets().inNamespace(in).withLabels(own).list().getItems())
          .stream()
          .filter(set -> set.getMetadata().getName().equals(name) && !set.isMarkedForDeletion())
          .forEach(set -> running.put(role, of(set)));
      if (!running.containsKey(role)) {
        ofClaims(
                claims.computeIfAbsent(
                    namespace,
                    in ->
                        client
                            .persistentVolumeClaims()
                            .inNamespace(in)
                            .withLabels(own)
                            .list()
                            .getItems()),
                PodNames.DATA_CLAIM + name + "-")
            .ifPresent(storage -> retained.put(role, storage));
      }
    }
    return NodeStorage.resolve(spec, running, stored, retained);
  }

  /**
   * Returns the storage of the claim with the lowest number. Later ones may be of removed nodes.
   *
   * @param prefix the name of the nodes' claims without their number
   */
  public Optional<StorageSpec> ofClaims(List<PersistentVolumeClaim> claims, String prefix) {
    Pattern names = Pattern.compile(Pattern.quote(prefix) + "\\d{1,9}");
    return claims.stream()
        .filter(claim -> names.matcher(claim.getMetadata().getName()).matches())
        .filter(claim -> !claim.isMarkedForDeletion())
        .min(
            Comparator.comparingInt(claim ->
                Integer.parseInt(claim.getMetadata().getName().substring(prefix.length()))))
        .map(StorageReader::of)
        .map(this::withoutDefaultClass);
  }

  /** Leaves out the default class, which Kubernetes writes into each claim that names none. */
  private StorageSpec withoutDefaultClass(StorageSpec.Persistent volume) {
    return volume.storageClass().equals(StorageClasses.read(client).defaultName())
        ? new StorageSpec.Persistent(volume.size(), Optional.empty())
        : volume;
  }

  private static StorageSpec of(StatefulSet set) {
    return Stream.ofNullable(set.getSpec().getVolumeClaimTemplates())
        .flatMap(List::stream)
        .filter(template -> PodNames.DATA_CLAIM.equals(template.getMetadata().getName() + "-"))
        .<StorageSpec>map(StorageReader::of)
        .findFirst()
        .orElseGet(StorageSpec::ephemeral);
  }

  private static StorageSpec.Persistent of(PersistentVolumeClaim claim) {
    return new StorageSpec.Persistent(
        new DataSize(
            Objects.requireNonNull(claim.getSpec().getResources().getRequests().get("storage"))
                .getNumericalAmount()
                .longValue()),
        Optional.ofNullable(claim.getSpec().getStorageClassName()));
  }
}
