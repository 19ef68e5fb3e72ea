package dev.slipway.it.simulation;

import static dev.slipway.core.model.PatchOperation.add;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the patches of a specification in deployments, updates and migrations. */
@Tag("api-server")
class PatchesSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String BROKERS = "shop-broker";
  private static final String SERVERS = "shop-zookeeper";
  private static final String CONTROLLERS = "shop-controller";

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final KubernetesTarget target = new Caller(simulation).target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void keepsStoredPatchUntilItsRemovalIsAccepted() {
    ClusterSpec plain = Layout.COMBINED.spec(namespace);
    ClusterSpec patched = tolerating(plain, BROKERS);
    String line = "patches[StatefulSet/shop-broker]";
    assertThat(target.diff(patched).toString()).contains("+ " + line);
    target.deploy(plain).close();

    Changes adding = target.diff(patched);
    assertThat(adding.toString()).contains("+ " + line, "add /spec/template/spec/tolerations");
    assertThat(adding.summary().restarts()).isEqualTo(3);
    update(spec -> tolerating(spec, BROKERS));
    assertTolerating(BROKERS);
    assertThat(simulation.kubernetes.restarted).hasSize(3);

    assertThat(update(spec -> tolerating(spec, BROKERS)).isEmpty()).isTrue();
    update(spec -> spec.editTopic("news", topic -> {}));
    assertThat(target.maintain(Layout.CLUSTER, namespace).isEmpty()).isTrue();
    assertThat(stored().patches()).isEqualTo(patched.patches());
    assertThat(simulation.kubernetes.restarted).hasSize(3);

    assertThat(risks(target.diff(plain))).contains(Risk.Kind.UNDOES_PATCH);
    UnaryOperator<ClusterSpec> removal = spec -> spec.withoutPatch("StatefulSet", BROKERS);
    assertThatThrownBy(() -> update(removal)).hasMessageContaining("UNDOES_PATCH");
    assertTolerating(BROKERS);
    update(removal, Risk.Kind.UNDOES_PATCH);
    assertThat(tolerated(BROKERS + "-0")).doesNotContain(BROKERS);
  }

  @Test
  void refusesInvalidPatchBeforeFirstStage() {
    ClusterSpec deployed = Layout.ZOOKEEPER.spec(namespace);
    target.deploy(deployed).close();
    Caller caller = new Caller(simulation);

    ClusterSpec resized = cluster(deployed).zookeeper(servers -> servers.servers(5)).build();
    assertRefused(caller.target, tolerating(resized, CONTROLLERS));
    assertRefused(caller.target.holdBeforeFinalizing(), tolerating(withKraft(deployed), SERVERS));

    assertThat(caller.writes).isEmpty();
  }

  @Test
  @Repeat
  void patchesAllRunningNodesDuringMigrationAndRollback() {
    ClusterSpec plain = Layout.ZOOKEEPER.spec(namespace);
    ClusterSpec before = tolerating(plain, BROKERS, SERVERS);
    ClusterSpec after = tolerating(withKraft(plain), BROKERS, CONTROLLERS);
    target.deploy(before).close();

    assertThat(risks(target.diff(after))).doesNotContain(Risk.Kind.UNDOES_PATCH);
    target.holdBeforeFinalizing().deploy(after).close();
    assertTolerating(BROKERS, SERVERS, CONTROLLERS);
    assertThat(target.maintain(Layout.CLUSTER, namespace).isEmpty()).isTrue();
    assertThat(target.diff(stored()).isEmpty()).isTrue();
    assertThat(risks(target.diff(before))).doesNotContain(Risk.Kind.UNDOES_PATCH);

    target.deploy(before).close();
    assertThat(stored().patches()).isEqualTo(before.patches());
    target.deploy(after).close();
    assertTolerating(BROKERS, CONTROLLERS);
    assertThat(stored().patches()).isEqualTo(after.patches());
    assertThat(simulation.kubernetes.restarted).noneMatch(pod -> pod.startsWith(SERVERS));
  }

  private static void assertRefused(KubernetesTarget target, ClusterSpec spec) {
    assertThatThrownBy(() -> target.deploy(spec))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("patches[0]: The cluster has no StatefulSet");
  }

  private static ClusterSpec tolerating(ClusterSpec spec, String... sets) {
    ClusterSpec patched = spec;
    for (String set : sets) {
      patched =
          cluster(patched)
              .patch(
                  "StatefulSet",
                  set,
                  add(
                      "/spec/template/spec/tolerations",
                      List.of(Map.of("key", set, "operator", "Exists"))),
                  // The API server stores other forms of these values.
                  add(
                      "/spec/template/spec/containers/0/resources",
                      Map.of("limits", Map.of("cpu", 0.5))),
                  add("/spec/template/spec/hostPID", false))
              .build();
    }
    return patched;
  }

  private static ClusterSpec withKraft(ClusterSpec spec) {
    return cluster(spec).kraft(kraft -> kraft.controllers(3).storage(persistent("1Gi"))).build();
  }

  private Changes update(UnaryOperator<ClusterSpec> change, Risk.Kind... accepted) {
    return target.update(Layout.CLUSTER, namespace, change, accepted);
  }

  private ClusterSpec stored() {
    try (KubernetesDeployment deployment = target.attach(Layout.CLUSTER, namespace)) {
      return deployment.spec();
    }
  }

  private static List<Risk.Kind> risks(Changes changes) {
    return changes.summary().risks().stream().map(Risk::kind).toList();
  }

  private void assertTolerating(String... sets) {
    for (String set : sets) {
      for (int ordinal = 0; ordinal < 3; ordinal++) {
        assertThat(tolerated(set + "-" + ordinal)).contains(set);
      }
    }
  }

  private List<String> tolerated(String pod) {
    return API
        .client()
        .pods()
        .inNamespace(namespace)
        .withName(pod)
        .require()
        .getSpec()
        .getTolerations()
        .stream()
        .map(Toleration::getKey)
        .toList();
  }
}
