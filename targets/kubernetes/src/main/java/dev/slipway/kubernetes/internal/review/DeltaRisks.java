package dev.slipway.kubernetes.internal.review;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.apply.DeltaTexts;
import dev.slipway.kubernetes.internal.risk.RiskRules;
import java.util.List;

/** Describes the risks that {@link RiskRules} finds. */
public final class DeltaRisks {
  private static final int MAX_NAMES = 10;

  private DeltaRisks() {}

  /** Returns the risks, each with the first deltas that have it. */
  public static List<Risk> of(List<Delta> deltas) {
    return RiskRules.of(deltas).entrySet().stream()
        .map(
            one ->
                new Risk(
                    one.getKey().kind(),
                    one.getKey().consequence()
                        + ": "
                        + ShortList.of(
                            one.getValue().stream().map(DeltaRisks::text).toList(), MAX_NAMES)))
        .toList();
  }

  private static String text(Delta delta) {
    if (delta.subject() instanceof Subject.Acl entry) {
      return entry.acl().user() + " (" + delta.after().or(delta::before).orElseThrow() + ")";
    }
    if (delta.subject() instanceof Subject.Options) {
      return delta.path();
    }
    boolean isOfPartitions = delta.path().equals(Subject.Topic.PARTITIONS);
    return (delta.subject().name()
            + " "
            + (isOfPartitions ? DeltaTexts.values(delta) : DeltaTexts.of(delta)))
        .strip();
  }
}
