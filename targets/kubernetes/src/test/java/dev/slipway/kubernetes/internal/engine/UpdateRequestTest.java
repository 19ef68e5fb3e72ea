package dev.slipway.kubernetes.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.RolloutScope;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.TestStates;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.call.write.UndoneChanges;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

@SuppressWarnings("UnnecessaryLambda") // Requests compare their functions.
class UpdateRequestTest {
  private static final UnaryOperator<ClusterSpec> BOTH =
      spec -> spec.editTopic("a", topic -> {}).editTopic("b", topic -> {});
  private static final UnaryOperator<ClusterSpec> NODES =
      spec -> spec.toBuilder().kafka(kafka -> kafka.setting("num.io.threads", "9")).build();
  private static final UnaryOperator<ClusterSpec> WHOLE =
      spec -> SpecJson.create().read(SpecJson.create().write(NODES.apply(spec)));
  private static final UnaryOperator<ClusterSpec> REMOVAL = spec -> spec.withoutTopic("gone");

  private static final ClusterSpec FORMER =
      BOTH.apply(
          ClusterSpec.builder()
              .quorum(TestClusters.combined(3).quorum())
              .kafka(kafka -> kafka.brokers(3))
              .build());
  private static final ClusterSpec STORED = NODES.apply(FORMER);

  @Test
  void changesUserThatIsNamedByItsPrincipal() {
    ClusterSpec secured =
        FORMER.toBuilder()
            .security(all ->
                all.user("ann", ann -> ann.subject("CN=Ann")).user("bob", bob -> bob.consume("a")))
            .build();

    UpdateRequest request =
        UpdateRequest.of(
            secured,
            new UpdateRequest.Origin(Optional.empty(), spec -> spec),
            Set.of(),
            UndoneChanges.NONE.with(List.of("user/User:CN=Ann", "user/unknown")));

    assertThat(request.changed().users()).containsExactly("ann");
  }

  @Test
  void continuesRolloutUnlessItEditsOnlyOtherTopics() {
    for (UnaryOperator<ClusterSpec> first : Set.of(NODES, WHOLE)) {
      RolloutScope rollout = rollout(request(FORMER, "", first));

      assertThat(request(STORED, "", BOTH).mayRepeat(rollout)).isFalse();
      assertThat(Set.<UnaryOperator<ClusterSpec>>of(NODES, WHOLE, REMOVAL, spec -> spec))
          .allMatch(function -> request(STORED, "", function).mayRepeat(rollout));
    }
  }

  @Test
  void continuesOwnRolloutThatEditsAllTopics() {
    UnaryOperator<ClusterSpec> own = spec -> NODES.apply(BOTH.apply(spec));

    assertThat(request(STORED, "", own).mayRepeat(rollout(request(FORMER, "", own)))).isTrue();
  }

  @Test
  void continuesRolloutOfOtherKeyOnlyForItsChangedTopics() {
    RolloutScope unchanged = rollout(request(FORMER, "one", spec -> NODES.apply(BOTH.apply(spec))));
    RolloutScope changed =
        rollout(request(FORMER.withoutTopic("b"), "one", spec -> NODES.apply(BOTH.apply(spec))));

    assertThat(request(STORED, "one", NODES).mayRepeat(unchanged)).isTrue();
    assertThat(request(STORED, "", spec -> spec).mayRepeat(unchanged)).isTrue();
    assertThat(request(STORED, "two", WHOLE).mayRepeat(unchanged)).isTrue();
    assertThat(request(STORED, "two", REMOVAL).mayRepeat(unchanged)).isFalse();
    assertThat(request(STORED, "two", BOTH).mayRepeat(unchanged)).isFalse();
    assertThat(request(STORED, "two", BOTH).mayRepeat(changed)).isTrue();
  }

  @Test
  void keepsKeyOfPendingUpdateThatAnotherCallerReplaces() {
    PendingUpdate both =
        pending(request(FORMER.withoutTopic("a"), "one", BOTH))
            .with(pending(request(FORMER, "", spec -> spec.editTopic("a", a -> a.partitions(7)))));

    assertThat(request(STORED, "one", spec -> spec).continues(both).topics()).containsExactly("a");
    assertThat(request(STORED, "two", spec -> spec).continues(both).topics()).isEmpty();
  }

  @Test
  void storesKeyInWordsThatEarlierVersionsKeep() {
    assertThat(
            TestStates.text(
                StateField.PENDING,
                pending(
                    request(
                        FORMER.withoutTopic("a"), "one", spec -> spec.editTopic("a", a -> {})))))
        .isEqualTo(
            "call:topic:#7692c3ad3540bb803c020b3aee66cd88,topic:a listed:a topic:a values:topic:a/");
    assertThatThrownBy(() -> UpdateKey.of(" ")).hasMessageContaining("blank");
  }

  @Test
  void givesOutcomeOnlyToSameKey() {
    UpdateRequest first = request(FORMER, "one", NODES);

    for (String key : Set.of("one", "two", "")) {
      UpdateRequest later = request(STORED, key, NODES);
      assertThat(later.getsResultOf(first)).isEqualTo(key.equals("one"));
      assertThat(later.sharesFailureOf(first)).isEqualTo(key.equals("one"));
      assertThat(later.origin().mayBe(first.origin())).isEqualTo(key.equals("one"));
    }
  }

  private static UpdateRequest request(
      ClusterSpec current, String key, UnaryOperator<ClusterSpec> function) {
    return UpdateRequest.of(
        current,
        new UpdateRequest.Origin(
            key.isEmpty() ? Optional.empty() : Optional.of(UpdateKey.of(key)), function),
        Set.of(),
        UndoneChanges.NONE);
  }

  private static RolloutScope rollout(UpdateRequest request) {
    RolloutScope scope =
        new RolloutScope(request.changed(), request.identifiers(), false, Set.of(), false);
    return TestStates.with(
            StateField.UNFINISHED,
            Optional.of(Unfinished.ofUpdate("1", false, Optional.of(scope), Set.of())))
        .read(StateField.UNFINISHED)
        .flatMap(Unfinished::scope)
        .orElseThrow();
  }

  private static PendingUpdate pending(UpdateRequest request) {
    return PendingUpdate.of(
        request.changed(), request.identifiers(), List.of(), Set.of(), one -> Set.of());
  }
}
