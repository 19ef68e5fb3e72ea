package dev.slipway.core.internal.migration;

import dev.slipway.core.internal.protocol.FlexibleInput;
import dev.slipway.core.internal.protocol.MetadataLogClient;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The state that results from the metadata records of Kafka 3.9. */
final class KraftMetadata implements MetadataLogClient.RecordReader {
  private static final int TOPIC = 2;
  private static final int PARTITION = 3;
  private static final int CONFIG = 4;
  private static final int PARTITION_CHANGE = 5;
  private static final int REMOVE_TOPIC = 9;
  private static final int SCRAM = 11;
  private static final int QUOTA = 14;
  private static final int ACL = 18;
  private static final int REMOVE_ACL = 19;
  private static final int MIGRATION_STATE = 21;
  private static final int REMOVE_SCRAM = 22;
  private static final int ABORT_TRANSACTION = 25;
  private static final int TOPIC_RESOURCE = 2;
  private static final int BROKER_RESOURCE = 4;

  // The names that ZooKeeper has for the codes of Kafka's protocol.
  private static final List<String> RESOURCES =
      List.of("", "", "Topic", "Group", "Cluster", "TransactionalId", "DelegationToken", "User");
  private static final List<String> PATTERNS =
      List.of("", "", "", "/kafka-acl/", "/kafka-acl-extended/prefixed/");
  private static final List<String> OPERATIONS =
      List.of(
          "",
          "",
          "All",
          "Read",
          "Write",
          "Create",
          "Delete",
          "Alter",
          "Describe",
          "ClusterAction",
          "DescribeConfigs",
          "AlterConfigs",
          "IdempotentWrite",
          "CreateTokens",
          "DescribeTokens");
  private static final List<String> PERMISSIONS = List.of("", "", "Deny", "Allow");
  private static final List<String> MECHANISMS = List.of("", "SCRAM-SHA-256", "SCRAM-SHA-512");

  /** Kafka's {@code ZkMigrationState}, in the order of its codes. */
  enum State {
    NONE,
    MIGRATION,
    PRE_MIGRATION,
    POST_MIGRATION
  }

  private final Map<UUID, Topic> topics = new HashMap<>();
  private final Map<UUID, MetadataEntry> acls = new HashMap<>();

  /** The settings, quotas and passwords, by the path of their entity below {@code /config}. */
  private final Map<String, Map<String, String>> configs = new HashMap<>();

  private final Set<MetadataEntry> deleted = new HashSet<>();
  private final Set<MetadataEntry> changed = new HashSet<>();
  private State state = State.NONE;

  private record Topic(String name, Map<Integer, KraftPartition> partitions) {}

  State state() {
    return state;
  }

  /** Returns all entries with their values. */
  Map<MetadataEntry, String> values() {
    Map<MetadataEntry, String> values = new HashMap<>();
    topics.forEach((id, topic) -> {
      byte[] bytes =
          ByteBuffer.allocate(2 * Long.BYTES)
              .putLong(id.getMostSignificantBits())
              .putLong(id.getLeastSignificantBits())
              .array();
      values.put(
          MetadataEntry.topic(topic.name),
          Base64.getUrlEncoder().withoutPadding().encodeToString(bytes));
      topic.partitions.forEach((number, partition) -> {
        values.put(
            MetadataEntry.partition(MetadataEntry.Type.REPLICAS, topic.name, number),
            partition.replicas());
        values.put(
            MetadataEntry.partition(MetadataEntry.Type.PARTITION_STATE, topic.name, number),
            partition.state());
      });
    });
    configs.forEach((entity, settings) ->
        settings.forEach((key, value) -> values.put(MetadataEntry.config(entity, key), value)));
    acls.values().forEach(acl -> values.put(acl, MetadataEntry.PRESENT));
    values.replaceAll((entry, value) -> entry.isEncrypted() ? MetadataEntry.PRESENT : value);
    return values;
  }

  /** Returns the partitions with a replica that is out of sync, and isn't just being added. */
  List<String> underReplicated() {
    return topics.values().stream()
        .flatMap(topic ->
            topic.partitions.entrySet().stream()
                .filter(partition -> partition.getValue().isUnderReplicated())
                .map(partition -> topic.name + "-" + partition.getKey()))
        .sorted()
        .toList();
  }

  /** Checks whether the records since the last snapshot delete an entry, or its topic. */
  boolean hasDeleted(MetadataEntry entry) {
    return isAmong(entry, deleted);
  }

  /** Checks whether an entry, or its topic, has changed since {@link #forgetChanges}. */
  boolean hasChanged(MetadataEntry entry) {
    return isAmong(entry, changed);
  }

  private static boolean isAmong(MetadataEntry entry, Set<MetadataEntry> entries) {
    return entries.contains(entry)
        || entry.topic().map(MetadataEntry::topic).filter(entries::contains).isPresent();
  }

  void forgetChanges() {
    changed.clear();
  }

  @Override
  public void read(int type, FlexibleInput fields) throws IOException {
    switch (type) {
      case TOPIC -> {
        String name = fields.readText();
        topics.put(fields.readUuid(), new Topic(name, new HashMap<>()));
        record(MetadataEntry.topic(name), true);
      }
      case PARTITION, PARTITION_CHANGE -> readPartition(type, fields);
      case REMOVE_TOPIC -> {
        String name = known(topics.remove(fields.readUuid())).name;
        configs.remove("topics/" + name);
        record(MetadataEntry.topic(name), false);
      }
      case CONFIG -> readSetting(fields);
      case SCRAM, REMOVE_SCRAM ->
          set(
              "users/" + encoded(fields.readText()),
              MECHANISMS.get(fields.readByte()),
              type == SCRAM ? Optional.of(password(fields)) : Optional.empty());
      case QUOTA -> readQuota(fields);
      case ACL -> readAcl(fields);
      case REMOVE_ACL -> record(known(acls.remove(fields.readUuid())), false);
      case MIGRATION_STATE -> state = State.values()[fields.readByte()];
      case ABORT_TRANSACTION -> {
        // The only transaction with such entries is the copy, before which there are none.
        Stream.of(topics, acls, configs).forEach(Map::clear);
        state = State.PRE_MIGRATION;
      }
      default -> {}
    }
  }

  private static <T> T known(@Nullable T value) throws IOException {
    if (value == null) {
      throw new IOException(
          "a record in the KRaft metadata log refers to an id that no earlier record defines");
    }
    return value;
  }

  private void readPartition(int type, FlexibleInput fields) throws IOException {
    int number = fields.readInt();
    Topic topic = known(topics.get(fields.readUuid()));
    if (type == PARTITION) {
      topic.partitions.put(number, new KraftPartition(fields));
    } else {
      known(topic.partitions.get(number)).change(fields);
    }
    record(MetadataEntry.partition(MetadataEntry.Type.REPLICAS, topic.name, number), true);
    record(MetadataEntry.partition(MetadataEntry.Type.PARTITION_STATE, topic.name, number), true);
  }

  private void readSetting(FlexibleInput fields) throws IOException {
    int resource = fields.readByte();
    String name = fields.readText();
    if (resource == TOPIC_RESOURCE || resource == BROKER_RESOURCE) {
      set(
          (resource == TOPIC_RESOURCE ? "topics/" : "brokers/")
              + (name.isEmpty() ? "<default>" : name),
          fields.readText(),
          fields.readNullableText());
    }
  }

  private static String password(FlexibleInput fields) throws IOException {
    StringBuilder text = new StringBuilder();
    for (String part : List.of("salt", "stored_key", "server_key")) {
      text.append(part)
          .append('=')
          .append(Base64.getEncoder().encodeToString(fields.readNBytes(fields.readLength())))
          .append(',');
    }
    return text + "iterations=" + fields.readInt();
  }

  private void readQuota(FlexibleInput fields) throws IOException {
    // The user comes before the client.
    Set<String> entity = new TreeSet<>(Comparator.reverseOrder());
    for (int left = fields.readLength(); left > 0; left--) {
      entity.add(
          fields.readText().replace("-id", "")
              + "s/"
              + fields.readNullableText().map(KraftMetadata::encoded).orElse("<default>"));
      fields.readTags();
    }
    String key = fields.readText();
    String value = MetadataEntry.quota(fields.readDouble());
    set(
        String.join("/", entity),
        key,
        fields.readBoolean() ? Optional.empty() : Optional.of(value));
  }

  /** Returns the name of a user, a client or an address as Kafka writes it in paths. */
  private static String encoded(String name) {
    return URLEncoder.encode(name, StandardCharsets.UTF_8).replace("*", "%2A").replace("+", "%20");
  }

  private void readAcl(FlexibleInput fields) throws IOException {
    UUID id = fields.readUuid();
    String resource = RESOURCES.get(fields.readByte()) + "/" + fields.readText();
    MetadataEntry acl =
        new MetadataEntry(
            MetadataEntry.Type.ACL,
            PATTERNS.get(fields.readByte()) + resource,
            List.of(
                fields.readText(),
                fields.readText(),
                OPERATIONS.get(fields.readByte()),
                PERMISSIONS.get(fields.readByte())));
    acls.put(id, acl);
    record(acl, true);
  }

  private void set(String entity, String key, Optional<String> value) {
    configs
        .computeIfAbsent(entity, none -> new HashMap<>())
        .compute(key, (same, former) -> value.orElse(null));
    record(MetadataEntry.config(entity, key), value.isPresent());
  }

  private void record(MetadataEntry entry, boolean exists) {
    changed.add(entry);
    if (!exists) {
      deleted.add(entry);
    }
  }
}
