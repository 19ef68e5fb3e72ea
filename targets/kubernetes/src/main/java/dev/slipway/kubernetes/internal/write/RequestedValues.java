package dev.slipway.kubernetes.internal.write;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.SettingValues;
import dev.slipway.core.internal.write.Retentions;
import dev.slipway.core.plan.AclPlan;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the caller has asked for a change that deletes records or removes a denial. It
 * compares three values: the stored specification, the given one, and the cluster.
 *
 * <p>A call stores its specification before Kafka has it. So it also stores {@link #words()}, by
 * which the next call tells a value that is still to be replaced from one that was set by hand.
 */
public final class RequestedValues {

  /** The request of a call that changes no value. */
  public static final RequestedValues NONE =
      new RequestedValues(
          Optional::empty,
          new SpecifiedValues(Map.of(), Set.of()),
          Set.of(),
          change -> false,
          Set.of());

  private final Supplier<Optional<SpecifiedValues>> stored;
  private final SpecifiedValues given;
  private final Set<String> unfinished;
  private final Predicate<Delta> isPending;
  private final Set<String> lifted;

  /**
   * Creates the request of a call.
   *
   * @param stored returns the values before the call, each time the same; empty if they are unknown
   * @param unfinished the words that unfinished calls have stored
   * @param isPending checks for a change that the caller of an unfinished update has accepted
   * @param lifted the principals whose denials the caller has asked to remove
   */
  public RequestedValues(
      Supplier<Optional<SpecifiedValues>> stored,
      SpecifiedValues given,
      Set<String> unfinished,
      Predicate<Delta> isPending,
      Set<String> lifted) {
    this.stored = stored;
    this.given = given;
    this.unfinished = unfinished;
    this.isPending = isPending;
    this.lifted = lifted;
  }

  /**
   * Checks whether the caller has asked for a change of a retention or a cleanup policy.
   *
   * @param change has the effective value before, and the new one unless it is deleted
   */
  public boolean has(Delta change) {
    Optional<String> setting = Retentions.settingOf(change.subject(), change.path());
    if (setting.isEmpty()) {
      return false;
    }
    String name = setting.get();
    String topic = change.subject().name();
    String present = SettingValues.canonical(name, change.before().orElse(""));
    // A topic may have got the former default as its own value, while the default has changed.
    boolean followsDefault =
        change.after().isEmpty()
            && given.own(topic, name).isEmpty()
            && (unfinished.contains(word("", name, present))
                || (changes("", name)
                    && stored.get().orElseThrow().effective("", name).equals(present)));
    return changes(topic, name)
        || unfinished.contains(word(topic, name, present))
        || followsDefault
        || isPending.test(change);
  }

  /** Checks whether the caller has asked for the removal of a DENY ACL. */
  public boolean removes(AclPlan denial) {
    String digest = SpecifiedValues.digest(denial);
    return lifted.contains(denial.user())
        || unfinished.contains(digest)
        || stored.get().filter(former -> former.denials().contains(digest)).isPresent();
  }

  private boolean changes(String topic, String name) {
    return stored
        .get()
        .filter(former -> !former.own(topic, name).equals(given.own(topic, name)))
        .isPresent();
  }

  private String word(String topic, String name, String present) {
    return "%s=%s>%s"
        .formatted(
            SpecifiedValues.key(topic, name),
            SpecifiedValues.encoded(present),
            SpecifiedValues.encoded(given.effective(topic, name)));
  }

  /**
   * Returns a word for each requested change that deletes records, with its two values, and one for
   * each removed denial.
   *
   * @param listed further changes, with the values that the cluster has
   * @param made the changes that Kafka has got already, which are left out
   */
  public Set<String> words(Collection<Delta> listed, Collection<Delta> made) {
    Set<String> words = new TreeSet<>(removedDenials());
    Map<String, Set<String>> replaced = new TreeMap<>();
    BiConsumer<String, String> add =
        (key, value) -> replaced.computeIfAbsent(key, first -> new TreeSet<>()).add(value);
    for (String word : unfinished) {
      String[] parts = word.split("[=>]", -1);
      String[] place = parts[0].split("/", 2);
      if (parts.length == 3 && place.length == 2) {
        String value = URLDecoder.decode(parts[1], StandardCharsets.UTF_8);
        if (changes(place[0], place[1]) || word.equals(word(place[0], place[1], value))) {
          add.accept(parts[0], value);
        }
      }
    }
    stored
        .get()
        .ifPresent(
            former ->
                Stream.concat(
                        former.retentions().keySet().stream(), given.retentions().keySet().stream())
                    .map(key -> key.split("/", 2))
                    .filter(place -> changes(place[0], place[1]))
                    .forEach(
                        place ->
                            add.accept(
                                SpecifiedValues.key(place[0], place[1]),
                                former.effective(place[0], place[1]))));
    listed.forEach(
        change ->
            key(change)
                .ifPresent(key -> change.before().ifPresent(value -> add.accept(key, value))));
    made.forEach(change -> key(change).ifPresent(replaced::remove));
    replaced.forEach(
        (key, values) -> {
          String[] place = key.split("/", 2);
          values.stream()
              .filter(
                  value ->
                      Retentions.isStricter(place[1], given.effective(place[0], place[1]), value))
              .forEach(
                  value ->
                      words.add(
                          word(place[0], place[1], SettingValues.canonical(place[1], value))));
        });
    return words;
  }

  /** Returns the words for the denials that this call or an unfinished one removes. */
  public Set<String> removedDenials() {
    return Stream.concat(
            unfinished.stream(), stored.get().stream().flatMap(former -> former.denials().stream()))
        .filter(word -> isOfDenial(word) && !given.denials().contains(word))
        .collect(Collectors.toSet());
  }

  public static boolean isOfDenial(String word) {
    return word.startsWith(SpecifiedValues.DENIAL);
  }

  private static Optional<String> key(Delta change) {
    return Retentions.settingOf(change.subject(), change.path())
        .map(name -> SpecifiedValues.key(change.subject().name(), name));
  }
}
