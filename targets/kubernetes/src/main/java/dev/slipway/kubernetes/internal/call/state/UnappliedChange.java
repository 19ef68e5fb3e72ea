package dev.slipway.kubernetes.internal.call.state;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A stored change that deletes records or removes a denial, and that Kafka may still lack. */
public sealed interface UnappliedChange {

  /** The replacement of a retention or a cleanup policy. Both values are canonical. */
  record Value(TopicSetting setting, String before, String after) implements UnappliedChange {
    private static final Pattern WORD = Pattern.compile("(.*)=(.*)>(.*)");

    /** Reads a {@link #word()}; empty if it has another form. */
    static Optional<Value> of(String word) {
      Matcher parts = WORD.matcher(word);
      try {
        return parts.matches()
            ? TopicSetting.of(parts.group(1))
                .map(setting ->
                    new Value(setting, Words.decode(parts.group(2)), Words.decode(parts.group(3))))
            : Optional.empty();
      } catch (IllegalArgumentException damaged) {
        return Optional.empty();
      }
    }

    /** Returns a word such as {@code audit/retention.ms=9000>1000}. */
    String word() {
      return setting.word() + "=" + Words.encode(before) + ">" + Words.encode(after);
    }
  }

  /** The removal of the DENY ACL with a digest. */
  record Denial(String digest) implements UnappliedChange {
    static final String PREFIX = "deny:";
  }

  /** Reads the {@link #words} of a state. A word of an unknown form is left out. */
  static Set<UnappliedChange> of(Collection<String> words) {
    return Stream.<UnappliedChange>concat(
            Words.after(Denial.PREFIX, words).stream().map(Denial::new),
            words.stream().map(Value::of).flatMap(Optional::stream))
        .collect(Collectors.toUnmodifiableSet());
  }

  /** Returns the words with which any target stores some changes, in order. */
  static Set<String> words(Set<UnappliedChange> changes) {
    return changes.stream()
        .map(change ->
            change instanceof Denial denial
                ? Denial.PREFIX + denial.digest()
                : ((Value) change).word())
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
