package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testkit.internal.FixtureClusters;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinitionBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that deployments, deletions and fixtures leave what belongs to others. */
@Tag("api-server")
class OwnershipSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final KubernetesClient client = API.client();
  private final Simulation simulation = Simulation.start(client);
  private final String namespace = simulation.namespace;
  private final ClusterSpec spec = Layout.ZOOKEEPER.spec(namespace);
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
  void keepsCopiesWithLabelsOfCluster() {
    target.deploy(spec).close();
    ConfigMap files =
        client.configMaps().inNamespace(namespace).withName("shop-zookeeper").require();
    PersistentVolumeClaim claim =
        client
            .persistentVolumeClaims()
            .inNamespace(namespace)
            .withName("data-shop-broker-0")
            .require();
    List<HasMetadata> copies =
        List.of(
            files.edit().withMetadata(renamed(files, "backup")).build(),
            claim
                .edit()
                .withMetadata(renamed(claim, "clone-shop-broker-7"))
                .editSpec()
                .withNewDataSource(null, "PersistentVolumeClaim", "data-shop-broker-0")
                .endSpec()
                .build());
    copies.forEach(copy -> client.resource(copy).create());

    assertThat(target.deleteEmptiedVolumes().diff(spec).isEmpty()).isTrue();
    simulation.expectDeletionWithVolumes();
    target.attach(Layout.CLUSTER, namespace).deleteWithVolumes();

    assertThat(copies).noneMatch(copy -> client.resource(copy).require().isMarkedForDeletion());
    assertThat(client.namespaces().withName(namespace).require().isMarkedForDeletion()).isFalse();
    assertThat(client.resource(files).get()).isNull();
  }

  @Test
  @Repeat
  void keepsCopyOfClaimOfControllerInRollback() {
    Pair.ROLLBACK.prepare(simulation, spec);
    PersistentVolumeClaim claim =
        client
            .persistentVolumeClaims()
            .inNamespace(namespace)
            .withName("data-shop-controller-0")
            .require();
    PersistentVolumeClaim copy = claim.edit().withMetadata(renamed(claim, "backup")).build();
    client.resource(copy).create();

    target.deploy(spec).close();

    assertThat(client.resource(claim).get()).isNull();
    assertThat(client.resource(copy).require().isMarkedForDeletion()).isFalse();
  }

  @Test
  void keepsSecretsOfRemovedUsersThatOthersHaveReplaced() {
    target.deploy(Pair.USERS.before.apply(spec)).close();
    List<Secret> secrets =
        Stream.of("billing", "reports")
            .map(user ->
                client.secrets().inNamespace(namespace).withName("shop-user-" + user).require())
            .toList();
    secrets.get(0).getMetadata().getLabels().remove(Labels.CLUSTER);
    secrets.forEach(this::replaceByCopy);

    target.update(
        Layout.CLUSTER,
        namespace,
        all -> all.withoutUser("billing").withoutUser("reports"),
        Risk.Kind.values());

    assertThat(secrets).allMatch(secret -> client.resource(secret).get() != null);
  }

  @Test
  void appliesCopyThatHasReplacedItsObject() {
    target.deploy(spec).close();
    ConfigMap files =
        client.configMaps().inNamespace(namespace).withName("shop-zookeeper").require();
    replaceByCopy(files);

    target.deploy(spec).close();

    assertThat(client.resource(files).require().getMetadata().getManagedFields())
        .anyMatch(entry -> entry.getManager().equals("slipway"));
  }

  private void replaceByCopy(HasMetadata object) {
    client.resource(object).delete();
    object.setMetadata(renamed(object, object.getMetadata().getName()));
    client.resource(object).create();
  }

  @Test
  void keepsStatefulSetOfAnotherOwnerWithSameName() {
    target.deploy(Layout.DEDICATED.spec(namespace)).close();
    StatefulSet set =
        client.apps().statefulSets().inNamespace(namespace).withName("shop-broker").require();
    simulation.judgeOnlyBy(() -> {});
    set.getMetadata().getLabels().remove(Labels.CLUSTER);
    set.getSpec().setReplicas(0);
    replaceByCopy(set);
    simulation.change(
        "it is replaced", () -> simulation.kubernetes.observe("statefulsets", "shop-broker"));

    target.attach(Layout.CLUSTER, namespace).delete();

    assertThat(client.resource(set).require().isMarkedForDeletion()).isFalse();
  }

  @Test
  @Repeat
  void keepsNamespaceWithVolumeSnapshot() {
    String group = "snapshot.storage.k8s.io";
    client
        .resource(
            new CustomResourceDefinitionBuilder()
                .withNewMetadata()
                .withName("volumesnapshots." + group)
                .addToAnnotations("api-approved.kubernetes.io", "unapproved")
                .endMetadata()
                .withNewSpec()
                .withGroup(group)
                .withScope("Namespaced")
                .withNewNames()
                .withKind("VolumeSnapshot")
                .withPlural("volumesnapshots")
                .endNames()
                .addNewVersion()
                .withName("v1")
                .withServed()
                .withStorage()
                .withNewSchema()
                .withNewOpenAPIV3Schema()
                .withType("object")
                .endOpenAPIV3Schema()
                .endSchema()
                .endVersion()
                .endSpec()
                .build())
        .serverSideApply();
    target.deploy(spec).close();
    client.raw(
        "/apis/" + group + "/v1/namespaces/" + namespace + "/volumesnapshots",
        "POST",
        Map.of(
            "apiVersion",
            group + "/v1",
            "kind",
            "VolumeSnapshot",
            "metadata",
            Map.of("name", "nightly", "labels", Map.of(Labels.CLUSTER, Layout.CLUSTER))));

    simulation.expectDeletionWithVolumes();
    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, namespace)) {
      assertThat(kafka.deletionWithVolumes().toString()).contains("nightly");
      kafka.deleteWithVolumes();
    }

    assertThat(client.namespaces().withName(namespace).require().isMarkedForDeletion()).isFalse();
  }

  @Test
  void refusesZooKeeperOfClusterWithSameName() {
    target.deploy(spec).close();
    ClusterSpec second = cluster(spec).inNamespaces(namespace, namespace + "-second").build();

    assertThatThrownBy(() -> target.deploy(second))
        .hasMessageContainingAll("another cluster of this name", "nothing was changed");
  }

  @Test
  void keepsClusterThatExistedBeforeTest() {
    Deployment created = FixtureClusters.deploy(spec, target);

    FixtureClusters.end(FixtureClusters.deploy(spec, target));
    assertThat(target.exists(spec)).isTrue();

    simulation.expectDeletionWithVolumes();
    FixtureClusters.end(created);
    assertThat(target.exists(spec)).isFalse();
  }

  private static ObjectMeta renamed(HasMetadata object, String name) {
    return object
        .getMetadata()
        .edit()
        .withName(name)
        .withUid(null)
        .withResourceVersion(null)
        .withManagedFields(List.of())
        .build();
  }
}
