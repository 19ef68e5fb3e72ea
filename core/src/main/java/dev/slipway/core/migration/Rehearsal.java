package dev.slipway.core.migration;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.slipway.core.internal.databind.JdkValue;
import dev.slipway.core.internal.databind.JdkValues;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.loading.ProviderSearch;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.Problem;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * The result of a migration to KRaft on a copy of the metadata.
 *
 * @param failures the reasons why the migration would be refused or fail; empty if it works
 * @param before the metadata in ZooKeeper
 * @param after the metadata of the controllers; empty if the migration didn't get that far
 * @param durations the time of each completed phase on this machine, with one start of all nodes
 */
public record Rehearsal(
    List<String> failures,
    MetadataInventory before,
    @JdkValue Optional<MetadataInventory> after,
    @JsonSerialize(contentUsing = JdkValues.Serializer.class)
        @JsonDeserialize(contentUsing = JdkValues.Deserializer.class)
        Map<Phase, Duration> durations) {

  /** Copies the collections. */
  public Rehearsal {
    failures = List.copyOf(failures);
    durations = Collections.unmodifiableMap(new TreeMap<>(durations));
  }

  /** Returns the result for a migration that would be refused. */
  public static Rehearsal refused(List<Problem> problems, ZooKeeperMetadata metadata) {
    return new Rehearsal(
        problems.stream().map(Problem::toString).toList(),
        metadata.inventory(),
        Optional.empty(),
        Map.of());
  }

  /** Checks whether the migration has worked and kept all metadata. */
  public boolean passed() {
    return failures.isEmpty();
  }

  /** Returns the failures, the numbers of entries and the durations as text. */
  @Override
  public String toString() {
    StringBuilder text =
        new StringBuilder(passed() ? "The migration works" : "The migration would fail");
    failures.forEach(failure -> text.append("\n  - ").append(failure));
    text.append("\nZooKeeper: ").append(before);
    after.ifPresent(kraft -> text.append("\nKRaft: ").append(kraft));
    durations.forEach((phase, took) ->
        text.append("\n").append(phase).append(": ").append(Quantities.elapsed(took)));
    return text.toString();
  }

  /**
   * Runs rehearsals; found by {@link java.util.ServiceLoader}.
   *
   * @hidden
   */
  @API(status = API.Status.INTERNAL)
  public interface Runner {
    /**
     * Migrates a copy of the metadata on servers of this machine. Each phase has the whole duration
     * of the limit.
     */
    Rehearsal run(KraftMigration migration, ZooKeeperMetadata metadata, TimeLimit limit);

    /**
     * Returns the runner from the class path.
     *
     * @throws dev.slipway.core.problem.MissingProviderException if there is none
     */
    static Runner load() {
      return ProviderSearch.of(Runner.class)
          .first("the rehearsal of a migration", "dev.slipway:slipway-embedded");
    }
  }
}
