package dev.slipway.kubernetes.internal.call.state;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Finds the parts of a value among the words of an annotation. */
final class Words {
  private Words() {}

  /** Returns a new set with the ends of the words that begin with a prefix. */
  static Set<String> after(String prefix, Collection<String> words) {
    return words.stream()
        .filter(word -> word.startsWith(prefix))
        .map(word -> word.substring(prefix.length()))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** Joins digests into one part of a word. */
  static String join(Set<String> digests) {
    return String.join(",", new TreeSet<>(digests));
  }

  /** Returns a value as a part of a word. */
  static String encode(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8);
  }

  static String decode(String encoded) {
    return URLDecoder.decode(encoded, StandardCharsets.UTF_8);
  }

  static Set<String> split(String joined) {
    return joined.isEmpty() ? Set.of() : Set.copyOf(List.of(joined.split(",", -1)));
  }
}
