package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.render.origin.StateLocation;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Converts between a {@link ClusterState} and its ConfigMap. Earlier versions of Slipway read and
 * write the same annotations.
 */
public final class StateCodec {
  /**
   * The length above which a text is stored as binary data. All annotations together hold 256 KiB.
   */
  private static final int MAX_ANNOTATION_LENGTH = 16 * 1024;

  private StateCodec() {}

  /** Returns the state in a ConfigMap. Each part is parsed when it is first needed. */
  public static ClusterState read(ConfigMap object) {
    return new ClusterState(object);
  }

  /** Returns the state of a cluster, if its ConfigMap is among these. */
  public static Optional<ClusterState> find(String cluster, Stream<ConfigMap> objects) {
    return objects
        .filter(object -> object.getMetadata().getName().equals(OwnerObject.name(cluster)))
        .findFirst()
        .map(StateCodec::read);
  }

  /** Returns the JSON merge patch that stores a value; empty if the state has that value. */
  public static <T> Optional<Map<String, ?>> patch(
      ClusterState state, StateField<T> field, T value) {
    Set<String> words = field.encode(value);
    if (words(state.object(), field).equals(words)) {
      return Optional.empty();
    }
    boolean isLong = !fit(words);
    Map<String, @Nullable String> annotations = new TreeMap<>();
    annotations.put(field.annotation(), words.isEmpty() || isLong ? null : text(words));
    StateFeature.usedBy(field, words)
        .forEach((feature, isUsed) -> annotations.put(feature, isUsed ? marker(words) : null));
    return Optional.of(
        Map.of(
            "metadata", Map.of("annotations", annotations),
            "binaryData",
                Collections.singletonMap(
                    file(field), isLong ? CompressedText.encode(text(words)) : null)));
  }

  /**
   * Returns the value of a feature's annotation. It changes with its field, so both have the same
   * field manager, and no apply removes only one.
   */
  private static String marker(Set<String> words) {
    return Integer.toHexString(text(words).hashCode());
  }

  /** Checks whether a value fits into an annotation, and so can be {@linkplain #set set}. */
  public static <T> boolean fits(StateField<T> field, T value) {
    return fit(field.encode(value));
  }

  private static boolean fit(Set<String> words) {
    return String.join(" ", words).length() <= MAX_ANNOTATION_LENGTH;
  }

  /** Sets a value in a ConfigMap that is yet to be applied. */
  public static <T> void set(ConfigMap wanted, StateField<T> field, T value) {
    Set<String> words = field.encode(value);
    if (!words.isEmpty()) {
      Map<String, String> annotations = wanted.getMetadata().getAnnotations();
      annotations.put(field.annotation(), text(words));
      StateFeature.usedBy(field, words)
          .forEach((feature, isUsed) ->
              annotations.compute(feature, (same, former) -> isUsed ? marker(words) : null));
    }
  }

  /**
   * Checks whether a field manager has patched a value. An apply of another value would conflict.
   */
  public static boolean isPatchedBy(String fieldManager, ClusterState state, StateField<?> field) {
    return compressed(state.object(), field).isPresent()
        || state.object().getMetadata().getManagedFields().stream()
            .filter(
                fields -> fieldManager.equals(fields.getManager()) && fields.getFieldsV1() != null)
            .anyMatch(fields ->
                fields.getFieldsV1().getAdditionalProperties().get("f:metadata")
                        instanceof Map<?, ?> metadata
                    && metadata.get("f:annotations") instanceof Map<?, ?> annotations
                    && annotations.containsKey("f:" + field.annotation()));
  }

  /** Returns a copy of a ConfigMap that names this version of Slipway as its writer. */
  public static ConfigMap signed(ConfigMap wanted) {
    return wanted
        .edit()
        .editMetadata()
        .addToAnnotations(StateVersion.ANNOTATION, StateVersion.OWN)
        .endMetadata()
        .build();
  }

  /** Throws if a later version has used a feature that this one doesn't know. */
  static void requireKnownFeatures(ConfigMap object) {
    Map<String, String> annotations = annotations(object);
    List<String> unknown = StateFeature.unknownIn(annotations.keySet());
    if (!unknown.isEmpty()) {
      throw StateVersion.unknownFeatures(StateLocation.of(object), unknown);
    }
  }

  /** Returns the words of a field; empty if the ConfigMap lacks it. */
  static Set<String> words(ConfigMap object, StateField<?> field) {
    return Optional.ofNullable(annotations(object).get(field.annotation()))
        .or(() -> compressed(object, field))
        .stream()
        .flatMap(text -> Stream.of(text.split(" ", -1)))
        .map(word -> word.replace('\t', ' '))
        .collect(Collectors.toUnmodifiableSet());
  }

  private static Map<String, String> annotations(ConfigMap object) {
    return Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
  }

  /** Joins words with blanks. A blank in a word, as in the subject of a user, becomes a tab. */
  private static String text(Set<String> words) {
    return words.stream()
        .sorted()
        .map(word -> word.replace(' ', '\t'))
        .collect(Collectors.joining(" "));
  }

  private static String file(StateField<?> field) {
    return field.annotation().substring(field.annotation().indexOf('/') + 1) + ".gz";
  }

  private static Optional<String> compressed(ConfigMap object, StateField<?> field) {
    String encoded =
        object.getBinaryData() == null ? null : object.getBinaryData().get(file(field));
    try {
      return encoded == null ? Optional.empty() : Optional.of(CompressedText.decode(encoded));
    } catch (IOException e) {
      throw new ApplyException(
          FailureCode.STATE_UNREADABLE,
          StateLocation.of(object)
              + ": the key "
              + file(field)
              + " in binaryData is not valid gzip\n  fix: restore this key from a backup. If you delete only this key instead, Slipway forgets the cleanup or the state that the key records",
          e);
    }
  }
}
