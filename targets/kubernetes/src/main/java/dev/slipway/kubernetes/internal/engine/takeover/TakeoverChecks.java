package dev.slipway.kubernetes.internal.engine.takeover;

import dev.slipway.core.internal.finding.Findings;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import java.util.List;
import java.util.Optional;

/** Refuses the calls that the phase of a takeover or its release doesn't allow. */
public final class TakeoverChecks {
  private TakeoverChecks() {}

  /** The advice for all obstacles that an upgrade of the release removes. */
  public static final String SAFE_UPGRADE =
      "The chart's defaults can remove brokers or their data. Pass --reuse-values and the installed --version to each helm upgrade.";

  /** Refuses a release that the specification can't continue. */
  public static void requireNoObstacles(String release, List<?> obstacles) {
    Findings.requireNone(
        FailureCode.UNSUPPORTED_CHANGE,
        release + " can't be taken over like this",
        obstacles,
        SAFE_UPGRADE);
  }

  /** Refuses to close the way back before all pods are replaced. */
  public static void requireReplaced(String release, Optional<TakeoverState.Phase> present) {
    TakeoverState.Phase phase =
        present.orElseThrow(
            () -> notReplaced(FailureCode.NOT_FOUND, release, "No takeover is in progress"));
    if (phase != TakeoverState.Phase.REPLACED && phase != TakeoverState.Phase.FINISHING) {
      throw notReplaced(
          FailureCode.UNSUPPORTED_CHANGE, release, "The takeover is in the phase " + phase);
    }
  }

  private static ApplyException notReplaced(FailureCode code, String release, String found) {
    return new ApplyException(
        code,
        "%s: %s, but finish() needs a takeover that has replaced all pods; nothing was changed\n  fix: call takeOver(...) first, unless finish() has completed before"
            .formatted(release, found));
  }

  /** Refuses each earlier phase once the way back is closed. */
  static void requireNotFinishing(
      String cluster, TakeoverState.Phase next, Optional<TakeoverState.Phase> present) {
    if (next != TakeoverState.Phase.FINISHING
        && present.equals(Optional.of(TakeoverState.Phase.FINISHING))) {
      throw new ApplyException(
          FailureCode.UNSUPPORTED_CHANGE,
          "Cluster '"
              + cluster
              + "': finish() has begun, so the takeover can no longer be repeated or rolled back; nothing was changed"
              + "\n  fix: call finish() again");
    }
  }
}
