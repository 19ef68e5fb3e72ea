package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.slipway.bitnami.BitnamiRelease;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the next call continues where a release stopped a takeover. The objects are in a real
 * API server that runs no pods.
 */
@Tag("api-server")
@Execution(ExecutionMode.SAME_THREAD)
@ResourceLock(RestoredObjects.NODES)
class ReleasedTakeoversApiServerTest {
  private static final String NAMESPACE = "taken-over";

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();
  @RegisterExtension final RestoredObjects restored = new RestoredObjects(API);

  private final BitnamiRelease release = BitnamiRelease.of(API.client(), NAMESPACE, "shop");
  private final ClusterSpec spec;

  ReleasedTakeoversApiServerTest() throws IOException {
    spec =
        SpecJson.create()
            .read(Files.readString(Release.THIRD.resolve("state/takeover-specification.json")));
  }

  @AfterEach
  void deleteStatefulSetsOfRollback() {
    API.client().apps().statefulSets().inNamespace(NAMESPACE).delete();
  }

  /** Tests the stored state, and what {@code takeOver} still has to adopt and to replace. */
  @ParameterizedTest
  @CsvSource({
    "takeover-begun, REPLACING, true, shop-zookeeper-0 shop-kafka-broker-0",
    "takeover-adopting, REPLACING, true, shop-zookeeper-0 shop-kafka-broker-0",
    "takeover-replacing, REPLACING, false, shop-kafka-broker-0",
    "takeover-replaced, REPLACED, false, ''",
    "rollback-begun, ROLLING_BACK, true, shop-zookeeper-0 shop-kafka-broker-0",
    "rollback-restarting, ROLLING_BACK, true, shop-zookeeper-0 shop-kafka-broker-0",
    "rollback-restored, ROLLING_BACK, true, shop-zookeeper-0 shop-kafka-broker-0",
    "takeover-finishing, FINISHING, false, ''"
  })
  @Repeat
  void readsStateAndListsRemainingSteps(
      String name, TakeoverState.Phase phase, boolean adopts, String restarted) throws IOException {
    restored.create(StoredObjects.of(Release.THIRD, name));

    TakeoverState state =
        TakeoverState.read(
                TargetContext.of(TargetOptions.of(API.client(), WaitLimit.exact(Until.LIMIT))),
                NAMESPACE,
                "shop")
            .orElseThrow();
    assertThat(state.phase()).isEqualTo(phase);
    assertThat(state.holdsProtocol()).isTrue();
    assertThat(state.foreign().version()).isEqualTo("3.8.1");
    assertThat(state.foreign().protocol()).contains("3.8-IV0");
    assertThat(state.foreign().domain()).isEqualTo("cluster.local");
    assertThat(state.foreign().others()).hasSize(5);
    assertThat(state.foreign().objects()).hasSize(10);
    assertThat(specs(StoredObjects.of(Release.THIRD, "takeover-begun").all()))
        .containsAllEntriesOf(specs(state.foreign().objects()));
    assertThat(release.inspect().spec()).isEqualTo(spec);

    Changes changes = release.diff(spec);
    assertThat(changes.steps().stream().anyMatch(step -> step.kind() == Step.Kind.ADOPT))
        .as("%s", changes)
        .isEqualTo(adopts);
    assertThat(restartedPods(changes)).as("%s", changes).isEqualTo(restarted);
  }

  /** Tests the states in which the rollback has no pod to replace. */
  @ParameterizedTest
  @ValueSource(strings = {"takeover-begun", "takeover-adopting", "rollback-restored"})
  @Repeat
  void completesRollback(String name) throws IOException {
    restored.create(StoredObjects.of(Release.THIRD, name));
    assertThatThrownBy(() -> assertThat(release.finish()).isEmpty())
        .isInstanceOfSatisfying(
            ApplyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.UNSUPPORTED_CHANGE));

    release.rollBack();

    StoredObjects before = StoredObjects.of(Release.THIRD, "takeover-begun");
    assertThat(specs(API.client().apps().statefulSets().inNamespace(NAMESPACE).list().getItems()))
        .isEqualTo(specs(before.objects(StatefulSet.class).toList()));
    assertThat(API.client().configMaps().inNamespace(NAMESPACE).list().getItems())
        .extracting(map -> map.getMetadata().getName())
        .containsExactlyInAnyOrderElementsOf(
            before
                .objects(ConfigMap.class)
                .map(map -> map.getMetadata().getName())
                .filter(map -> !map.equals("shop-kafka-takeover"))
                .toList());
  }

  @Test
  void finishesOnlyAfterAllPodsAreReplaced() throws IOException {
    restored.create(StoredObjects.of(Release.THIRD, "takeover-begun"));

    assertThat(release.diff(spec).steps()).isNotEmpty();
    assertThatThrownBy(() -> assertThat(release.finish()).isEmpty())
        .hasMessageContaining("in the phase REPLACING");
    assertThatThrownBy(() -> release.takeOver(spec.toBuilder().name("other").build()).close())
        .hasMessageContaining("can't be taken over like this");
    assertThatThrownBy(() ->
            assertThat(BitnamiRelease.of(API.client(), NAMESPACE, "other").finish()).isEmpty())
        .hasMessageContaining("No takeover is in progress");
  }

  @Test
  void refusesRollbackWhileFinishing() throws IOException {
    restored.create(StoredObjects.of(Release.THIRD, "takeover-finishing"));

    assertThatThrownBy(release::rollBack)
        .isInstanceOfSatisfying(
            ApplyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.UNSUPPORTED_CHANGE));
  }

  @Test
  void restartsNoPodAfterTakeover() throws IOException {
    restored.create(StoredObjects.of(Release.THIRD, "takeover-finished"));

    Changes changes = KubernetesTarget.of(API.client()).diff(spec);

    assertThat(restartedPods(changes)).as("%s", changes).isEmpty();
  }

  private static String restartedPods(Changes changes) {
    return changes.steps().stream()
        .flatMap(step -> step.changes().stream())
        .filter(change -> change.action() == Changes.Action.RESTART)
        .map(change -> change.object().replace("Pod ", ""))
        .collect(Collectors.joining(" "));
  }

  /** Returns the field {@code spec} of each object, by its kind and name. */
  private static Map<String, JsonNode> specs(List<? extends HasMetadata> objects) {
    return objects.stream()
        .collect(
            Collectors.toMap(
                object -> object.getKind() + " " + object.getMetadata().getName(),
                object ->
                    API.client()
                        .getKubernetesSerialization()
                        .convertValue(object, JsonNode.class)
                        .path("spec")));
  }
}
