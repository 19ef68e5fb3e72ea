package dev.slipway.it.released;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests the status and the diff of clusters with a stored failure, an interrupted update, labels,
 * or a claim that is declared empty. The objects are in a real API server that runs no pods.
 */
@Tag("api-server")
@Execution(ExecutionMode.SAME_THREAD)
@ResourceLock(RestoredObjects.NODES)
class ReleasedStatusApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @RegisterExtension final RestoredObjects restored = new RestoredObjects(API);

  private final KubernetesTarget target = KubernetesTarget.of(API.client());

  @Test
  void readsStoredFailure() throws IOException {
    restored.create(StoredObjects.of(Release.FIFTH, "failed"));

    assertThat(target.status("shop", "labelled"))
        .usingRecursiveComparison()
        // That release wrote none of the last four.
        .ignoringFields("nodes.reason", "kafkaVersion", "addresses", "keptVolumes", "unfinished")
        .isEqualTo(ReleasedResultsTest.read("status-failed", ManagedClusterStatus.class));
  }

  @ParameterizedTest
  @CsvSource({"pending-update, teams", "last-stage, staged"})
  void reportsInterruptedUpdate(String state, String namespace) throws IOException {
    // With the Lease of the killed caller, the change would count as running until it expires.
    restored.create(
        new StoredObjects(
            StoredObjects.of(Release.FIFTH, state).all().stream()
                .filter(object -> !(object instanceof Lease))
                .toList()));

    ManagedClusterStatus status = target.status("shop", namespace);

    assertThat(status.phase()).isEqualTo(ManagedClusterStatus.Phase.FAILED);
    assertThat(status.lastFailure().orElseThrow().code()).isEqualTo(FailureCode.INTERRUPTED);
  }

  @Test
  void restartsNoPodOfStateWithVersion() throws IOException {
    restored.create(StoredObjects.of(Release.SIXTH, "deployed"));

    Changes same = target.diff(ReleasedUpdateSpecs.plain("deployed"));

    assertThat(same.steps()).as("%s", same).noneMatch(step -> step.kind() == Step.Kind.RESTART);
  }

  @Test
  void acceptsClaimThatIsDeclaredEmpty() throws IOException {
    StoredObjects claim = StoredObjects.of(Release.SIXTH, "empty-claim");
    ClusterSpec spec = ReleasedUpdateSpecs.plain("declared");
    restored.create(claim);

    assertThat(target.diff(spec).steps()).isNotEmpty();

    API.client()
        .resource(claim.all().get(0))
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"annotations\":null}}");
    assertThatThrownBy(() -> target.diff(spec)).satisfies(hasCode(FailureCode.DATA_AT_RISK));
  }

  /** Tests the digests of settings, and the keys that claims have from the cluster. */
  @Test
  void restartsNoPodAndFindsLabelsOfCluster() throws IOException {
    restored.create(StoredObjects.of(Release.FIFTH, "labelled"));

    Changes same = target.diff(ReleasedServiceSpecs.labelled());
    Changes unlabelled = target.diff(ReleasedServiceSpecs.unlabelled());

    assertThat(same.steps())
        .as("%s", same)
        .extracting(Step::kind)
        .doesNotContainAnyElementsOf(List.of(Step.Kind.RESTART, Step.Kind.LABELS));
    assertThat(unlabelled.steps())
        .as("%s", unlabelled)
        .noneMatch(step -> step.kind() == Step.Kind.RESTART)
        .filteredOn(step -> step.kind() == Step.Kind.LABELS)
        .flatExtracting(Step::changes)
        .extracting(Changes.Change::object)
        .anyMatch(object -> object.endsWith("data-shop-broker-0"));
  }
}
