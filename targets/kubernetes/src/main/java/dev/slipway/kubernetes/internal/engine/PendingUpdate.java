package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.write.Acceptance;
import dev.slipway.kubernetes.internal.write.Effect;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * The topics and users of updates that are stored but may not be applied, with what their callers
 * have accepted. The caller that completes them may accept less.
 *
 * @param listed the settings that the changes of each topic have listed. A topic is missing if an
 *     earlier version of Slipway has stored it.
 */
record PendingUpdate(Entities entities, Map<String, Set<String>> listed) {

  private static final String LISTED = "listed:";

  /** Reads the {@link #words()} of an annotation. */
  static PendingUpdate of(Set<String> words) {
    Map<String, Set<String>> listed = new TreeMap<>();
    for (String word : words) {
      if (word.startsWith(LISTED)) {
        List<String> parts = List.of(word.substring(LISTED.length()).split("/", -1));
        listed.put(parts.get(0), new TreeSet<>(parts.subList(1, parts.size())));
      }
    }
    return new PendingUpdate(Entities.of(words), listed);
  }

  /** Returns the update of some topics and users, with the listed changes of its topics. */
  static PendingUpdate of(Entities entities, List<Delta> changes) {
    Map<String, Set<String>> listed = new TreeMap<>();
    entities.topics().forEach(topic -> listed.put(topic, new TreeSet<>()));
    for (Delta delta : changes) {
      // Kafka has no other names, and a word has no space.
      if (delta.path().matches("[\\w.-]*")) {
        listed.getOrDefault(delta.subject().name(), new TreeSet<>()).add(delta.path());
      }
    }
    return new PendingUpdate(entities, listed);
  }

  /** Returns a word for each topic and user, and one with the listed settings of each topic. */
  Set<String> words() {
    Set<String> words = entities.words();
    listed.forEach(
        (topic, paths) ->
            words.add(
                LISTED + topic + paths.stream().map("/"::concat).collect(Collectors.joining())));
    return words;
  }

  /** Returns the part that another update doesn't replace. */
  PendingUpdate without(Entities other) {
    Set<String> names = entities.words();
    names.removeAll(other.words());
    Entities rest = Entities.of(names);
    Map<String, Set<String>> ofRest = new TreeMap<>(listed);
    ofRest.keySet().retainAll(rest.topics());
    return new PendingUpdate(rest, ofRest);
  }

  /**
   * Returns what may be changed in topics to complete these updates.
   *
   * @param risks the risks that the completing caller accepts for these topics
   */
  Acceptance acceptance(Set<Risk.Kind> risks) {
    return effect -> effect instanceof Effect.Value value && covers(value, risks);
  }

  private boolean covers(Effect.Value value, Set<Risk.Kind> risks) {
    if (!(value.delta().subject() instanceof Subject.Topic topic)) {
      return false;
    }
    Set<String> paths = listed.get(topic.name());
    return entities.topics().contains(topic.name())
        && !value.deletesTopic()
        && (paths == null
            || paths.contains(Subject.Topic.WHOLE)
            || paths.contains(value.delta().path())
            || value.risks().stream()
                .map(RiskCode::kind)
                .filter(Approvals.REFUSED::contains)
                .allMatch(risks::contains));
  }
}
