package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.dsl.PodResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests with combined nodes what {@link BadDaysClusterTest} shows for a dedicated controller. */
@Tag("cluster")
@Repeat
class CombinedVoteClusterTest {
  private static final String NAME = "combined-vote";
  private static final String LOST = NAME + "-broker-1";

  @RegisterExtension private final RealCluster real = RealCluster.connect();

  @Test
  void isReadyOnlyWhenItVotesAgain() throws Exception {
    ClusterSpec spec =
        cluster(real.registerNamespace(NAME))
            .kraft()
            .kafka(kafka -> kafka.brokers(3).version("3.9.2").storage(persistent("1Gi")))
            .build();
    real.target().deploy(spec).close();
    PodResource pod = real.client().pods().inNamespace(NAME).withName(LOST);
    String former = pod.get().getMetadata().getUid();

    real.client().persistentVolumeClaims().inNamespace(NAME).withName("data-" + LOST).delete();
    pod.delete();

    // The probe reports the vote only when the broker responds.
    PodEvents.await(real.client(), NAME, LOST, former, "it doesn't vote");
    assertThat(pod.isReady()).isFalse();
    try (KubernetesDeployment kafka = real.target().deploy(spec)) {
      assertThat(pod.getLog()).doesNotContain("without a complete check");
      kafka.verify(Until.LIMIT).orThrow();
    }
  }
}
