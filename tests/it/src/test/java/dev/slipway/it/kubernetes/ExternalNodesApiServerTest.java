package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.engine.review.VisibleNodes;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.NodeBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the risk of a new cluster whose NodePorts need no credentials. */
@Tag("api-server")
class ExternalNodesApiServerTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(ExternalNodesApiServerTest.class);

  private static void addNode(String name, String type, String address) {
    API.client()
        .resource(
            new NodeBuilder()
                .withNewMetadata()
                .withName(name)
                .endMetadata()
                .withNewStatus()
                .addNewAddress(address, type)
                .addNewCondition()
                .withType("Ready")
                .withStatus("True")
                .endCondition()
                .endStatus()
                .build())
        .create();
  }

  @Test
  void ratesNodePortOnlyIfKubernetesNodeHasExternalAddress() {
    KubernetesTarget target = KubernetesTarget.of(API.client());
    ClusterSpec open =
        cluster("open")
            .kraft()
            .kafka(kafka -> kafka.brokers(1).storage(StorageSpec.ephemeral()))
            .expose(nodePortPerBroker())
            .build();
    addNode("private", "InternalIP", "10.0.0.1");

    assertThat(target.diff(open).warnings())
        .extracting(Problem::code)
        .contains(ProblemCode.OPEN_EXPOSURE);
    assertThat(target.diff(open).summary().risks()).isEmpty();

    addNode("public", "ExternalIP", "192.0.2.1");

    assertThat(target.diff(open).summary().risks())
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.WEAKENS_SECURITY);
    assertThat(target.diff(open).summary().unrequestedRisks()).isEmpty();
    assertThat(target.diff(cluster(open).secured().build()).summary().risks()).isEmpty();
  }

  @Test
  void reportsNodesThatAccountMayNotList() {
    List<NotCompared> notCompared = new ArrayList<>();

    try (KubernetesClient stranger = API.clientWithoutPermissions()) {
      assertThat(VisibleNodes.read(stranger, notCompared::add)).isEmpty();
    }

    assertThat(notCompared)
        .extracting(NotCompared::kind)
        .containsExactly(NotCompared.Kind.NODE_ADDRESSES);
  }
}
