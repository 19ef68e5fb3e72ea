package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedCluster;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests that the next deployment continues where a release stopped, and uses its Secrets. The
 * objects are in a real API server that runs no pods.
 */
@Tag("api-server")
@Execution(ExecutionMode.SAME_THREAD)
@ResourceLock(RestoredObjects.NODES)
class ReleasedStagesApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @RegisterExtension final RestoredObjects restored = new RestoredObjects(API);

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "SECURED")
  void listsRemainingStages(ReleasedStage stage) throws IOException {
    restored.create(stage.objects());

    Changes changes = KubernetesTarget.of(API.client()).diff(stage.goal());

    String phases =
        changes.steps().stream()
            .filter(step -> step.kind() == Step.Kind.MIGRATE)
            .map(Step::subject)
            .collect(Collectors.joining(", "));
    if (phases.isEmpty()) {
      assertThat(changes.toString()).contains(stage.remaining());
    } else {
      assertThat(phases).isEqualTo(stage.remaining());
    }
  }

  @Test
  void restartsNoPodOfLayoutWithRacks() throws IOException {
    restored.create(StoredObjects.of(Release.THIRD, "racks"));

    Changes changes = KubernetesTarget.of(API.client()).diff(ReleasedLayoutSpecs.racks());

    assertThat(changes.steps())
        .as("%s", changes)
        .extracting(Step::kind)
        .doesNotContain(Step.Kind.RESTART);
    // The hashes of pods decide on restarts. They are in the annotations of the template.

    assertThat(
            hashes(
                KubernetesTarget.of(API.client())
                    .manifests(ReleasedLayoutSpecs.racks())
                    .objects(StatefulSet.class)))
        .isEqualTo(hashes(StoredObjects.of(Release.THIRD, "racks").objects(StatefulSet.class)));
  }

  /** Tests that only those pods restart that an interrupted change has not replaced yet. */
  @ParameterizedTest
  @CsvSource({
    "renamed, false, ''",
    "unfinished-creation, true, ''",
    "unfinished-change, true, broker-0 broker-1 controller-1 controller-2"
  })
  void listsClusterAndRemainingRestarts(String state, boolean isUnfinished, String restarted)
      throws IOException {
    restored.create(StoredObjects.of(Release.FOURTH, state));
    KubernetesTarget target = KubernetesTarget.of(API.client());

    Changes changes =
        target.diff(
            state.equals("unfinished-change")
                ? ReleasedOriginSpecs.changed()
                : ReleasedOriginSpecs.renamed());

    assertThat(target.clusters("renamed"))
        .containsExactly(
            new ManagedCluster("renamed", "renamed", Optional.of("3.9.2"), isUnfinished));
    assertThat(
            changes.changes().stream()
                .filter(change -> change.action() == Changes.Action.RESTART)
                .map(change -> change.object().replace("Pod renamed-", ""))
                .sorted()
                .collect(Collectors.joining(" ")))
        .as("%s", changes)
        .isEqualTo(restarted);
  }

  private static Set<String> hashes(Stream<StatefulSet> sets) {
    return sets.map(set ->
            set.getSpec()
                .getTemplate()
                .getMetadata()
                .getAnnotations()
                .get(InternalLabels.NODE_HASHES))
        .collect(Collectors.toSet());
  }

  @Test
  void usesStoredCredentials() throws IOException {
    StoredObjects objects = ReleasedStage.SECURED.objects();
    restored.create(objects);

    try (KubernetesDeployment kafka = KubernetesTarget.of(API.client()).attach("vault")) {
      assertThat(kafka.plan().spec()).isEqualTo(ReleasedStage.SECURED.goal());
      assertThat(kafka.clientSettingsAs("clerk", "scram").values())
          .anyMatch(value -> value.toString().contains(text(objects, "clerk", "password")))
          .contains(text(objects, "clerk", "ca.crt"));
      assertThat(kafka.clientSettingsAs("till", "client").values())
          .contains(text(objects, "till", "user.key"), text(objects, "till", "user.crt"));
    }
  }

  private static String text(StoredObjects objects, String user, String key) {
    Secret secret = objects.find(Secret.class, "vault-user-" + user).orElseThrow();
    return new String(
        Base64.getDecoder().decode(secret.getData().get(key)), StandardCharsets.UTF_8);
  }
}
