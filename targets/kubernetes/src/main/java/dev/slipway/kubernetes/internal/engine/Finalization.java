package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import java.util.Optional;

/**
 * Decides whether an update finalizes an upgrade or a migration. An accepted risk alone never does.
 */
final class Finalization {

  private Finalization() {}

  /**
   * Checks whether the function of an update asks for it, or the update continues one that has.
   *
   * @param stored the stored specification, which may be a stage of the current one
   * @param begun the unfinished update of nodes; empty if there is none
   */
  static boolean isRequested(
      ClusterSpec stored, ClusterSpec current, ClusterSpec next, Optional<Unfinished> begun) {
    if (next.equals(current)) {
      // With ZooKeeper, the current specification is the last stage that the update has asked for.
      return begun.filter(update -> update.finalizes() || !usesKraft(stored)).isPresent();
    }

    return (usesKraft(next) && !usesKraft(current))
        || !next.migration().equals(current.migration())
        || ProtocolSetting.effective(current.kafka())
            .flatMap(before ->
                ProtocolSetting.effective(next.kafka())
                    .filter(after -> after.compareTo(before) > 0))
            .isPresent();
  }

  private static boolean usesKraft(ClusterSpec spec) {
    return spec.quorum() instanceof KraftSpec || spec.quorum() instanceof CombinedKraft;
  }
}
