package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Refuses an expansion of volumes whose dry run has failed. */
final class ExpansionCheck {
  /** The status codes with which the API server refuses a size: bad request, forbidden, invalid. */
  private static final Set<Integer> REFUSALS = Set.of(400, 403, 422);

  private ExpansionCheck() {}

  static void requireAccepted(
      String cluster, Map<PersistentVolumeClaim, KubernetesClientException> failures) {
    List<String> refused = new ArrayList<>();
    failures.forEach((claim, failure) -> {
      if (ApiServerError.isOfDryRun(failure)) {
        return;
      }
      if (!REFUSALS.contains(failure.getCode()) || ApiServerError.isForbidden(failure)) {
        throw ApiServerError.of("patch", claim, failure);
      }
      refused.add(Ownership.named(claim) + ": " + ApiServerError.reason(failure));
    });
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '" + cluster + "': volumes can't be expanded",
        refused,
        "keep the present size, or set allowVolumeExpansion in the StorageClass. If the class can't expand, let the account list StorageClasses, or name another class: the nodes can then move to larger volumes");
  }
}
