package dev.slipway.kubernetes.internal.call.state;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The features that a state can use beyond its first formats. A state lists each feature that it
 * uses as an annotation, and a build refuses a state with a feature that it doesn't know.
 *
 * <p>Each feature has an annotation of its own, since different field managers write them.
 */
enum StateFeature {
  /** An unfinished deployment has its approval. */
  APPROVAL("approval", StateField.UNFINISHED, StoredApproval.DIGEST),

  /** An unfinished deployment lists the values that it changes. */
  UNFINISHED_VALUES("unfinished-values", StateField.UNFINISHED, Unfinished.VALUES),

  /** An unfinished update of topics and users lists the values that it changes. */
  PENDING_VALUES("pending-values", StateField.PENDING, PendingUpdate.VALUES);

  private static final String PREFIX = "slipway.dev/feature.";

  private final String name;
  private final String annotation;
  private final String wordPrefix;

  StateFeature(String name, StateField<?> field, String wordPrefix) {
    this.name = name;
    this.annotation = field.annotation();
    this.wordPrefix = wordPrefix;
  }

  /** Returns the annotations of the features of a field, and whether these words use each. */
  static Map<String, Boolean> usedBy(StateField<?> field, Set<String> words) {
    return Stream.of(values())
        .filter(feature -> feature.annotation.equals(field.annotation()))
        .collect(
            Collectors.toMap(
                feature -> PREFIX + feature.name,
                feature -> words.stream().anyMatch(word -> word.startsWith(feature.wordPrefix))));
  }

  /** Returns the features among the names of annotations that this build doesn't know. */
  static List<String> unknownIn(Set<String> annotations) {
    Set<String> names = Words.after(PREFIX, annotations);
    Stream.of(values()).forEach(feature -> names.remove(feature.name));
    return List.copyOf(names);
  }
}
