package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.migration.MetadataInventory.Kind;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The metadata of the controllers and of ZooKeeper at about the same time.
 *
 * @param kraft the metadata of the controllers after ZooKeeper was read
 * @param zookeeper the znodes
 * @param lags whether the controllers' changes didn't reach ZooKeeper in time
 * @param differences the entries with different values, without those that clients have changed
 *     meanwhile unless ZooKeeper lags
 */
record StoreComparison(
    KraftMetadata kraft, ZooKeeperMetadata zookeeper, boolean lags, List<Difference> differences) {
  private static final int MAX_LINES = 20;

  /**
   * An entry with its values in both stores.
   *
   * @param wasDeleted whether the log of the controllers shows its deletion
   */
  record Difference(
      MetadataEntry entry,
      Optional<String> inKraft,
      Optional<String> inZooKeeper,
      boolean wasDeleted) {
    /**
     * Checks whether the controllers may have missed the entry, so that ZooKeeper has the only
     * copy.
     */
    boolean isOnlyInZooKeeper() {
      return inKraft.isEmpty() && !wasDeleted;
    }

    boolean canBeCopied() {
      return !isOnlyInZooKeeper()
          && !entry.isUnstorable()
          && !(entry.isEncrypted() && inKraft.isPresent());
    }

    @Override
    public String toString() {
      if (inKraft.isEmpty()) {
        return entry + (wasDeleted ? " is deleted only in KRaft" : " is only in ZooKeeper");
      }
      if (inZooKeeper.isEmpty()) {
        return entry
            + " is only in KRaft"
            + (entry.isUnstorable() ? ", since ZooKeeper can't store its name" : "");
      }
      return entry.kind().equals(Optional.of(Kind.USERS))
              || entry.field().stream().anyMatch(Secrets::isSecret)
          ? entry + " has another value in ZooKeeper"
          : entry
              + " is "
              + PrintableText.of(inKraft.get())
              + " in KRaft, and "
              + PrintableText.of(inZooKeeper.get())
              + " in ZooKeeper";
    }
  }

  static StoreComparison of(KraftMetadata kraft, ZooKeeperMetadata zookeeper, boolean lags) {
    Map<MetadataEntry, String> inKraft = kraft.values();
    Map<MetadataEntry, String> inZooKeeper = zookeeper.values();
    return new StoreComparison(
        kraft,
        zookeeper,
        lags,
        Stream.concat(inKraft.keySet().stream(), inZooKeeper.keySet().stream())
            .distinct()
            .filter(entry -> !Objects.equals(inKraft.get(entry), inZooKeeper.get(entry)))
            .filter(entry -> lags || !kraft.hasChanged(entry))
            .sorted(Comparator.comparing(MetadataEntry::type).thenComparing(MetadataEntry::name))
            .map(entry ->
                new Difference(
                    entry,
                    Optional.ofNullable(inKraft.get(entry)),
                    Optional.ofNullable(inZooKeeper.get(entry)),
                    kraft.hasDeleted(entry)))
            .toList());
  }

  /** Returns the differences that match. */
  List<Difference> differences(Predicate<Difference> matches) {
    return differences.stream().filter(matches).toList();
  }

  /** Returns the lines of differences, and a further line if ZooKeeper lags. */
  String describe(List<Difference> some) {
    return lines(some)
        + (lags
            ? "\n  The controllers write to ZooKeeper late or not at all. First stop the clients that change topics, settings or ACLs, and deploy again."
            : "");
  }

  /** Returns a line for each of the first items, and the number of the others. */
  static String lines(List<?> items) {
    return ShortList.lines("\n  - ", items, MAX_LINES);
  }
}
