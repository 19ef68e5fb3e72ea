package dev.slipway.it.released;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.KubernetesResources;
import dev.slipway.strimzi.StrimziDescription;
import dev.slipway.strimzi.StrimziResources;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests clusters with listeners for pods, a CA or a provider of the user, and metric rules. */
class ReleasedListenersTest {
  private static final String CLUSTER_ID = "MkU3OEVBNTcwNTJENDM2Qg";

  /** Tests the hashes of the pods too. A deployment would restart the pods for other ones. */
  @ParameterizedTest
  @ValueSource(strings = {"company", "encrypted"})
  void rendersSamePortsAndHashes(String name) throws IOException {
    ClusterSpec spec = Objects.requireNonNull(ReleasedIdentitySpecs.all().get(name));
    StoredObjects released = StoredObjects.of(Release.SEVENTH, "rendered-" + name);

    StoredObjects present =
        new StoredObjects(KubernetesResources.manifests(spec, "1.36", CLUSTER_ID).objects());

    assertThat(released.objects(Service.class))
        .isNotEmpty()
        .allSatisfy(service ->
            assertThat(
                    present
                        .find(Service.class, service.getMetadata().getName())
                        .orElseThrow()
                        .getSpec()
                        .getPorts())
                .containsAll(service.getSpec().getPorts()));
    assertThat(annotationsOfPods(released)).containsKey("slipway.dev/config-hash");
    assertThat(annotationsOfPods(present)).containsAllEntriesOf(annotationsOfPods(released));
  }

  /** Tests the names under which Kafka has stored the ACLs and quotas of these users. */
  @Test
  void keepsPrincipalsOfCaAndProvider() {
    ClusterSpec spec = ReleasedIdentitySpecs.company();
    ClusterPlan plan = Planner.plan(spec, KubernetesFacts.builder().clusterId(CLUSTER_ID).build());

    assertThat(UserPlan.of(spec, plan.listeners()))
        .extracting(UserPlan::principal)
        .contains("CN=billing,O=Acme Trading", "oidc:reports");
  }

  @Test
  void readsListenersAndRulesFromStrimziResources() {
    ClusterSpec expected = ReleasedIdentitySpecs.encrypted();

    StrimziDescription read = StrimziResources.read(Release.SEVENTH.resolve("strimzi.yaml"));

    assertThat(read.omissions()).isEmpty();
    assertThat(read.spec().listeners()).isEqualTo(expected.listeners());
    assertThat(read.spec().monitoring()).isEqualTo(expected.monitoring());
  }

  private static Map<String, String> annotationsOfPods(StoredObjects objects) {
    StatefulSet brokers = objects.objects(StatefulSet.class).findFirst().orElseThrow();
    return brokers.getSpec().getTemplate().getMetadata().getAnnotations();
  }
}
