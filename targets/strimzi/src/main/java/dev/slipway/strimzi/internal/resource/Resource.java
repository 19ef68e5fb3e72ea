package dev.slipway.strimzi.internal.resource;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An object as it is rendered, or as the API server returns it.
 *
 * @param foreignFields the settings that other field managers own, or {@link #ACLS}
 */
public record Resource(Kind kind, ObjectNode json, Set<String> foreignFields) {
  /** The field of a {@code KafkaUser} with its ACLs. */
  public static final String ACLS = "acls";

  /** The label by which the operator finds the resources and objects of a cluster. */
  public static final String CLUSTER = "strimzi.io/cluster";

  /**
   * The annotation, in the template of the bootstrap Service, with the generations of the pools.
   */
  public static final String POOLS = "slipway.dev/pools";

  public static final String PAUSE = "strimzi.io/pause-reconciliation";

  /** Distinguishes a pause by Slipway from that of a user. */
  public static final String OWN_PAUSE = "slipway.dev/paused";

  public Resource(Kind kind, ObjectNode json) {
    this(kind, json, Set.of());
  }

  /** Returns an object of the API server without its managed fields, which are large. */
  public static Resource ofLive(Kind kind, ObjectNode json, String ownManager) {
    String pointer = kind == Kind.USER ? "/spec/authorization" : configPointer(kind);
    Set<String> foreign = new HashSet<>();
    for (JsonNode entry : json.at("/metadata/managedFields")) {
      if (!entry.path("manager").asText().equals(ownManager)
          || !entry.path("operation").asText().equals("Apply")) {
        entry.at("/fieldsV1" + pointer.replace("/", "/f:")).properties().stream()
            .map(Map.Entry::getKey)
            .filter(field -> field.startsWith("f:"))
            .forEach(field -> foreign.add(field.substring(2)));
      }
    }
    json.withObject("/metadata").remove("managedFields");
    return new Resource(kind, json, Set.copyOf(foreign));
  }

  private static String configPointer(Kind kind) {
    return kind == Kind.KAFKA ? "/spec/kafka/config" : "/spec/config";
  }

  /** Returns the place of the settings in a {@code Kafka} resource or a {@code KafkaTopic}. */
  public String configPointer() {
    return configPointer(kind);
  }

  /** Returns these settings as Kafka gets them. */
  public Map<String, String> config() {
    Map<String, String> settings = new TreeMap<>();
    for (Map.Entry<String, JsonNode> setting : json.at(configPointer()).properties()) {
      JsonNode value = setting.getValue();
      settings.put(
          setting.getKey(),
          value.isArray()
              ? value.valueStream().map(JsonNode::asText).collect(Collectors.joining(","))
              : value.asText());
    }
    return settings;
  }

  public String name() {
    return json.at("/metadata/name").asText();
  }

  public Optional<String> text(String pointer) {
    return Optional.of(json.at(pointer))
        .filter(node -> node.isValueNode() && !node.isNull())
        .map(JsonNode::asText);
  }

  public Optional<String> label(String key) {
    return text("/metadata/labels/" + key.replace("/", "~1"));
  }

  public Optional<String> annotation(String key) {
    return text("/metadata/annotations/" + key.replace("/", "~1"));
  }

  /** Returns a copy with an annotation. */
  public Resource annotated(String key, String value) {
    ObjectNode copy = json.deepCopy();
    copy.withObject("/metadata/annotations").put(key, value);
    return new Resource(kind, copy);
  }

  /** Returns a copy that can be applied: without status, annotations and generated metadata. */
  public Resource withoutState() {
    ObjectNode copy = json.deepCopy();
    copy.remove("status");
    copy.withObject("/metadata").retain("name", "namespace", "labels");
    return new Resource(kind, copy);
  }

  /** Checks whether this is the {@code Kafka} resource of a cluster, or has its label. */
  public boolean belongsTo(String cluster) {
    return kind == Kind.KAFKA
        ? name().equals(cluster)
        : label(CLUSTER).equals(Optional.of(cluster));
  }

  /** Checks whether Slipway has rendered the object for a cluster. */
  public boolean isManagedFor(String cluster) {
    return belongsTo(cluster)
        && label(InternalLabels.MANAGED_BY).equals(Optional.of(InternalLabels.SLIPWAY));
  }

  public long generation() {
    return json.at("/metadata/generation").asLong();
  }

  /** Checks whether the status describes the present {@code spec}. */
  public boolean isObserved() {
    return json.at("/status/observedGeneration").asLong() >= generation();
  }

  /** Returns the conditions of a type with the status {@code True} or {@code False}. */
  public Stream<Condition> conditions(String type, boolean status) {
    return json.at("/status/conditions")
        .valueStream()
        .filter(condition -> condition.path("type").asText().equals(type))
        .filter(condition -> condition.path("status").asText().equals(status ? "True" : "False"))
        .map(condition ->
            new Condition(condition.path("reason").asText(), condition.path("message").asText()));
  }

  public boolean is(String type) {
    return conditions(type, true).findAny().isPresent();
  }

  /** Returns the ids that the operator has given to the nodes of a pool. */
  public List<Integer> nodeIds() {
    return json.at("/status/nodeIds").valueStream().map(JsonNode::asInt).sorted().toList();
  }

  /** Returns the name in Kafka of a {@code KafkaTopic}. */
  public String topicName() {
    return text("/spec/topicName").orElseGet(this::name);
  }

  @Override
  public String toString() {
    return kind.word() + " " + name();
  }

  /** A condition in the status. */
  public record Condition(String reason, String message) {
    @Override
    public String toString() {
      return message.isEmpty() ? reason : reason + ": " + message;
    }
  }
}
