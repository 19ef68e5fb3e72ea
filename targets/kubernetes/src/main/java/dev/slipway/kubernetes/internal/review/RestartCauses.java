package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.detail.Cause;
import dev.slipway.kubernetes.internal.detail.ValueChange;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.session.TargetContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds what differs between each pod that restarts and its planned template and files. */
record RestartCauses(TargetContext target, Difference difference, Optional<ClusterPlan> deployed) {
  /**
   * Returns the causes by pod.
   *
   * @param reported the settings that brokers report with other values than planned, by broker
   */
  Map<String, List<Cause>> of(Map<String, List<Delta>> reported) {
    Map<String, List<Cause>> causes = new TreeMap<>();
    reported.forEach(
        (pod, settings) -> causes.put(pod, settings.stream().<Cause>map(ValueChange::of).toList()));
    return causes;
  }
}
