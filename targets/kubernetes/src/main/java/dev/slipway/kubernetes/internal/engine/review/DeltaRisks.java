package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.change.risk.RiskContext;
import dev.slipway.kubernetes.internal.change.risk.RiskRules;
import java.util.List;

/** Lists the risks that {@link RiskRules} finds. */
public final class DeltaRisks {

  private DeltaRisks() {}

  /** Returns the risks, each with the deltas that have it. */
  public static List<ChangeRisk> of(List<Delta> deltas, RiskContext context) {
    return RiskRules.of(deltas, context).entrySet().stream()
        .map(risk -> ChangeRisk.ofDeltas(risk.getKey(), risk.getValue()))
        .toList();
  }
}
