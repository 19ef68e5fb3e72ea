package dev.slipway.core.migration;

import com.fasterxml.jackson.databind.annotation.JsonDeserialize;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.slipway.core.internal.databind.JdkValue;
import dev.slipway.core.internal.databind.JdkValues;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.MigrationSpec.Phase;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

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
}
