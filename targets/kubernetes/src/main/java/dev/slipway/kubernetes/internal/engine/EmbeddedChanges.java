package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.state.Entities;
import java.util.List;

/** Limits the updates of an embedded cluster, whose nodes can't change, to topics and users. */
final class EmbeddedChanges {
  private EmbeddedChanges() {}

  /** Returns the next plan, or throws if the nodes would have to change. */
  static ClusterPlan plan(ClusterPlan deployed, ClusterSpec next, TargetFacts facts) {
    List<String> others = Entities.otherDifferences(deployed.spec(), next);
    if (!others.isEmpty()) {
      throw unsupported(deployed, String.join(", ", others));
    }
    return EntityPlanner.plan(deployed, next, facts)
        .orElseThrow(
            () -> unsupported(deployed, "the listeners, for a user with a ServiceAccount"));
  }

  private static ApplyException unsupported(ClusterPlan deployed, String options) {
    return new ApplyException(
        FailureCode.UNSUPPORTED_CHANGE,
        "Cluster '%s': only topics and users of an embedded cluster can be updated, but the function changes %s; nothing was changed\n  fix: deploy another embedded cluster with these options, or test this change on Kubernetes"
            .formatted(deployed.name(), options));
  }
}
