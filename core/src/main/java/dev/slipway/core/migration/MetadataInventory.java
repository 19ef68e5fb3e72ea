package dev.slipway.core.migration;

import dev.slipway.core.internal.text.PrintableText;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The names of everything in the metadata of a cluster. It contains no secrets.
 *
 * @param entries the entries of each kind
 */
public record MetadataInventory(Map<Kind, Set<String>> entries) {

  /** A kind of metadata. */
  public enum Kind {
    /** Topics, including internal ones. */
    TOPICS("topics"),
    /** Partitions. */
    PARTITIONS("partitions"),
    /** Dynamic settings of topics and brokers. */
    SETTINGS("settings"),
    /** Permissions. */
    ACLS("ACLs"),
    /** SCRAM credentials. */
    USERS("users"),
    /** Quotas of users, clients and addresses. */
    QUOTAS("quotas");

    private final String plural;

    Kind(String plural) {
      this.plural = plural;
    }
  }

  /** Copies the entries. Missing kinds have none. */
  public MetadataInventory {
    Map<Kind, Set<String>> all = new EnumMap<>(Kind.class);
    for (Kind kind : Kind.values()) {
      all.put(kind, Set.copyOf(entries.getOrDefault(kind, Set.of())));
    }
    entries = Collections.unmodifiableMap(all);
  }

  /** Returns the entries of a kind. */
  public Set<String> of(Kind kind) {
    return entries.getOrDefault(kind, Set.of());
  }

  /**
   * Returns a line for each entry that only this inventory of ZooKeeper has, or only that of the
   * controllers.
   */
  public List<String> differences(MetadataInventory kraft) {
    return Stream.concat(without(kraft, "ZooKeeper"), kraft.without(this, "KRaft")).toList();
  }

  private Stream<String> without(MetadataInventory other, String place) {
    return Stream.of(Kind.values())
        .flatMap(kind ->
            of(kind).stream()
                .filter(entry -> !other.of(kind).contains(entry))
                .sorted()
                .map(entry ->
                    kind.plural + ": " + PrintableText.escaped(entry) + " is only in " + place));
  }

  /** Returns the number of entries of each kind. */
  @Override
  public String toString() {
    return Stream.of(Kind.values())
        .map(kind -> kind.plural + " " + of(kind).size())
        .collect(Collectors.joining(", "));
  }
}
