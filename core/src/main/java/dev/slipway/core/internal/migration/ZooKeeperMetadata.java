package dev.slipway.core.internal.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.problem.Problem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** The znodes with the metadata of a Kafka cluster at one moment. */
public final class ZooKeeperMetadata {
  static final String CONTROLLER = "/controller";
  static final String EPOCH = "/controller_epoch";
  static final String MIGRATION = "/migration";
  static final List<String> ROOTS =
      List.of(
          CONTROLLER,
          EPOCH,
          MIGRATION,
          "/admin",
          "/brokers",
          "/cluster",
          "/config",
          "/feature",
          "/kafka-acl",
          "/kafka-acl-extended",
          "/latest_producer_id_block");
  static final String TOPIC = "/brokers/topics/([^/]+)";

  private static final String CONFIG = "/config/((topics|brokers|users|clients|ips)/(.+))";
  static final List<String> ACL_FIELDS =
      List.of("principal", "host", "operation", "permissionType");
  private static final String SCRAM = "SCRAM-";
  private static final ObjectReader JSON = new ObjectMapper().reader();

  private final SortedMap<String, String> znodes;

  ZooKeeperMetadata(SortedMap<String, String> znodes) {
    this.znodes = znodes;
  }

  /** Returns the cluster id, which the controllers need, too. */
  public String clusterId() {
    return json("/cluster/id").path("id").asText();
  }

  boolean has(String path) {
    return znodes.containsKey(path);
  }

  /** Returns the data of a znode; a missing node if it has none, or no JSON. */
  JsonNode json(String path) {
    try {
      return JSON.readTree(znodes.getOrDefault(path, ""));
    } catch (JsonProcessingException noJson) {
      return JSON.missingNode();
    }
  }

  /** Passes each znode whose path matches a regular expression, with its data. */
  void forEach(String paths, BiConsumer<MatchResult, JsonNode> action) {
    znodes.keySet().stream()
        .map(Pattern.compile(paths)::matcher)
        .filter(Matcher::matches)
        .forEach(path -> action.accept(path, json(path.group())));
  }

  boolean hasKraftController() {
    return json(CONTROLLER).path("kraftControllerEpoch").asInt(-1) >= 0;
  }

  /**
   * Returns the offset of the last metadata record that controllers have written here; negative
   * before the copy.
   */
  long kraftOffset() {
    return json(MIGRATION).path("kraft_metadata_offset").asLong(-1);
  }

  /**
   * Returns the reasons why a migration would hang or lose data, for brokers whose ids begin with
   * 0.
   */
  public List<Problem> problems(int brokers) {
    return new ZnodeChecks(this, IntStream.range(0, brokers).boxed().toList()).run();
  }

  /** Returns the reasons why a migration of this cluster would hang or lose data. */
  public List<Problem> problems(ClusterSpec deployed) {
    return new ZnodeChecks(
            this, NodeLayout.of(deployed, NodeRole.BROKER).ids(deployed.kafka().brokers()))
        .run();
  }

  /** Returns the names of topics, partitions, settings, ACLs, users and quotas. */
  public MetadataInventory inventory() {
    return MetadataEntry.inventory(values().keySet());
  }

  /** Returns all entries with their values. */
  Map<MetadataEntry, String> values() {
    Map<MetadataEntry, String> values = new HashMap<>();
    forEach(TOPIC, (path, topic) -> addTopic(path.group(1), topic, values));
    forEach(
        CONFIG,
        (path, entity) -> {
          if (!path.group(2).equals("topics") || has(MetadataEntry.TOPICS + path.group(3))) {
            for (Map.Entry<String, JsonNode> setting : entity.path("config").properties()) {
              MetadataEntry entry = MetadataEntry.config(path.group(1), setting.getKey());
              values.put(entry, value(entry, setting.getValue()));
            }
          }
        });
    forEach(
        MetadataEntry.ACLS,
        (path, resource) ->
            resource
                .path("acls")
                .forEach(acl ->
                    values.put(
                        new MetadataEntry(MetadataEntry.Type.ACL, path.group(), fieldsOf(acl)),
                        MetadataEntry.PRESENT)));
    return values;
  }

  static List<String> fieldsOf(JsonNode acl) {
    return ACL_FIELDS.stream().map(field -> acl.path(field).asText()).toList();
  }

  private void addTopic(String name, JsonNode topic, Map<MetadataEntry, String> values) {
    values.put(MetadataEntry.topic(name), topic.path("topic_id").asText());
    for (Map.Entry<String, JsonNode> partition : topic.path("partitions").properties()) {
      String number = partition.getKey();
      values.put(
          MetadataEntry.partition(MetadataEntry.Type.REPLICAS, name, number),
          MetadataEntry.replicas(
              brokers(partition.getValue()),
              brokers(topic.path("adding_replicas").path(number)),
              brokers(topic.path("removing_replicas").path(number))));
      JsonNode state = json(MetadataEntry.TOPICS + name + "/partitions/" + number + "/state");
      if (state.has("leader")) {
        values.put(
            MetadataEntry.partition(MetadataEntry.Type.PARTITION_STATE, name, number),
            MetadataEntry.state(
                state.path("leader").asInt(),
                state.path("leader_epoch").asInt(),
                brokers(state.path("isr"))));
      }
    }
  }

  private static List<Integer> brokers(JsonNode list) {
    List<Integer> brokers = new ArrayList<>();
    list.forEach(broker -> brokers.add(broker.asInt()));
    return brokers;
  }

  private static String value(MetadataEntry entry, JsonNode value) {
    if (entry.isEncrypted()) {
      return MetadataEntry.PRESENT;
    }
    return entry.kind().orElseThrow() == Kind.QUOTAS
        ? MetadataEntry.quota(value.asDouble())
        : value.asText();
  }

  /**
   * Returns a copy for other servers. It has no registrations of brokers, no topics that are being
   * deleted, no secrets, and no settings that load plug-ins.
   */
  @CheckReturnValue
  public ZooKeeperMetadata forRehearsal() {
    SortedMap<String, String> copy = new TreeMap<>(znodes);
    forEach(
        "/admin/delete_topics/([^/]+)",
        (path, marker) -> {
          for (String znode : List.of(path.group(), MetadataEntry.TOPICS + path.group(1))) {
            copy.remove(znode);
            // The digit follows the slash in the order of texts.
            copy.subMap(znode + "/", znode + "0").clear();
          }
        });
    copy.keySet()
        .removeIf(path ->
            path.equals(CONTROLLER)
                || path.startsWith("/brokers/ids/")
                || path.startsWith("/config/changes/"));
    forEach(
        CONFIG,
        (path, entity) -> {
          if (entity.path("config") instanceof ObjectNode config) {
            config
                .properties()
                .removeIf(setting ->
                    Secrets.isSecret(setting.getKey())
                        || setting.getKey().equals("metric.reporters"));
            config.properties().stream()
                .filter(setting -> setting.getKey().startsWith(SCRAM))
                .forEach(user ->
                    user.setValue(
                        config.textNode(
                            "salt=AAAA,stored_key=AAAA,server_key=AAAA,iterations=4096")));
            copy.put(path.group(), entity.toString());
          }
        });
    return new ZooKeeperMetadata(copy);
  }

  SortedMap<String, String> znodes() {
    return znodes;
  }

  /** Returns the number of replicas of all partitions. */
  public long replicas() {
    LongAdder replicas = new LongAdder();
    forEach(
        TOPIC,
        (path, topic) -> topic.path("partitions").forEach(brokers -> replicas.add(brokers.size())));
    return replicas.sum();
  }
}
