package dev.slipway.kubernetes.internal.step.difference;

import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The migration of a running cluster into a mesh, out of one, or to another one. Until the last pod
 * has restarted, pods inside and outside the mesh have to connect to each other.
 *
 * @param temporaryPolicies the policies that apply during the migration
 * @param suspendedPolicies the existing policies that would prevent such connections
 */
public record MeshMigration(
    List<HasMetadata> temporaryPolicies, List<HasMetadata> suspendedPolicies) {
  /** Checks whether a pod is in another mesh than planned, also after an interrupted migration. */
  static boolean isOn(RenderedPlan rendered, ExistingObjects observed) {
    Optional<String> wanted = rendered.plan().mesh().map(mesh -> mesh.mesh().membership());
    List<String> nodes = PodNames.nodes(rendered.plan());
    return observed
        .all(Pod.class)
        .filter(pod -> nodes.contains(pod.getMetadata().getName()))
        .anyMatch(pod -> !mesh(pod).equals(wanted));
  }

  private static Optional<String> mesh(Pod pod) {
    return Optional.ofNullable(pod.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(Labels.MESH));
  }

  /**
   * Creates the migration. If several policies have the same name, the last one is used.
   *
   * @param temporaryPolicies the policies that allow both sides, beginning with those of the former
   *     mesh
   * @param there the existing policies
   */
  public static MeshMigration of(Stream<HasMetadata> temporaryPolicies, List<HasMetadata> there) {
    Map<String, HasMetadata> named = new LinkedHashMap<>();
    temporaryPolicies.forEach(policy -> named.put(Ownership.named(policy), policy));
    return new MeshMigration(
        List.copyOf(named.values()),
        there.stream()
            .filter(
                policy -> !named.containsKey(Ownership.named(policy)) && !Ownership.isCopy(policy))
            .toList());
  }
}
