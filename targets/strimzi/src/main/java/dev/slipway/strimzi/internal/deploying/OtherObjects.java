package dev.slipway.strimzi.internal.deploying;

import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * The facts about objects that aren't resources of the operator, for the checks of a deployment.
 *
 * @param hasOtherTarget whether a new cluster has the name of one of {@code KubernetesTarget}
 * @param userSecrets the Secrets that have the names of new users
 * @param fixedClaims the claims that are to grow, and whose class can't expand them
 */
record OtherObjects(
    boolean hasOtherTarget, List<Resource> userSecrets, List<PersistentVolumeClaim> fixedClaims) {
  static OtherObjects read(
      ResourceDifference difference, ResourceClient client, RequestExecutor requests) {
    String cluster = difference.plan().name();
    List<Supplier<Optional<Resource>>> reads = new ArrayList<>();
    for (Resource user : difference.rendered(Kind.USER)) {
      if (difference.existing(user).isEmpty()) {
        reads.add(() -> client.get(Kind.SECRET, user.name()));
      }
    }
    return new OtherObjects(
        difference.observed().kafka().isEmpty()
            && (client.get(Kind.CONFIG_MAP, OwnerObject.name(cluster)).isPresent()
                || !client.claims(Ownership.selector(cluster)).isEmpty()),
        requests.atOnce(reads).stream().flatMap(Optional::stream).toList(),
        ChangeChecks.growing(difference).values().stream()
            .filter(claim -> !isExpandable(claim, client.client()))
            .toList());
  }

  private static boolean isExpandable(PersistentVolumeClaim claim, KubernetesClient client) {
    String name = claim.getSpec().getStorageClassName();
    if (name == null || name.isEmpty()) {
      return false;
    }
    try {
      StorageClass found = client.storage().v1().storageClasses().withName(name).get();
      return found != null && Boolean.TRUE.equals(found.getAllowVolumeExpansion());
    } catch (KubernetesClientException unknown) {
      return true;
    }
  }
}
