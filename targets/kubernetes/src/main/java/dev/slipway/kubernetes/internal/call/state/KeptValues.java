package dev.slipway.kubernetes.internal.call.state;

import dev.slipway.core.internal.text.CompressedText;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The values that a deleted cluster leaves in an annotation of a kept claim.
 *
 * @param settings the canonical retentions and cleanup policies
 * @param denials a digest of each DENY ACL
 */
public record KeptValues(Map<TopicSetting, String> settings, Set<String> denials) {
  private static final String ANNOTATION = "slipway.dev/specified-values";

  /** The length above which nothing is stored. All annotations together hold 256 KiB. */
  private static final int MAX_LENGTH = 200 * 1024;

  /** Checks whether a claim has such values, even damaged ones. */
  public static boolean isStoredOn(PersistentVolumeClaim claim) {
    return claim.getMetadata().getAnnotations().containsKey(ANNOTATION);
  }

  /** Returns the values on a claim; empty if they are missing or damaged. */
  public static Optional<KeptValues> read(PersistentVolumeClaim claim) {
    String text = claim.getMetadata().getAnnotations().get(ANNOTATION);
    try {
      return text == null
          ? Optional.empty()
          : Optional.of(of(List.of(CompressedText.decode(text).split(" ", -1))));
    } catch (IOException | IllegalArgumentException damaged) {
      return Optional.empty();
    }
  }

  private static KeptValues of(List<String> words) {
    Map<TopicSetting, String> settings = new HashMap<>();
    for (String word : words) {
      int sign = word.indexOf('=');
      TopicSetting.of(word.substring(0, Math.max(0, sign)))
          .ifPresent(setting -> settings.put(setting, Words.decode(word.substring(sign + 1))));
    }
    return new KeptValues(settings, Words.after(UnappliedChange.Denial.PREFIX, words));
  }

  /** Returns the JSON merge patch that stores these values; empty if they are too long. */
  public Optional<Map<String, ?>> patch() {
    Set<String> words = new TreeSet<>();
    denials.forEach(digest -> words.add(UnappliedChange.Denial.PREFIX + digest));
    settings.forEach((setting, value) -> words.add(setting.word() + "=" + Words.encode(value)));
    String text = CompressedText.encode(String.join(" ", words));
    return text.length() <= MAX_LENGTH ? Optional.of(patchWith(text)) : Optional.empty();
  }

  /** Returns the JSON merge patch that removes the values from a claim. */
  public static Map<String, ?> removal() {
    return patchWith(null);
  }

  private static Map<String, ?> patchWith(@Nullable String text) {
    return Map.of("metadata", Map.of("annotations", Collections.singletonMap(ANNOTATION, text)));
  }
}
