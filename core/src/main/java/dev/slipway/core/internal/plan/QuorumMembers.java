package dev.slipway.core.internal.plan;

import dev.slipway.core.plan.QuorumPlan;

/** Compares the members of a KRaft quorum with its planned controllers. */
public final class QuorumMembers {
  private QuorumMembers() {}

  /** Returns whether some controllers still have to join or leave the quorum. */
  public static boolean areChanging(QuorumPlan.Kraft kraft) {
    return kraft.canChange() && !kraft.members().equals(kraft.voters());
  }
}
