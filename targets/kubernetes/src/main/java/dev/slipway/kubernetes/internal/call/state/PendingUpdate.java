package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.internal.admin.Retentions;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.change.Subject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The topics and users of updates that are stored but may not be applied, with what their callers
 * have accepted. The caller that completes them may accept less.
 *
 * @param listed the settings of each topic whose risks were accepted, and the settings that are
 *     deleted without a risk, each with its value. A retention or a cleanup policy with a risk is
 *     listed in both ways. A topic is missing if an earlier version of Slipway has stored it.
 * @param calls the topics, users and key by which each of the updates is recognized. Earlier
 *     versions have stored none.
 * @param values a digest of each value that the updates change, by single topics and users. One is
 *     missing if an earlier version has stored it.
 */
public record PendingUpdate(
    Entities entities,
    Map<String, Set<String>> listed,
    Set<Entities> calls,
    Map<Entities, Set<String>> values) {

  public static final PendingUpdate NONE =
      new PendingUpdate(Entities.NONE, Map.of(), Set.of(), Map.of());

  static final String VALUES = "values:";

  private static final String CALL = "call:";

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
    return new PendingUpdate(
        Entities.of(words),
        listed,
        Words.after(CALL, words).stream()
            .map(call -> Entities.of(List.of(call.split(",", -1))))
            .collect(Collectors.toSet()),
        Words.after(VALUES, words).stream()
            .map(word -> word.split("/", 2))
            .filter(parts -> parts.length == 2)
            .collect(
                Collectors.toMap(
                    parts -> Entities.of(Set.of(parts[0])),
                    parts -> Words.split(parts[1]),
                    PendingUpdate::union)));
  }

  /**
   * Returns the update of some topics and users.
   *
   * @param changes the listed changes in Kafka
   * @param withRisks those of them whose risks are accepted
   * @param values returns the digests of the changed values of one topic or user
   */
  public static PendingUpdate of(
      Entities entities,
      Entities edited,
      List<Delta> changes,
      Set<Delta> withRisks,
      Function<Entities, Set<String>> values) {
    Map<String, Set<String>> listed = new TreeMap<>();
    entities.topics().forEach(topic -> listed.put(topic, new TreeSet<>()));
    for (Delta delta : changes) {
      Set<String> own = listed.get(delta.subject().name());
      if (own == null || !(delta.subject() instanceof Subject.Topic)) {
        continue;
      }
      if (withRisks.contains(delta) || delta.path().equals(Subject.Topic.WHOLE)) {
        own.add(encoded(delta.path()));
        if (Retentions.OF_TOPICS.contains(delta.path())) {
          own.add(withFormerValue(delta));
        }
      } else if (delta.after().isEmpty()) {
        own.add(withFormerValue(delta));
      }
    }
    return new PendingUpdate(
        entities,
        listed,
        entities.isEmpty() ? Set.of() : Set.of(edited.with(entities)),
        entities.each().collect(Collectors.toMap(one -> one, values)));
  }

  private static String withFormerValue(Delta delta) {
    return encoded(delta.path())
        + "="
        + encoded(SettingValues.canonical(delta.path(), delta.before().orElse("")));
  }

  private static String encoded(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8);
  }

  /**
   * Returns a word for each topic, user and call, and one with the listed settings of each topic.
   */
  Set<String> words() {
    Set<String> words = entities.words();
    listed.forEach((topic, paths) ->
        words.add(LISTED + topic + paths.stream().map("/"::concat).collect(Collectors.joining())));
    calls.forEach(call -> words.add(CALL + String.join(",", call.words())));
    values.forEach((one, digests) ->
        words.add(VALUES + String.join("", one.words()) + "/" + Words.join(digests)));
    return words;
  }

  public boolean isEmpty() {
    return entities.isEmpty();
  }

  /** Returns the part that another update doesn't replace. */
  public PendingUpdate without(Entities other) {
    Entities rest = entities.without(other);
    Map<String, Set<String>> ofRest = new TreeMap<>(listed);
    ofRest.keySet().retainAll(rest.topics());
    Map<Entities, Set<String>> valuesOfRest = new HashMap<>(values);
    valuesOfRest.keySet().retainAll(rest.each().collect(Collectors.toSet()));
    return new PendingUpdate(
        rest,
        ofRest,
        calls.stream().filter(call -> !call.among(rest).isEmpty()).collect(Collectors.toSet()),
        valuesOfRest);
  }

  /** Returns these updates together with a later one, which their repeated calls complete too. */
  public PendingUpdate with(PendingUpdate later) {
    PendingUpdate rest = without(later.entities);
    Set<String> words = new PendingUpdate(rest.entities, rest.listed, calls, values).words();
    Map<Entities, Set<String>> known = new HashMap<>(later.values);
    entities.each().filter(one -> !values.containsKey(one)).forEach(known::remove);
    words.addAll(new PendingUpdate(later.entities, later.listed, later.calls, known).words());
    return of(words);
  }

  private static Set<String> union(Set<String> some, Set<String> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
  }

  /** Checks whether the caller of one of these updates has accepted a change of a topic. */
  public boolean covers(Delta change, boolean deletesRecords) {
    if (!(change.subject() instanceof Subject.Topic topic)) {
      return false;
    }
    Set<String> paths = listed.get(topic.name());
    String path = encoded(change.path());
    if (deletesRecords
        && paths != null
        && paths.stream().anyMatch(word -> word.startsWith(path + "="))) {
      // Another value than the accepted one was set by hand since then.
      return entities.topics().contains(topic.name()) && paths.contains(withFormerValue(change));
    }
    return entities.topics().contains(topic.name())
        && !(change.path().equals(Subject.Topic.WHOLE) && change.after().isEmpty())
        && (paths == null
            || (paths.contains(encoded(Subject.Topic.WHOLE)) && !deletesRecords)
            || paths.contains(path)
            || (change.after().isEmpty() && paths.contains(withFormerValue(change))));
  }
}
