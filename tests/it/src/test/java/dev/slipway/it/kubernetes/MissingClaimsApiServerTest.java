package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.ApiServerExtension;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests a new cluster that gets no claims, as under a quota. This API server creates none. */
@Tag("api-server")
class MissingClaimsApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @Test
  void reportsNoLossAndAcceptsEphemeralStorage() {
    KubernetesTarget target = KubernetesTarget.of(API.client()).readyWithin(Duration.ofSeconds(1));
    ClusterSpec spec = cluster("unclaimed").kraft().kafka(1).build();
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThatThrownBy(() -> target.deploy(spec)).isInstanceOf(NotReadyException.class);
    }

    try (KubernetesDeployment kafka = target.attach("unclaimed")) {
      assertThat(kafka.diagnose().losses()).isEmpty();
    }
    assertThat(
            target
                .diff(cluster(spec).kafka(kafka -> kafka.storage(StorageSpec.ephemeral())).build())
                .changes())
        .anyMatch(change ->
            change.action() == Changes.Action.REMOVE
                && change.object().equals("StatefulSet unclaimed/unclaimed-broker"))
        .noneMatch(change -> change.action() == Changes.Action.REFUSE);
  }
}
