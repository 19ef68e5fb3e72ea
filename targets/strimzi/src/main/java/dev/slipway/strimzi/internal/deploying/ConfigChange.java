package dev.slipway.strimzi.internal.deploying;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.RetentionUnits;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.strimzi.internal.resource.Kind;
import dev.slipway.strimzi.internal.resource.Resource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The change of the settings of a {@code Kafka} resource or a {@code KafkaTopic}.
 *
 * @param present the resource before the deployment
 * @param desired the rendered resource, with the retentions that stay
 * @param taken the settings of other field managers that the caller has asked to replace or remove
 * @param replaced the changes of retentions that are made, with effective values
 */
record ConfigChange(Resource present, Resource desired, Set<String> taken, List<Delta> replaced) {

  /**
   * Compares the retentions and cleanup policies of a resource.
   *
   * @param ofBrokers the settings that a topic inherits after the deployment
   */
  static ConfigChange of(
      Resource present, Resource wanted, Map<String, String> ofBrokers, DeploymentRequest request) {
    Map<String, String> live = present.config();
    Map<String, String> specified = wanted.config();
    Resource desired = wanted;
    Set<String> taken = new TreeSet<>();
    List<Delta> replaced = new ArrayList<>();
    for (String name : Retentions.OF_TOPICS) {
      List<String> keys = keys(wanted.kind(), name);
      List<String> foreign = keys.stream().filter(present.foreignFields()::contains).toList();
      if (keys.stream().allMatch(key -> areSame(key, live, specified))) {
        // Another spelling of the same value would be a conflict.
        desired = copy(present, foreign, desired);
        continue;
      }
      Delta change =
          delta(
              wanted,
              name,
              effective(wanted.kind(), name, live, ofBrokers),
              effective(wanted.kind(), name, specified, ofBrokers));
      boolean isOwn =
          foreign.isEmpty()
              && present.generation() > 0
              && keys.stream().anyMatch(live::containsKey)
              && request.isUnrecorded();
      if (!isOwn && request.handChanges().keeps(change, false)) {
        desired = copy(present, keys, desired);
      } else {
        replaced.add(change);
        boolean isRequested = request.handChanges().permitsLoss(change);
        foreign.stream()
            .filter(key -> isRequested || request.continues(word(wanted, key)))
            .forEach(taken::add);
      }
    }
    return new ConfigChange(present, desired, taken, replaced);
  }

  /** Returns the words by which the next deployment takes over the same settings. */
  List<String> words() {
    return taken.stream().map(key -> word(desired, key)).toList();
  }

  private static String word(Resource resource, String key) {
    return "taken:" + resource.name() + "/" + key;
  }

  /** Returns the names under which a kind of resource has a setting of topics. */
  private static List<String> keys(Kind kind, String ofTopic) {
    if (kind == Kind.TOPIC) {
      return List.of(ofTopic);
    }
    String name = Retentions.ofBrokers(ofTopic);
    return name.equals(RetentionUnits.MILLIS) ? RetentionUnits.NAMES : List.of(name);
  }

  private static boolean areSame(String key, Map<String, String> one, Map<String, String> other) {
    return canonical(key, one).equals(canonical(key, other));
  }

  private static Optional<String> canonical(String key, Map<String, String> settings) {
    return Optional.ofNullable(settings.get(key)).map(value -> SettingValues.canonical(key, value));
  }

  private static String effective(
      Kind kind, String name, Map<String, String> own, Map<String, String> ofBrokers) {
    return kind == Kind.KAFKA
        ? Retentions.inherited(name, own)
        : canonical(name, own).orElseGet(() -> Retentions.inherited(name, ofBrokers));
  }

  private static Delta delta(Resource resource, String name, String before, String after) {
    return Delta.of(
        subject(resource),
        resource.kind() == Kind.KAFKA ? Retentions.ofBrokers(name) : name,
        before,
        after);
  }

  private static Subject subject(Resource resource) {
    return resource.kind() == Kind.KAFKA
        ? new Subject.Settings()
        : new Subject.Topic(resource.topicName());
  }

  /** Returns a copy of a resource in which some settings are as in another one, or are absent. */
  private static Resource copy(Resource from, Iterable<String> keys, Resource to) {
    if (!keys.iterator().hasNext()) {
      return to;
    }
    ObjectNode json = to.json().deepCopy();
    ObjectNode config = json.withObject(to.configPointer());
    for (String key : keys) {
      JsonNode value = from.json().at(from.configPointer()).path(key);
      if (value.isMissingNode()) {
        config.remove(key);
      } else if (value.isTextual() && !from.foreignFields().contains(key)) {
        // RetentionOrder may have left another spelling.
        config.put(key, value.asText().strip());
      } else {
        config.set(key, value);
      }
    }
    return new Resource(to.kind(), json);
  }

  Subject subject() {
    return subject(desired);
  }

  Map<String, String> before() {
    return present.config();
  }

  /** Returns the settings after the deployment. Those that others have added stay. */
  Map<String, String> after() {
    Map<String, String> after = new HashMap<>(before());
    after.keySet().retainAll(present.foreignFields());
    after.keySet().removeAll(taken);
    after.putAll(desired.config());
    return after;
  }

  /** Checks whether the resource gets another value of its own for a setting of topics. */
  boolean changes(String name) {
    return !keys(desired.kind(), name).stream().allMatch(key -> areSame(key, before(), after()));
  }

  /** Returns the values of a setting of topics that apply before and after the deployment. */
  Delta effective(String name, ConfigChange ofBrokers) {
    return delta(
        desired,
        name,
        effective(desired.kind(), name, before(), ofBrokers.before()),
        effective(desired.kind(), name, after(), ofBrokers.after()));
  }

  /** Checks whether a setting of another field manager is removed, which no apply can do. */
  boolean removesForeign() {
    return !desired.config().keySet().containsAll(taken);
  }

  /** Returns a copy of the resource that leaves the taken settings as they are. */
  Resource withoutTaken(Resource resource) {
    return copy(present, taken, resource);
  }
}
