package dev.slipway.kubernetes.internal.call.write;

import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;

/**
 * Reads the {@linkplain TerminatingClaim claims that are being deleted} before pods end. That takes
 * one request, and a second one for the pods if the namespace has such a claim. It lists the
 * claims, since a deployment needs no permission to get one.
 */
record ClaimProtection(KubernetesClient client, WriteAdmission admission) {

  /** Returns the claims that would end with these pods, although the call hasn't accepted that. */
  List<TerminatingClaim> lostWith(EndedPods ended) {
    List<PersistentVolumeClaim> claims =
        claims(ended).stream()
            .filter(TerminatingClaim::losesVolume)
            .filter(claim -> !admission.accepts(new Effect.Deletion(claim)))
            .toList();
    return claims.isEmpty() ? List.of() : TerminatingClaim.of(claims, pods(ended));
  }

  private List<PersistentVolumeClaim> claims(EndedPods ended) {
    try {
      return client.persistentVolumeClaims().inNamespace(ended.namespace()).list().getItems();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      if (pods(ended).stream().allMatch(pod -> TerminatingClaim.claimsOf(pod).isEmpty())) {
        return List.of();
      }
      throw new ApplyException(
          FailureCode.PERMISSION_DENIED,
          "Cluster '"
              + admission.cluster()
              + "': the call has stopped before it ends a pod, since the account may not list the claims in namespace "
              + ended.namespace()
              + ". A pod whose claim is being deleted would lose its volume."
              + "\n  fix: add the permission to list persistentvolumeclaims to the account's Role",
          e);
    }
  }

  private List<Pod> pods(EndedPods ended) {
    return client.pods().inNamespace(ended.namespace()).list().getItems().stream()
        .filter(ended::contains)
        .toList();
  }
}
