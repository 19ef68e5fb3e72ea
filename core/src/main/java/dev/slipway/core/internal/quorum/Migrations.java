package dev.slipway.core.internal.quorum;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import java.util.Optional;

/** Reads the state of a migration to KRaft from a specification. */
public final class Migrations {
  private Migrations() {}

  /** Returns the phase of a cluster; empty if it doesn't migrate. */
  public static Optional<Phase> phaseOf(ClusterSpec spec) {
    return spec.migration().map(MigrationSpec::phase);
  }

  /** Returns the dedicated controllers that a cluster runs, in a migration or as its quorum. */
  public static Optional<KraftSpec> controllersOf(ClusterSpec spec) {
    return spec.quorum() instanceof KraftSpec kraft
        ? Optional.of(kraft)
        : spec.migration()
            .filter(migration -> migration.phase() != Phase.CONTROLLER_REMOVAL)
            .map(MigrationSpec::controllers);
  }
}
