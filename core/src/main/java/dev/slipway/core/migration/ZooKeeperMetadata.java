package dev.slipway.core.migration;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.model.Secrets;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.problem.Problem;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    return json(CONTROLLER).path("brokerid").asInt() >= ControllerPlan.FIRST_ID;
  }

  /**
   * Returns the offset of the last metadata record that controllers have written here; negative
   * before the copy.
   */
  long kraftOffset() {
    return json(MIGRATION).path("kraft_metadata_offset").asLong(-1);
  }

  List<String> underReplicated() {
    List<String> partitions = new ArrayList<>();
    forEach(
        TOPIC,
        (path, topic) ->
            topic.path("partitions").properties().stream()
                .filter(
                    replicas ->
                        json(path.group() + "/partitions/" + replicas.getKey() + "/state")
                                .path("isr")
                                .size()
                            < replicas.getValue().size())
                .forEach(replicas -> partitions.add(path.group(1) + "-" + replicas.getKey())));
    return partitions;
  }

  /** Returns the reasons why a migration of this metadata would hang or lose data. */
  public List<Problem> problems(int brokers) {
    return new ZnodeChecks(this, brokers).run();
  }

  /** Returns the names of topics, partitions, settings, ACLs, users and quotas. */
  public MetadataInventory inventory() {
    Map<Kind, Set<String>> entries = new EnumMap<>(Kind.class);
    BiConsumer<Kind, String> add =
        (kind, entry) -> entries.computeIfAbsent(kind, none -> new HashSet<>()).add(entry);
    forEach(
        TOPIC,
        (path, topic) -> {
          add.accept(Kind.TOPICS, path.group(1));
          topic
              .path("partitions")
              .fieldNames()
              .forEachRemaining(
                  number -> add.accept(Kind.PARTITIONS, path.group(1) + " " + number));
        });
    forEach(
        CONFIG,
        (path, entity) -> {
          if (!path.group(2).equals("topics") || has("/brokers/topics/" + path.group(3))) {
            entity
                .path("config")
                .fieldNames()
                .forEachRemaining(
                    key ->
                        add.accept(
                            kind(path.group(2), key),
                            URLDecoder.decode(path.group(1), StandardCharsets.UTF_8) + " " + key));
          }
        });
    forEach(
        "/kafka-acl(-extended/prefixed)?/([^/]+)/(.+)",
        (path, resource) ->
            resource
                .path("acls")
                .forEach(
                    acl ->
                        add.accept(
                            Kind.ACLS,
                            String.join(
                                " ",
                                path.group(2),
                                path.group(3),
                                path.group(1) == null ? "literal" : "prefixed",
                                acl.path("principal").asText(),
                                acl.path("host").asText(),
                                acl.path("operation").asText(),
                                acl.path("permissionType").asText()))));
    return new MetadataInventory(entries);
  }

  private static Kind kind(String entities, String key) {
    if (entities.equals("topics") || entities.equals("brokers")) {
      return Kind.SETTINGS;
    }
    return key.startsWith(SCRAM) ? Kind.USERS : Kind.QUOTAS;
  }

  /**
   * Returns a copy for other servers. It has no registrations of brokers, no secrets, and no
   * settings that load plug-ins.
   */
  @CheckReturnValue
  public ZooKeeperMetadata forRehearsal() {
    SortedMap<String, String> copy = new TreeMap<>(znodes);
    copy.keySet()
        .removeIf(
            path ->
                path.equals(CONTROLLER)
                    || path.startsWith("/brokers/ids/")
                    || path.startsWith("/config/changes/"));
    forEach(
        CONFIG,
        (path, entity) -> {
          if (entity.path("config") instanceof ObjectNode config) {
            config
                .properties()
                .removeIf(
                    setting ->
                        Secrets.isSecret(setting.getKey())
                            || setting.getKey().equals("metric.reporters"));
            config.properties().stream()
                .filter(setting -> setting.getKey().startsWith(SCRAM))
                .forEach(
                    user ->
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
}
