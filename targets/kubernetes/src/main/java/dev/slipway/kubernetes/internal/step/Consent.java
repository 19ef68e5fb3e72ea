package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.Optional;

/**
 * The facts that show what the caller of a deployment has agreed to.
 *
 * @param difference that of the present stage; with an approval, that of the first stage
 * @param approved the approved changes; empty if the caller has only passed a specification
 * @param finalizes whether the target has no hold before a finalization
 * @param notes returns what the deployment and earlier ones have recorded
 */
public record Consent(
    Difference difference, Optional<ChangeSet> approved, boolean finalizes, StateValues notes) {

  public static Consent of(
      TargetContext target, Difference difference, Optional<ChangeSet> approved) {
    return new Consent(
        difference,
        approved,
        !target.options().transition().holdsBeforeFinalizing(),
        target.state());
  }

  ClusterSpec spec() {
    return difference.rendered().plan().spec();
  }
}
