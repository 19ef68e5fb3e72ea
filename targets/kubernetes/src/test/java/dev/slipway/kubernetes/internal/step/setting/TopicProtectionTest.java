package dev.slipway.kubernetes.internal.step.setting;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.TopicState;
import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.state.TopicSetting;
import dev.slipway.kubernetes.internal.call.write.SpecifiedValues;
import dev.slipway.kubernetes.internal.call.write.UpdateScope;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each list of settings has pairs such as {@code a=1}, which spaces separate. */
class TopicProtectionTest {
  private static Map<String, String> settings(@Nullable String text) {
    return Stream.ofNullable(text)
        .flatMap(all -> Stream.of(all.split(" ", -1)))
        .map(pair -> pair.split("=", 2))
        .collect(Collectors.toMap(pair -> pair[0], pair -> pair[1]));
  }

  private static ClusterSpec spec(@Nullable String ofBrokers, @Nullable String ofTopic) {
    return with(
        combined(1),
        kafka ->
            kafka
                .settings(settings(ofBrokers))
                .topic("audit", topic -> topic.settings(settings(ofTopic))));
  }

  private static TopicProtection protection(
      @Nullable String before, @Nullable String after, @Nullable String ofTopic) {
    return new TopicProtection(
        render(spec(after, ofTopic)), ExistingObjects.of(render(spec(before, null)).objects()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          log.retention.ms=9         | log.retention.ms=1 | retention.ms=9         | true  | true
          log.retention.ms=9         | log.retention.ms=1 | retention.ms=1         | true  | false
          log.retention.ms=1         | log.retention.ms=5 | retention.ms=9         | true  | false
          log.retention.ms=1         | log.retention.ms=1 | retention.ms=9         | false | false
          log.retention.ms=9         | log.retention.ms=1 | segment.ms=9           | false | false
          log.retention.ms=9         | log.retention.ms=1 | cleanup.policy=compact | true  | true
          log.retention.ms=9         | log.retention.ms=1 | cleanup.policy=delete  | true  | false
          log.retention.ms=1         | log.retention.ms=9 | cleanup.policy=compact | true  | false
          log.cleanup.policy=compact |                    | cleanup.policy=compact | true  | true
          log.cleanup.policy=compact |                    | retention.ms=-1        | true  | true
          log.cleanup.policy=compact |                    | segment.ms=9           | true  | false
          """)
  void findsDefaultsThatWouldDeleteRecords(
      String before, @Nullable String after, String ofTopic, boolean isNeeded, boolean isRefused) {
    TopicProtection protection = protection(before, after, ofTopic);

    assertThat(protection.isNeeded()).isEqualTo(isNeeded);
    assertThat(
            refusal(() -> protection.requireSafeStart(spec(before, null), Set.of()))
                .startsWith("DATA_AT_RISK"))
        .isEqualTo(isRefused);
    assertThat(refusal(() -> protection.requireSafeStart(spec(before, ofTopic), Set.of())))
        .isEmpty();
    assertThat(
            refusal(() ->
                protection.requireSafeStart(
                    spec(before, null),
                    Set.of(new TopicSetting("audit", ofTopic.split("=", 2)[0])))))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          retention.ms=20        | retention.ms=9                       | true  | retention.ms=20
          retention.ms=5         | retention.ms=9                       | false | retention.ms=9
          retention.ms=9         | retention.ms=9                       | true  |
          retention.ms=5         | retention.ms=1                       | false | retention.ms=5
          retention.ms=1         | retention.ms=1                       | false | retention.ms=1
          cleanup.policy=compact | retention.ms=9 cleanup.policy=delete | false | retention.ms=9
          cleanup.policy=delete  | retention.ms=9 cleanup.policy=delete | false |
          segment.ms=5           | retention.ms=9 segment.ms=7          | false | segment.ms=7
          segment.ms=5           | segment.ms=604800000                 | false |
          """)
  void keepsPresentValuesOrRaisesRetention(
      String planned, String present, boolean isOwn, @Nullable String expected) {
    TopicProtection protection = protection("log.retention.ms=9", "log.retention.ms=1", planned);
    Map<String, TopicState> existing =
        Map.of(
            "audit",
            new TopicState(
                1, 1, 1, settings(present), isOwn ? settings(present).keySet() : Set.of()));
    Map<String, Optional<String>> values = new HashMap<>();
    settings(expected).forEach((name, value) -> values.put(name, Optional.of(value)));

    assertThat(protection.changes(existing, UpdateScope.ALL))
        .isEqualTo(expected == null ? Map.of() : Map.of("audit", values));
    assertThat(
            protection.changes(
                existing,
                new UpdateScope(Optional.of(Set.of("other")), Optional.empty(), Optional.empty())))
        .isEmpty();
  }

  @Test
  void readsAndRecordsSettingsThatItMayChange() {
    assertThat(
            protection(null, null, "cleanup.policy=compact")
                .toRead(
                    Set.of(
                        new TopicSetting("audit", "segment.ms"),
                        new TopicSetting("other", "flush.ms"))))
        .isEqualTo(
            Map.of(
                "audit",
                Set.of("cleanup.policy", "retention.ms", "retention.bytes", "segment.ms")));
    assertThat(TopicProtection.keys(Map.of("audit", Map.of("segment.ms", Optional.of("1")))))
        .containsExactly(new TopicSetting("audit", "segment.ms"));
  }

  @Test
  void comparesWithDefaultsOfDeletedCluster() {
    SpecifiedValues deleted = SpecifiedValues.of(render(spec("log.retention.ms=9", null)).plan());
    HasMetadata claim =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withName("data-orders-broker-0")
            .addToAnnotations(
                "slipway.dev/specified-values", CompressedText.encode("/retention.ms=9"))
            .endMetadata()
            .build();
    Function<String, String> start =
        ofBrokers ->
            refusal(() ->
                new TopicProtection(
                        render(spec(ofBrokers, "retention.ms=20")),
                        ExistingObjects.of(List.of(claim)))
                    .requireSafeStart(deleted));

    assertThat(start.apply("log.retention.ms=1")).startsWith("DATA_AT_RISK");
    assertThat(start.apply("log.retention.ms=9")).isEmpty();
  }
}
