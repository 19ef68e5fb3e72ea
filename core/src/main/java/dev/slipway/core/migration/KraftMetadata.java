package dev.slipway.core.migration;

import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.probe.FlexibleInput;
import dev.slipway.core.probe.MetadataLogClient;
import java.io.IOException;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;

/** The state that results from the metadata records of Kafka 3.9. */
final class KraftMetadata implements MetadataLogClient.RecordReader {
  private static final int TOPIC = 2;
  private static final int PARTITION = 3;
  private static final int CONFIG = 4;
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
  private static final List<String> PATTERNS = List.of("", "", "", "literal", "prefixed");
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

  private final Map<UUID, String> topics = new HashMap<>();
  private final Map<UUID, String> acls = new HashMap<>();
  private final Set<String> partitions = new HashSet<>();
  private final Set<String> settings = new HashSet<>();
  private final Set<String> users = new HashSet<>();
  private final Set<String> quotas = new HashSet<>();
  private State state = State.NONE;

  State state() {
    return state;
  }

  MetadataInventory inventory() {
    return new MetadataInventory(
        Map.of(
            Kind.TOPICS,
            Set.copyOf(topics.values()),
            Kind.PARTITIONS,
            partitions,
            Kind.SETTINGS,
            settings,
            Kind.ACLS,
            Set.copyOf(acls.values()),
            Kind.USERS,
            users,
            Kind.QUOTAS,
            quotas));
  }

  @Override
  public void read(int type, FlexibleInput fields) throws IOException {
    switch (type) {
      case TOPIC -> {
        String name = fields.readText();
        topics.put(fields.readUuid(), name);
      }
      case PARTITION -> {
        int number = fields.readInt();
        partitions.add(topics.get(fields.readUuid()) + " " + number);
      }
      case REMOVE_TOPIC -> {
        String name = topics.remove(fields.readUuid()) + " ";
        partitions.removeIf(partition -> partition.startsWith(name));
        settings.removeIf(setting -> setting.startsWith("topics/" + name));
      }
      case CONFIG -> setting(fields);
      case SCRAM, REMOVE_SCRAM ->
          set(
              users,
              "users/" + fields.readText() + " " + MECHANISMS.get(fields.readByte()),
              type == SCRAM);
      case QUOTA -> quota(fields);
      case ACL ->
          acls.put(
              fields.readUuid(),
              String.join(
                  " ",
                  RESOURCES.get(fields.readByte()),
                  fields.readText(),
                  PATTERNS.get(fields.readByte()),
                  fields.readText(),
                  fields.readText(),
                  OPERATIONS.get(fields.readByte()),
                  PERMISSIONS.get(fields.readByte())));
      case REMOVE_ACL -> acls.remove(fields.readUuid());
      case MIGRATION_STATE -> state = State.values()[fields.readByte()];
      case ABORT_TRANSACTION -> {
        // The only transaction with such entries is the copy, before which there are none.
        Stream.of(topics.values(), acls.values(), partitions, settings, users, quotas)
            .forEach(Collection::clear);
        state = State.PRE_MIGRATION;
      }
      default -> {}
    }
  }

  private void setting(FlexibleInput fields) throws IOException {
    int resource = fields.readByte();
    String name = fields.readText();
    if (resource == TOPIC_RESOURCE || resource == BROKER_RESOURCE) {
      set(
          settings,
          (resource == TOPIC_RESOURCE ? "topics/" : "brokers/")
              + (name.isEmpty() ? "<default>" : name)
              + " "
              + fields.readText(),
          fields.readNullableText().isPresent());
    }
  }

  private void quota(FlexibleInput fields) throws IOException {
    // The user comes before the client.
    Set<String> entity = new TreeSet<>(Comparator.reverseOrder());
    for (int left = fields.readLength(); left > 0; left--) {
      entity.add(
          fields.readText().replace("-id", "")
              + "s/"
              + fields.readNullableText().orElse("<default>"));
      fields.readTags();
    }
    String quota = String.join("/", entity) + " " + fields.readText();
    fields.readDouble(); // value
    set(quotas, quota, !fields.readBoolean());
  }

  private static void set(Set<String> entries, String entry, boolean exists) {
    if (exists) {
      entries.add(entry);
    } else {
      entries.remove(entry);
    }
  }
}
