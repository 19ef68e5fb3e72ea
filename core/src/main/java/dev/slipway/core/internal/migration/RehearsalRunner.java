package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.loading.ProviderSearch;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.Problem;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs rehearsals; found by {@link java.util.ServiceLoader}. */
public interface RehearsalRunner {
  /**
   * Migrates a copy of the metadata on servers of this machine. Each phase has the whole duration
   * of the limit.
   */
  Rehearsal run(KraftMigration migration, ZooKeeperMetadata metadata, TimeLimit limit);

  /** Returns the result for a migration that would be refused. */
  static Rehearsal refused(List<Problem> problems, ZooKeeperMetadata metadata) {
    return new Rehearsal(
        problems.stream().map(Problem::toString).toList(),
        metadata.inventory(),
        Optional.empty(),
        Map.of());
  }

  /**
   * Returns the runner from the class path.
   *
   * @throws dev.slipway.core.problem.MissingProviderException if there is none
   */
  static RehearsalRunner load() {
    return ProviderSearch.of(RehearsalRunner.class)
        .first("the rehearsal of a migration", "dev.slipway:slipway-embedded");
  }
}
