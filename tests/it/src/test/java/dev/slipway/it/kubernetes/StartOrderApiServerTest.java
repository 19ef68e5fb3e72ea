package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ApiServerExtension;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a new dynamic quorum whose controllers never get ready, since no pod runs. */
@Tag("api-server")
class StartOrderApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @Test
  void createsNoBrokersAndNamesOnlyControllers() {
    TimedOut.assertError(
        KubernetesTarget.of(API.client()),
        cluster("ordered").kraft(3).kafka(3).build(),
        FailureCode.NODES_NOT_READY,
        error ->
            error
                .hasMessageContaining("ordered-controller-2")
                .hasMessageNotContaining("ordered-broker"));

    assertThat(API.client().apps().statefulSets().inNamespace("ordered").list().getItems())
        .extracting(set -> set.getMetadata().getName())
        .containsExactly("ordered-controller");
  }
}
