package dev.slipway.kubernetes.internal.step.difference;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.unready;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartSelectionTest {
  private static final ClusterSpec SPEC = combined(3);
  private static final ClusterPlan PLAN = plan(SPEC);
  private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");
  private static final String FIRST = "orders-broker-0";
  private static final String SECOND = "orders-broker-1";
  private static final String THIRD = "orders-broker-2";
  private static final Set<String> ALL = Set.of(FIRST, SECOND, THIRD);

  @Test
  void selectsNamedNodesOrAll() {
    assertThat(RestartSelection.nodes(PLAN, Set.of())).isEqualTo(ALL);
    assertThat(RestartSelection.nodes(PLAN, Set.of(SECOND))).containsExactly(SECOND);
    assertThat(refusal(() -> RestartSelection.nodes(PLAN, Set.of(FIRST, "a\nb"))))
        .contains("NOT_FOUND", "Cluster 'orders'", "  - 'a", FIRST + ", " + SECOND + ", " + THIRD)
        .doesNotContain("a\nb", "'" + FIRST);
  }

  @Test
  void replacesOnlyPresentPodsOfNamedNodes() {
    List<HasMetadata> existing = without(".*" + THIRD, running(SPEC));
    ExistingObjects observed = ExistingObjects.of(existing);

    RestartRequest request = request(Set.of(SECOND, THIRD), existing, NOW);

    assertThat(request.pods()).isEqualTo(Map.of(SECOND, SECOND, THIRD, ""));
    assertThat(request.epochMillis()).isEqualTo(NOW.toEpochMilli());
    // A deployment of this specification would restart all pods.
    ClusterSpec other = TestClusters.with(SPEC, kafka -> kafka.setting("queued.max.requests", "9"));
    assertThat(OutdatedPods.reasons(render(other), observed, Optional.of(request)))
        .isEqualTo(Map.of(SECOND, List.of(ChangeReason.NAMED_BY_CALLER.of())));
  }

  @Test
  void continuesRestartOfSameNodesForOneDay() {
    RestartRequest begun =
        new RestartRequest(
            Map.of(FIRST, "old", SECOND, "old", THIRD, "old"),
            NOW.toEpochMilli(),
            Set.of("CN=a b"),
            Optional.of(new StoredApproval(Set.of("1"), "2", Set.of("3"), Set.of("4"))));
    List<HasMetadata> existing = unready(SECOND, without(".*" + THIRD, running(SPEC)));
    StateCodec.set(
        find(ConfigMap.class, "orders-slipway", existing), StateField.RESTART, Optional.of(begun));
    Instant end = NOW.plus(Duration.ofDays(1));

    assertThat(request(ALL, existing, end.minusSeconds(1)))
        .isEqualTo(
            new RestartRequest(
                Map.of(FIRST, "old", SECOND, SECOND, THIRD, "old"),
                begun.epochMillis(),
                begun.withoutPassword(),
                begun.approval()));
    assertThat(List.of(request(ALL, existing, end), request(Set.of(FIRST), existing, NOW)))
        .allSatisfy(anew -> {
          assertThat(anew.pods()).containsEntry(FIRST, FIRST);
          assertThat(anew.approval()).isEmpty();
        });
  }

  @Test
  void refusesDuringUnfinishedChange() {
    List<HasMetadata> unfinished = TestClusters.recorded(StateField.UNFINISHED, "1", running(SPEC));

    assertThat(refusal(() -> RestartSelection.requireFinished(PLAN, state(running(SPEC)))))
        .isEmpty();
    assertThat(refusal(() -> RestartSelection.requireFinished(PLAN, state(unfinished))))
        .contains("UNSUPPORTED_CHANGE", "unfinished");
  }

  @Test
  void requiresStatefulSetsWithPlannedReplicas() {
    ClusterSpec spec = kraft(3, 2);

    assertThat(objects(spec, running(spec), false)).isEmpty();
    assertThat(objects(spec, running(kraft(3, 1)), false))
        .contains("orders-broker has 1 replica instead of 2");
    assertThat(objects(spec, without("StatefulSet.*controller", running(spec)), false))
        .contains("StatefulSet orders-controller is missing");
    assertThat(objects(spec, deleted("StatefulSet.*broker", running(spec)), false))
        .contains("StatefulSet orders-broker is missing");
  }

  @Test
  void requiresMountedFilesUnlessOptional() {
    List<HasMetadata> existing = running(SPEC);
    List<Volume> volumes =
        find(StatefulSet.class, "orders-broker", existing)
            .getSpec()
            .getTemplate()
            .getSpec()
            .getVolumes();
    for (boolean isOptional : List.of(true, false)) {
      String name = isOptional ? "optional" : "own";
      volumes.add(
          new VolumeBuilder()
              .withNewConfigMap()
              .withName(name)
              .withOptional(isOptional)
              .endConfigMap()
              .build());
      volumes.add(
          new VolumeBuilder()
              .withNewSecret()
              .withSecretName(name)
              .withOptional(isOptional)
              .endSecret()
              .build());
    }

    assertThat(objects(SPEC, existing, true)).isEmpty();
    assertThat(objects(SPEC, existing, false))
        .contains("ConfigMap own is missing", "Secret own is missing")
        .doesNotContain("optional");
  }

  @ParameterizedTest
  @CsvSource({"8,3,true", "8,4,false", "8,16,false", "8,17,true", "8,,false", "${env:N},17,false"})
  void refusesNumberOfThreadsThatStartingBrokerRejects(
      String file, @Nullable String used, boolean isRefused) {
    String refusal =
        refusal(() ->
            RestartSelection.requireDynamicSettings(
                PLAN,
                Map.of("num.io.threads", file),
                Map.of("num.io.threads", Optional.ofNullable(used))));

    assertThat(refusal.contains("DATA_AT_RISK")).isEqualTo(isRefused);
  }

  private static RestartRequest request(
      Set<String> nodes, List<HasMetadata> existing, Instant now) {
    return RestartSelection.request(
        nodes, Difference.pods(ExistingObjects.of(existing)), state(existing), now);
  }

  private static StateValues state(List<HasMetadata> existing) {
    return StateValues.of(ExistingObjects.of(existing).state("orders"));
  }

  private static String objects(ClusterSpec spec, List<HasMetadata> existing, boolean othersExist) {
    return refusal(() ->
        RestartSelection.requireObjects(
            plan(spec), ExistingObjects.of(existing), any -> othersExist));
  }
}
