package dev.slipway.kubernetes.internal.call.state;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.text.CompressedText;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.render.SecretSource;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StateCodecTest {
  private static final String THROTTLED = "slipway.dev/throttled-topics";
  private static final String FILE = "throttled-topics.gz";
  private static final String FEATURE = "slipway.dev/feature.";
  private static final ClusterState EMPTY = StateCodec.read(TestStates.object(Map.of()));
  private static final Optional<StoredApproval> APPROVAL =
      Optional.of(new StoredApproval(Set.of("a1"), "g1", Set.of(), Set.of()));

  /** Returns the state after the merge patch that stores a value. */
  private static <T> ClusterState patched(ClusterState state, StateField<T> field, T value) {
    Map<String, ?> patch = StateCodec.patch(state, field, value).orElseThrow();
    ConfigMap object = state.object().edit().build();
    assertThat(patch).containsOnlyKeys("metadata", "binaryData");
    merge(part(part(patch, "metadata"), "annotations"), annotations(StateCodec.read(object)));
    merge(part(patch, "binaryData"), object.getBinaryData());
    return StateCodec.read(object);
  }

  private static Map<?, ?> part(Map<?, ?> patch, String key) {
    return (Map<?, ?>) Objects.requireNonNull(patch.get(key));
  }

  private static void merge(Map<?, ?> patch, Map<String, String> into) {
    patch.forEach((key, value) -> into.compute((String) key, (same, former) -> (String) value));
  }

  private static Map<String, String> annotations(ClusterState state) {
    return state.object().getMetadata().getAnnotations();
  }

  /** Returns two words whose text has a length. */
  private static Set<String> ofLength(int length) {
    return Set.of("a", "b".repeat(length - 2));
  }

  @Test
  void storesOnlyLongValueAsBinaryData() throws IOException {
    Set<String> longest = ofLength(16_384);
    Set<String> tooLong = ofLength(16_385);
    ClusterState inAnnotation = patched(EMPTY, StateField.THROTTLED, longest);
    ClusterState inFile = patched(inAnnotation, StateField.THROTTLED, tooLong);

    assertThat(List.of(longest, tooLong))
        .map(value -> StateCodec.fits(StateField.THROTTLED, value))
        .containsExactly(true, false);
    assertThat(inAnnotation.read(StateField.THROTTLED)).isEqualTo(longest);
    assertThat(inAnnotation.object().getBinaryData()).isEmpty();
    assertThat(annotations(inFile)).isEmpty();
    assertThat(CompressedText.decode(inFile.object().getBinaryData().getOrDefault(FILE, "")))
        .isEqualTo("a " + "b".repeat(16_383));
    assertThat(inFile.read(StateField.THROTTLED)).isEqualTo(tooLong);
    assertThat(StateCodec.patch(inFile, StateField.THROTTLED, tooLong)).isEmpty();

    ClusterState shortened = patched(inFile, StateField.THROTTLED, Set.of("a"));
    assertThat(annotations(shortened)).isEqualTo(Map.of(THROTTLED, "a"));
    assertThat(shortened.object().getBinaryData()).isEmpty();
    assertThat(List.of(inAnnotation, inFile))
        .map(state -> patched(state, StateField.THROTTLED, Set.of()).object())
        .containsOnly(EMPTY.object());
  }

  @Test
  void refusesDamagedBinaryData() {
    ClusterState state =
        StateCodec.read(EMPTY.object().edit().addToBinaryData(FILE, "AAAA").build());

    assertThatThrownBy(() -> state.read(StateField.THROTTLED))
        .satisfies(hasCode(FailureCode.STATE_UNREADABLE))
        .hasMessageContainingAll("prod/orders-slipway", FILE);
    assertThat(state.read(StateField.HELD)).isFalse();
  }

  @Test
  void readsObjectWithoutAnnotationsAndBinaryData() {
    ConfigMap object = TestStates.object(Map.of());
    object.getMetadata().setAnnotations(null);
    object.setBinaryData(null);

    assertThat(StateCodec.read(object).requireKnownFeatures().read(StateField.THROTTLED)).isEmpty();
  }

  @Test
  void listsFeaturesOnlyWhileTheyAreUsed() {
    PendingUpdate pending =
        PendingUpdate.of(
            new Entities(Set.of("audit"), Set.of()),
            Entities.NONE,
            List.of(),
            Set.of(),
            one -> Set.of("0a"));
    ClusterState state =
        patched(
            EMPTY,
            StateField.UNFINISHED,
            Optional.of(Unfinished.ofDeployment("7f", Set.of(), APPROVAL)));
    assertThat(features(state)).containsOnly("approval", "unfinished-values");

    state = patched(state, StateField.PENDING, pending);
    assertThat(features(state.requireKnownFeatures()))
        .containsOnly("approval", "unfinished-values", "pending-values");

    state =
        patched(
            state,
            StateField.UNFINISHED,
            Optional.of(Unfinished.ofDeployment("7f", Set.of(), Optional.empty())));
    assertThat(features(state)).containsOnly("unfinished-values", "pending-values");

    state = patched(state, StateField.UNFINISHED, Optional.empty());
    assertThat(features(state)).containsOnly("pending-values");
    assertThat(annotations(patched(state, StateField.PENDING, PendingUpdate.NONE))).isEmpty();
  }

  @Test
  void listsFeaturesOfValueThatIsApplied() {
    ClusterState state =
        TestStates.with(
            StateField.UNFINISHED, Optional.of(Unfinished.ofNewCluster(false, APPROVAL)));
    assertThat(features(state)).containsOnly("approval");

    StateCodec.set(
        state.object(),
        StateField.UNFINISHED,
        Optional.of(Unfinished.ofNewCluster(false, Optional.empty())));
    assertThat(features(state)).isEmpty();
    assertThat(annotations(TestStates.with(StateField.HELD, false))).isEmpty();
  }

  private static Set<String> features(ClusterState state) {
    return Words.after(FEATURE, annotations(state).keySet());
  }

  @Test
  void refusesStateWithUnknownFeature() {
    ClusterState state =
        StateCodec.read(
            TestStates.object(
                Map.of(
                    FEATURE + "tiers",
                    "true",
                    FEATURE + "approval",
                    "true",
                    FEATURE + "mirrors",
                    "true",
                    "slipway.dev/later",
                    "true")));

    assertThat(
            List.<Runnable>of(
                state::requireKnownFeatures,
                () -> state.spec(SpecJson.create(), SecretSource.none()),
                () -> state.maskedSpec(SpecJson.create()),
                () -> state.requireReadable("orders", SpecJson.create())))
        .map(TestClusters::refusal)
        .allMatch(text ->
            text.matches(
                "(?s)NEWER_STATE.*prod/orders-slipway.*know: mirrors, tiers; nothing was changed.*"));
  }

  @ParameterizedTest
  @CsvSource({
    "own, f:metadata, f:annotations, " + THROTTLED + ", true",
    "other, f:metadata, f:annotations, " + THROTTLED + ", false",
    "own, f:data, f:annotations, " + THROTTLED + ", false",
    "own, f:metadata, f:labels, " + THROTTLED + ", false",
    "own, f:metadata, f:annotations, slipway.dev/held, false"
  })
  void findsFieldManagerOfValue(
      String manager, String part, String map, String key, boolean isPatched) {
    FieldsV1 fields = new FieldsV1();
    fields.setAdditionalProperty(part, Map.of(map, Map.of("f:" + key, Map.of())));
    ConfigMap object = TestStates.object(Map.of(THROTTLED, "a"));
    object
        .getMetadata()
        .setManagedFields(
            List.of(
                new ManagedFieldsEntryBuilder().withManager("own").build(),
                new ManagedFieldsEntryBuilder().withManager(manager).withFieldsV1(fields).build()));

    assertThat(StateCodec.isPatchedBy("own", StateCodec.read(object), StateField.THROTTLED))
        .isEqualTo(isPatched);
    assertThat(
            StateCodec.isPatchedBy(
                "own",
                patched(EMPTY, StateField.THROTTLED, ofLength(20_000)),
                StateField.THROTTLED))
        .isTrue();
  }

  @Test
  void findsAndSignsStateOfItsCluster() {
    assertThat(List.of("orders", "other"))
        .map(cluster -> StateCodec.find(cluster, Stream.of(EMPTY.object())).isPresent())
        .containsExactly(true, false);
    assertThat(StateCodec.signed(EMPTY.object()).getMetadata().getAnnotations())
        .isEqualTo(Map.of("slipway.dev/written-by", StateVersion.OWN));
    assertThat(annotations(EMPTY)).isEmpty();
  }
}
