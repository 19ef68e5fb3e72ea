package dev.slipway.core.internal.finding;

import dev.slipway.core.problem.Omission;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;

/** Sorts omissions for a report. */
public final class OmissionOrder {
  private OmissionOrder() {}

  /** Returns omissions by their impact, the worst first. Those of one impact keep their order. */
  public static List<Omission> ranked(Collection<Omission> omissions) {
    return omissions.stream().sorted(Comparator.comparing(Omission::impact)).toList();
  }
}
