package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests specifications that name the StorageClass which their volumes already have. */
@Tag("api-server")
class StorageClassSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec unnamed = Layout.COMBINED.spec(simulation.namespace);
  private final ClusterSpec named = withClass(KubernetesModel.STORAGE_CLASS);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void replacesOnlyStatefulSetToNameClassOfClaims() {
    target.deploy(unnamed).close();
    // The default class of the API server isn't the one that the claims have.
    assertThatThrownBy(() -> target.deploy(withClass("standard")))
        .hasMessageContaining("from 1Gi of class expandable to 1Gi of class standard");

    assertThat(deployReviewed(named, KubernetesModel.STORAGE_CLASS).toString())
        .containsPattern("~ StatefulSet .*/shop-broker: .*storageClassName .none. → expandable");

    assertThatThrownBy(() -> target.deploy(unnamed))
        .hasMessageContaining("to 1Gi of the default class");
  }

  @Test
  void leavesOutNameOfDefaultClass() {
    target.deploy(withClass("standard")).close();

    assertThat(deployReviewed(unnamed, null).toString())
        .containsPattern("~ StatefulSet .*/shop-broker: .*storageClassName standard → .none.");
  }

  @Test
  void continuesAfterKillWithoutStatefulSet() {
    target.deploy(unnamed).close();
    Caller killed = new Caller(simulation);
    String write = "statefulsets/shop-broker";
    killed.before(write, () -> killed.before(write, killed::kill));
    assertThatThrownBy(() -> killed.target.deploy(named))
        .hasStackTraceContaining("the caller is killed");
    simulation.expireLease();
    assertThat(brokers().get()).isNull();
    assertThat(killed.writes).noneMatch(name -> name.startsWith("persistentvolumeclaims/"));

    assertThat(deployReviewed(named, KubernetesModel.STORAGE_CLASS).toString())
        .containsPattern("\\+ StatefulSet .*/shop-broker");
  }

  /** Deploys a specification with its approval, and checks that pods and claims stay. */
  private Changes deployReviewed(ClusterSpec spec, @Nullable String inTemplate) {
    Changes changes = target.diff(spec);
    Announcements announced = Announcements.of(changes, simulation, List.of());
    Caller caller = new Caller(simulation);

    caller.target.deployApproved(spec, changes.summary().approval()).close();

    announced.check(simulation, caller.parts);
    assertThat(changes.summary().risks()).isEmpty();
    assertThat(caller.writes).noneMatch(name -> name.matches("(pods|persistentvolumeclaims)/.*"));
    assertThat(simulation.kubernetes.restarted).isEmpty();
    assertThat(brokers().get().getSpec().getVolumeClaimTemplates())
        .extracting(template -> template.getSpec().getStorageClassName())
        .containsExactly(inTemplate);
    assertThat(target.diff(spec).changes()).isEmpty();
    return changes;
  }

  private Resource<StatefulSet> brokers() {
    return API.client()
        .apps()
        .statefulSets()
        .inNamespace(simulation.namespace)
        .withName("shop-broker");
  }

  private ClusterSpec withClass(String name) {
    return cluster(unnamed).kafka(kafka -> kafka.storage(persistent("1Gi", name))).build();
  }
}
