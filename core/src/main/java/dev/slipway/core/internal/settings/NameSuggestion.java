package dev.slipway.core.internal.settings;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the known name that is most similar to an unknown one. */
public final class NameSuggestion {
  /** Matches the prefixes with which container images mark environment variables for settings. */
  private static final Pattern ORIGIN =
      Pattern.compile("(kafka[._]cfg|kafka|zookeeper|zoo)[._]", Pattern.CASE_INSENSITIVE);

  private static final Pattern SEPARATORS = Pattern.compile("[._-]+");

  private final SortedMap<String, String> namesByDotted = new TreeMap<>();
  private final Map<String, String> namesByLetters = new HashMap<>();
  private final Map<List<String>, String> namesByWords = new HashMap<>();

  /** Creates an instance that suggests one of these names. */
  public NameSuggestion(Collection<String> names) {
    names.stream()
        .sorted()
        .forEach(name -> {
          namesByDotted.putIfAbsent(dotted(name), name);
          namesByLetters.putIfAbsent(letters(name), name);
          namesByWords.putIfAbsent(words(name), name);
        });
  }

  /**
   * Returns the known name that differs from this one only in case, separators, the order of its
   * words or a few letters; empty if there is none.
   */
  public Optional<String> to(String name) {
    String bare = withoutOrigin(name);
    String sameLetters =
        namesByLetters.getOrDefault(letters(name), namesByLetters.get(letters(bare)));
    return Optional.ofNullable(sameLetters)
        .or(() -> Optional.ofNullable(namesByWords.get(words(bare))))
        .or(() ->
            nearestByEdits(Stream.of(name, bare).distinct().map(NameSuggestion::dotted).toList()));
  }

  private Optional<String> nearestByEdits(List<String> forms) {
    String nearest = null;
    int min = Integer.MAX_VALUE;
    for (String form : forms) {
      int max = Math.min(maxEdits(form), min - 1);
      // The names are sorted, so the result is deterministic if several are equally similar.
      for (Map.Entry<String, String> name : namesByDotted.entrySet()) {
        int edits = edits(form, name.getKey(), max);
        if (edits <= max) {
          nearest = name.getValue();
          min = edits;
          max = edits - 1;
        }
      }
    }
    return Optional.ofNullable(nearest);
  }

  /**
   * Returns how many letters may differ: a quarter of the name, at least one, and none in names of
   * one or two letters.
   */
  private static int maxEdits(String name) {
    return name.length() < 3 ? 0 : Math.max(1, name.length() / 4);
  }

  /**
   * Returns the number of letters to add, remove, replace, or swap with their neighbour (optimal
   * string alignment distance). The calculation stops early for more than {@code max} edits; the
   * result is then any number above {@code max}.
   */
  static int edits(String from, String to, int max) {
    if (Math.abs(from.length() - to.length()) > max) {
      return max + 1;
    }
    int[] beforeLast = new int[to.length() + 1];
    int[] last = new int[to.length() + 1];
    int[] current = new int[to.length() + 1];
    for (int j = 0; j <= to.length(); j++) {
      current[j] = j;
    }
    int minOfLast = 0;
    for (int i = 1; i <= from.length(); i++) {
      int[] free = beforeLast;
      beforeLast = last;
      last = current;
      current = free;
      // Further than `max` from the diagonal, every cell is above `max`.
      int left = Math.max(1, i - max);
      int right = Math.min(to.length(), i + max);
      current[left - 1] = left == 1 ? i : max + 1;
      int min = current[left - 1];
      for (int j = left; j <= right; j++) {
        int replaced = last[j - 1] + (from.charAt(i - 1) == to.charAt(j - 1) ? 0 : 1);
        int edits = Math.min(replaced, 1 + Math.min(last[j], current[j - 1]));
        if (i > 1
            && j > 1
            && from.charAt(i - 1) == to.charAt(j - 2)
            && from.charAt(i - 2) == to.charAt(j - 1)) {
          edits = Math.min(edits, beforeLast[j - 2] + 1);
        }
        current[j] = edits;
        min = Math.min(min, edits);
      }
      if (right < to.length()) {
        current[right + 1] = max + 1;
      }
      if (min > max && minOfLast > max) { // a swap looks back two rows, no further
        return min;
      }
      minOfLast = min;
    }
    return current[to.length()];
  }

  private static String withoutOrigin(String name) {
    var origin = ORIGIN.matcher(name);
    return origin.lookingAt() ? name.substring(origin.end()) : name;
  }

  private static String letters(String name) {
    return SEPARATORS.matcher(name.toLowerCase(Locale.ROOT)).replaceAll("");
  }

  private static List<String> words(String name) {
    return SEPARATORS.splitAsStream(name.toLowerCase(Locale.ROOT)).sorted().toList();
  }

  private static String dotted(String name) {
    return name.toLowerCase(Locale.ROOT).replace('_', '.');
  }
}
