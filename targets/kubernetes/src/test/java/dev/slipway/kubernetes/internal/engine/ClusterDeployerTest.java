package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.access.Until;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.call.session.TargetOptions;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.LoggedWarnings;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests deployments and diffs with a real API server that runs no pods. */
@Tag("api-server")
class ClusterDeployerTest {
  private static final Duration LIMIT = Duration.ofSeconds(3);

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static ClusterSpec spec(String name) {
    return ClusterSpec.builder()
        .name(name)
        .zookeeper(zookeeper -> zookeeper.servers(1))
        .kafka(kafka -> kafka.brokers(1))
        .build();
  }

  private static TargetContext context(ClusterSpec spec) {
    return TargetContext.of(
        TargetOptions.of(API.client(), WaitLimit.exact(LIMIT), progress -> {}),
        ClusterRef.of(spec));
  }

  private static void apply(ClusterSpec spec) {
    ClusterDeployer.manifests(spec, context(spec))
        .objects()
        .forEach(object ->
            API.client().resource(object).fieldManager(Ownership.FIELD_MANAGER).serverSideApply());
  }

  @Test
  void refusesUnsupportedChangeInDiff() {
    apply(ephemeralByDefault(spec("ephemeral")));
    ClusterSpec withVolumes =
        spec("ephemeral").toBuilder()
            .kafka(kafka -> kafka.brokers(1).storage(StorageSpec.persistent("1Gi")))
            .build();

    assertThatThrownBy(() -> ClusterDeployer.diff(withVolumes, context(withVolumes)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("StatefulSet ephemeral/ephemeral-broker: The storage can't change");
  }

  @Test
  void listsFieldConflictsInDiff() {
    apply(spec("contested"));
    API.client()
        .services()
        .inNamespace("contested")
        .withName("contested-broker")
        .patch(
            new PatchContext.Builder()
                .withPatchType(PatchType.SERVER_SIDE_APPLY)
                .withFieldManager("another")
                .withForce(true)
                .build(),
            """
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "contested-broker"},
             "spec": {"publishNotReadyAddresses": false}}
            """);

    assertThat(
            ClusterDeployer.diff(spec("contested"), context(spec("contested")))
                .toChanges()
                .changes())
        .filteredOn(change -> change.action() == Action.REFUSE)
        .singleElement()
        .satisfies(change -> {
          assertThat(change.object()).isEqualTo("Service contested/contested-broker");
          assertThat(change.why()).contains("conflict with \"another\"", "forceConflicts()");
        });
  }

  /**
   * Tests a namespace that is deleted before its objects, as an API server may report it during the
   * deletion.
   */
  @Test
  void timesOutWithObjectsOfDeletedNamespace() {
    apply(spec("outlived"));
    Namespace namespace = API.client().namespaces().withName("outlived").get();
    API.client().resource(namespace).delete();
    API.client()
        .raw(
            "/api/v1/namespaces/outlived/finalize",
            "PUT",
            new NamespaceBuilder(namespace)
                .editMetadata()
                .withResourceVersion(null)
                .endMetadata()
                .withNewSpec()
                .endSpec()
                .build());
    assertThat(API.client().namespaces().withName("outlived").get()).isNull();

    assertThatThrownBy(() ->
            assertTimeoutPreemptively(
                Until.LIMIT,
                () -> ClusterDeployer.deploy(spec("outlived"), context(spec("outlived"))).close()))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.TIMED_OUT))
        .hasMessageContainingAll("being deleted", "3 s");
  }

  @Test
  void waitsForDeletionOfService() {
    apply(spec("lingering"));
    Service service =
        API.client().services().inNamespace("lingering").withName("lingering-broker").get();
    service.getMetadata().setFinalizers(List.of("example.com/load-balancer"));
    API.client().resource(service).update();
    API.client().resource(service).delete();

    assertThatThrownBy(
            () -> ClusterDeployer.deploy(spec("lingering"), context(spec("lingering"))).close())
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.TIMED_OUT))
        .hasMessageContainingAll(
            "Service lingering/lingering-broker", "3 s", "finalizers example.com/load-balancer");
  }

  @Test
  void showsWarningsInDiffAndLogsThemOnlyInDeployment() {
    ClusterSpec spec =
        spec("warned").toBuilder().kafka(kafka -> kafka.setting("num.io.thread", "8")).build();

    List<String> ofDiff =
        LoggedWarnings.during(() ->
            assertThat(ClusterDeployer.diff(spec, context(spec)).warnings())
                .extracting(Problem::place)
                .containsExactly("kafka.settings[num.io.thread]"));
    List<String> ofDeployment =
        LoggedWarnings.during(() ->
            assertThatThrownBy(() -> ClusterDeployer.deploy(spec, context(spec)).close())
                .isInstanceOf(NotReadyException.class)
                // The limit can pass before the nodes are started.
                .satisfies(hasCode(FailureCode.TIMED_OUT, FailureCode.NODES_NOT_READY)));

    assertThat(ofDiff).isEmpty();
    assertThat(ofDeployment).singleElement().asString().contains("fix: use num.io.threads");
  }
}
