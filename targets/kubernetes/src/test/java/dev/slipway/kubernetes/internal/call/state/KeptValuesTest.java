package dev.slipway.kubernetes.internal.call.state;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.text.CompressedText;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class KeptValuesTest {
  private static final String ANNOTATION = "slipway.dev/specified-values";
  private static final String RELEASED =
      "/retention.ms=9 audit/cleanup.policy=compact%2Cdelete deny:0a-1b";
  private static final KeptValues VALUES =
      new KeptValues(
          Map.of(
              new TopicSetting("", "retention.ms"),
              "9",
              new TopicSetting("audit", "cleanup.policy"),
              "compact,delete"),
          Set.of("0a-1b"));

  private static PersistentVolumeClaim claim(String key, String text) {
    return new PersistentVolumeClaimBuilder()
        .withNewMetadata()
        .addToAnnotations(key, text)
        .endMetadata()
        .build();
  }

  private static Map<String, ?> patch(@Nullable String text) {
    return Map.of("metadata", Map.of("annotations", Collections.singletonMap(ANNOTATION, text)));
  }

  @Test
  void readsAndWritesReleasedText() {
    assertThat(VALUES.patch()).contains(patch(CompressedText.encode(RELEASED)));
    assertThat(KeptValues.removal()).isEqualTo(patch(null));
    assertThat(List.of(RELEASED, RELEASED + " later retention.ms=3"))
        .map(text -> KeptValues.read(claim(ANNOTATION, CompressedText.encode(text))))
        .containsOnly(Optional.of(VALUES));
  }

  @Test
  void readsNothingFromDamagedOrMissingAnnotation() {
    List<PersistentVolumeClaim> claims =
        List.of(
            claim(ANNOTATION, "AAAA"),
            claim(ANNOTATION, CompressedText.encode("a/b=%")),
            claim("other", "a"));

    assertThat(claims).map(KeptValues::read).containsOnly(Optional.empty());
    assertThat(claims).map(KeptValues::isStoredOn).containsExactly(true, true, false);
  }

  @Test
  void storesNothingThatExceedsLimitOfAnnotations() {
    Set<String> denials =
        new Random(1).longs(25_000).mapToObj(Long::toHexString).collect(Collectors.toSet());

    assertThat(new KeptValues(Map.of(), denials).patch()).isEmpty();
  }
}
