package dev.slipway.it.released;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.state.Entities;
import dev.slipway.kubernetes.internal.call.state.StateCodec;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.render.origin.StateVersion;
import dev.slipway.kubernetes.internal.step.planning.LastStage;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import java.io.IOException;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

/** Tests the stored state that an interrupted update leaves for the next call. */
class ReleasedUpdatesTest {
  private final ProviderSource providers =
      ProviderSource.of(ReleasedUpdatesTest.class.getClassLoader());

  @Test
  void readsPendingTopicsAndUsers() throws IOException {
    StoredObjects objects = StoredObjects.of(Release.FIFTH, "pending-update");

    assertThat(objects.plan("shop", providers).spec())
        .isEqualTo(ReleasedServiceSpecs.withTeam(ReleasedServiceSpecs.teams()));
    assertThat(StateCodec.read(objects.owner("shop")).read(StateField.PENDING).entities())
        .isEqualTo(new Entities(Set.of("returns"), Set.of("desk")));
  }

  @Test
  void readsPlansOfInterruptedUpdates() throws IOException {
    Map<String, UnaryOperator<ClusterSpec>> updates =
        Map.of(
            "pending-updates",
                spec -> ReleasedUpdateSpecs.withTeam(ReleasedUpdateSpecs.withShortRetention(spec)),
            "unfinished-nodes", ReleasedUpdateSpecs::withRestart,
            "unfinished-all-users", ReleasedUpdateSpecs::withSharedOptions);

    for (Map.Entry<String, UnaryOperator<ClusterSpec>> update : updates.entrySet()) {
      assertThat(StoredObjects.of(Release.SIXTH, update.getKey()).plan("shop", providers).spec())
          .isEqualTo(update.getValue().apply(ReleasedUpdateSpecs.secured(update.getKey())));
    }
  }

  @Test
  void namesWriterOfStateWithUnknownOption() throws IOException {
    StoredObjects objects = StoredObjects.of(Release.SIXTH, "deployed");
    ConfigMap state = objects.owner("shop");
    assertThat(state.getMetadata().getAnnotations()).containsKey(StateVersion.ANNOTATION);
    state.getMetadata().getAnnotations().put(StateVersion.ANNOTATION, "99.0.0");
    assertThat(objects.plan("shop", providers).spec())
        .isEqualTo(ReleasedUpdateSpecs.plain("deployed"));

    state
        .getData()
        .replaceAll((key, text) -> text.replace("\"brokers\"", "\"future\": 1, \"brokers\""));

    assertThatThrownBy(() -> objects.plan("shop", providers))
        .satisfies(hasCode(FailureCode.NEWER_STATE))
        .hasMessageContaining("99.0.0");
  }

  /** Tests the texts by which other processes recognize an update, and wait for it. */
  @Test
  void keepsPurposeAndStepsOfUpdate() throws IOException {
    Lease lease =
        StoredObjects.of(Release.FIFTH, "pending-update")
            .find(Lease.class, "shop-slipway")
            .orElseThrow();

    assertThat(lease.getMetadata().getAnnotations())
        .containsEntry("slipway.dev/purpose", Call.UPDATE)
        .containsEntry("slipway.dev/steps", String.join("; ", Call.UPDATE_STEPS));
  }

  @Test
  void findsLastStageOfInterruptedUpgrade() throws IOException {
    StoredObjects objects = StoredObjects.of(Release.FIFTH, "last-stage");
    ClusterSpec stored = objects.plan("shop", providers).spec();
    ClusterSpec goal = ReleasedServiceSpecs.staged("3.9.2");

    assertThat(stored).isNotEqualTo(goal);
    assertThat(LastStage.of(StateCodec.read(objects.owner("shop")), stored)).isEqualTo(goal);
  }
}
