package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.change.KafkaChanges;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.write.Acceptance;
import dev.slipway.kubernetes.internal.write.Effect;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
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
 * @param listed the settings of each topic whose risks were accepted, and the settings that are
 *     deleted without a risk, each with its value. A topic is missing if an earlier version of
 *     Slipway has stored it.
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
  static PendingUpdate of(Entities entities, ChangeSet changes) {
    Set<Delta> withRisks =
        changes.risks().stream()
            .flatMap(risk -> risk.deltas().stream())
            .collect(Collectors.toSet());
    Map<String, Set<String>> listed = new TreeMap<>();
    entities.topics().forEach(topic -> listed.put(topic, new TreeSet<>()));
    for (Delta delta : changes.inKafka()) {
      Set<String> own = listed.get(delta.subject().name());
      if (own == null || !(delta.subject() instanceof Subject.Topic)) {
        continue;
      }
      if (withRisks.contains(delta) || KafkaChanges.createsTopic(delta)) {
        own.add(encoded(delta.path()));
      } else if (delta.after().isEmpty()) {
        own.add(withFormerValue(delta));
      }
    }
    return new PendingUpdate(entities, listed);
  }

  private static String withFormerValue(Delta delta) {
    return encoded(delta.path())
        + "="
        + encoded(SettingValues.canonical(delta.path(), delta.before().orElse("")));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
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
            || (paths.contains(encoded(Subject.Topic.WHOLE)) && !value.deletesRecords())
            || paths.contains(encoded(value.delta().path()))
            || (value.delta().after().isEmpty() && paths.contains(withFormerValue(value.delta())))
            || value.risks().stream()
                .map(RiskCode::kind)
                .filter(Approvals.REFUSED::contains)
                .allMatch(risks::contains));
  }
}
