package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.planning.internal.user.AclNames;
import java.math.BigDecimal;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A part of the metadata that has one value, named by its place in ZooKeeper.
 *
 * @param type the type of the entry
 * @param znode the path of the topic, of the entity with a setting, or of the resource of an ACL
 * @param field the part of the znode: a partition, a setting, or the four fields of an ACL
 */
record MetadataEntry(Type type, String znode, List<String> field) {
  static final String TOPICS = "/brokers/topics/";
  static final String CONFIG = "/config/";
  static final String ACLS = "/kafka-acl(-extended/prefixed)?/([^/]+)/(.+)";

  /** The value of entries that have none, or one that the stores encode differently. */
  static final String PRESENT = "";

  private static final Pattern ACL = Pattern.compile(ACLS, Pattern.DOTALL);

  /** The types, in the order in which they can be created. */
  enum Type {
    /** The value is the id. */
    TOPIC,
    /** The value is the replicas, those that are being added, and those that are being removed. */
    REPLICAS,
    /** The value is the leader, its epoch, and the replicas in sync. */
    PARTITION_STATE,
    /** A setting, a quota or a password. */
    CONFIG,
    ACL
  }

  static MetadataEntry topic(String name) {
    return new MetadataEntry(Type.TOPIC, TOPICS + name, List.of());
  }

  static MetadataEntry partition(Type type, String topic, Object number) {
    return new MetadataEntry(type, TOPICS + topic, List.of(number.toString()));
  }

  static MetadataEntry config(String entity, String key) {
    return new MetadataEntry(Type.CONFIG, CONFIG + entity, List.of(key));
  }

  /** Returns the value of {@link Type#REPLICAS}, as JSON. */
  static String replicas(List<Integer> all, List<Integer> adding, List<Integer> removing) {
    return List.of(all, new TreeSet<>(adding), new TreeSet<>(removing)).toString();
  }

  /** Returns the value of {@link Type#PARTITION_STATE}, as JSON. */
  static String state(int leader, int epoch, List<Integer> inSync) {
    return "{\"leader\":"
        + leader
        + ",\"leader_epoch\":"
        + epoch
        + ",\"isr\":"
        + new TreeSet<>(inSync)
        + "}";
  }

  /** Returns the value of a quota. Brokers refuse an exponent for rates of bytes. */
  static String quota(double value) {
    return Double.isFinite(value)
        ? BigDecimal.valueOf(value).stripTrailingZeros().toPlainString()
        : Double.toString(value);
  }

  /** Returns the kind in an inventory; empty for the state of a partition. */
  Optional<Kind> kind() {
    return switch (type) {
      case TOPIC -> Optional.of(Kind.TOPICS);
      case REPLICAS -> Optional.of(Kind.PARTITIONS);
      case PARTITION_STATE -> Optional.empty();
      case ACL -> Optional.of(Kind.ACLS);
      case CONFIG ->
          Optional.of(
              znode.matches(CONFIG + "(topics|brokers)/.*")
                  ? Kind.SETTINGS
                  : field.get(0).startsWith("SCRAM-") ? Kind.USERS : Kind.QUOTAS);
    };
  }

  /** Returns the name in an inventory. */
  String name() {
    String place =
        switch (type) {
          case TOPIC, REPLICAS, PARTITION_STATE -> znode.substring(TOPICS.length());
          case CONFIG ->
              URLDecoder.decode(znode.substring(CONFIG.length()), StandardCharsets.UTF_8);
          case ACL ->
              acl().group(2)
                  + " "
                  + acl().group(3)
                  + (acl().group(1) == null ? " literal" : " prefixed");
        };
    return Stream.concat(Stream.of(place), field.stream()).collect(Collectors.joining(" "));
  }

  private MatchResult acl() {
    return ACL.matcher(znode).results().findFirst().orElseThrow();
  }

  /** Returns the topic that the entry belongs to, if any. */
  Optional<String> topic() {
    return Stream.of(TOPICS, CONFIG + "topics/")
        .filter(znode::startsWith)
        .map(prefix -> znode.substring(prefix.length()))
        .findFirst();
  }

  /** Checks whether this is an ACL whose resource is no valid name of a znode (KAFKA-13983). */
  boolean isUnstorable() {
    return type == Type.ACL && !AclNames.fitsZooKeeper(acl().group(3));
  }

  /** Checks whether ZooKeeper has the value encrypted with a key of the brokers. */
  boolean isEncrypted() {
    return znode.startsWith(CONFIG + "brokers/") && Secrets.isSecret(field.get(0));
  }

  /** Returns the names of these entries by their kinds. */
  static MetadataInventory inventory(Set<MetadataEntry> entries) {
    Map<Kind, Set<String>> names = new EnumMap<>(Kind.class);
    entries.forEach(entry ->
        entry
            .kind()
            .ifPresent(
                kind -> names.computeIfAbsent(kind, none -> new HashSet<>()).add(entry.name())));
    return new MetadataInventory(names);
  }

  @Override
  public String toString() {
    return kind()
            .map(kind -> kind == Kind.ACLS ? "ACLs" : kind.name().toLowerCase(Locale.ROOT))
            .orElse("states of partitions")
        + ": "
        + PrintableText.escaped(name());
  }
}
