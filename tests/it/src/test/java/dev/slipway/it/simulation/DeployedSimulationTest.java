package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests calls for a cluster that exists already, or that another caller or tool changes. */
@Tag("api-server")
class DeployedSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final KubernetesClient client = API.client();
  private final Simulation simulation = Simulation.start(client);
  private final String namespace = simulation.namespace;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec spec =
      cluster(Layout.CLUSTER)
          .zookeeper(1)
          .kafka(kafka ->
              kafka
                  .brokers(1)
                  .storage(StorageSpec.ephemeral())
                  .setting("ssl.keystore.password", "swordfish")
                  .pod(pod -> pod.environment("GREETING", "marlin")))
          .inNamespace(namespace)
          .build();

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void writesNothingTheSecondTime() {
    target.deploy(spec).close();
    Caller again = new Caller(simulation);

    again.target.deploy(spec).close();

    assertThat(again.writes).isEmpty();
    assertThat(again.reads).filteredOn(read -> read.startsWith("http")).hasSizeLessThan(50);
  }

  @Test
  void attachesWithAndWithoutStoredPlan() {
    ClusterPlan deployed;
    try (KubernetesDeployment kafka = target.deploy(spec)) {
      deployed = kafka.plan();
    }
    try (KubernetesDeployment kafka = attach(target)) {
      assertThat(kafka.plan().spec()).isEqualTo(spec);
      assertThat(kafka.plan().brokers()).isEqualTo(deployed.brokers());
      assertThat(kafka.plan().describe()).doesNotContain("swordfish", "marlin");
    }

    configMap("shop-slipway").edit(state -> state.edit().removeFromData(OwnerObject.PLAN).build());

    try (KubernetesDeployment kafka = attach(target)) {
      assertThat(kafka.plan().brokers()).isEqualTo(deployed.brokers());
    }
  }

  @Test
  void reportsDataLossOfRestart() {
    target.deploy(spec).close();

    assertThat(target.diff(Pair.setting(spec, "background.threads", "3")).explain())
        .contains("restarts none")
        .doesNotContain("lost");
    assertThat(target.diff(Pair.setting(spec, "queued.max.requests", "400")).explain())
        .contains("it is the only one and has no volume, so its data is lost");
  }

  @Test
  void waitsForEqualDeploymentAndRefusesDifferentOne() throws Exception {
    simulation.change(
        "the broker starts late", () -> simulation.kubernetes.pending.add("shop-broker-0"));
    CompletableFuture<Boolean> applied = new CompletableFuture<>();
    Future<Optional<RuntimeException>> first =
        new Caller(simulation)
            .before("statefulsets/shop-broker", () -> applied.complete(true))
            .begin(own -> own.deploy(spec).close());
    Until.met(applied::isDone);
    Future<Optional<RuntimeException>> equal =
        new Caller(simulation).begin(own -> own.deploy(spec).close());
    Caller other = new Caller(simulation);

    assertThatThrownBy(() -> other.target.deploy(Pair.setting(spec, "background.threads", "3")))
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
        .hasMessageContainingAll(
            System.getProperty("user.name") + "@", "process " + ProcessHandle.current().pid());
    assertThatThrownBy(() -> attach(other.target).delete())
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE));
    assertThat(other.writes).isEmpty();

    Condition.end(simulation);
    assertThat(first.get()).isEmpty();
    assertThat(equal.get()).isEmpty();
    assertThat(simulation.lease().get()).isNull();
  }

  @Test
  void reportsFieldConflictUnlessForced() {
    target.deploy(spec).close();
    Resource<ConfigMap> files = configMap("shop-zookeeper");
    ConfigMap wanted = files.get();
    ConfigMap edited = wanted.edit().editMetadata().withManagedFields().endMetadata().build();
    edited.getData().replaceAll((name, text) -> text + "\n# edited\n");
    client.resource(edited).fieldManager("somebody").forceConflicts().serverSideApply();

    assertThat(target.diff(spec).explain()).contains("was changed outside Slipway");
    assertThatThrownBy(() -> target.deploy(spec))
        .satisfies(hasCode(FailureCode.API_SERVER_REFUSED))
        .hasMessageContainingAll("shop-zookeeper", "\"somebody\"", "forceConflicts()");
    assertThat(files.get().getData()).isEqualTo(edited.getData());

    target.forceConflicts().deploy(spec).close();
    assertThat(files.get().getData()).isEqualTo(wanted.getData());
  }

  @Test
  void refusesUnmanagedNamespace() {
    client
        .resource(
            new NamespaceBuilder().withNewMetadata().withName(namespace).endMetadata().build())
        .create();

    assertThatThrownBy(() -> target.deploy(spec))
        .satisfies(hasCode(FailureCode.NOT_OWNED))
        .hasMessageContainingAll("Namespace " + namespace, "inExistingNamespaces");
  }

  private KubernetesDeployment attach(KubernetesTarget by) {
    return by.attach(Layout.CLUSTER, namespace);
  }

  private Resource<ConfigMap> configMap(String name) {
    return client.configMaps().inNamespace(namespace).withName(name);
  }
}
