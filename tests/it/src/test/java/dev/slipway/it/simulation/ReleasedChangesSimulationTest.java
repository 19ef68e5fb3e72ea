package dev.slipway.it.simulation;

import static dev.slipway.it.released.ReleasedChangeSpecs.HOUR;
import static dev.slipway.it.released.ReleasedChangeSpecs.MONTH;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.it.released.Release;
import dev.slipway.it.released.ReleasedChangeSpecs;
import dev.slipway.it.released.ReleasedIdentitySpecs;
import dev.slipway.it.released.StoredObjects;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that the changes which release {@code 84e02193} has left unfinished or held are continued.
 * Each test brings a simulated cluster to the same point, and then gives it the released objects.
 */
@Tag("api-server")
class ReleasedChangesSimulationTest {
  private static final String RETENTION = "retention.ms";
  private static final String METADATA_VERSION = "metadata.version";
  private static final short OF_KAFKA_3_9 = 21;
  private static final short OF_KAFKA_4_3 = 30;
  private static final String CLAIM = "data-shop-broker-1";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec plain = ReleasedChangeSpecs.plain(namespace);
  private final ClusterSpec secured = ReleasedChangeSpecs.secured(namespace);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void completesMoveWithoutNewConsentAndDeletesItsTrial() throws IOException {
    target.deploy(plain).close();
    StoredObjects released = replaceState("move-trial");
    PersistentVolumeClaim trial =
        adapted(withKey(released, "slipway.dev/volume-trial"), released.owner(Layout.CLUSTER));
    trial.getMetadata().setResourceVersion(null);
    API.client().resource(trial).create();

    target.deploy(ReleasedChangeSpecs.withOtherVolumes(plain)).close();

    assertMoved();
  }

  @Test
  void completesMoveWhoseClaimIsBeingDeleted() throws Exception {
    ClusterSpec moved = ReleasedChangeSpecs.withOtherVolumes(plain);
    target.deploy(plain).close();
    Caller killed = new Caller(simulation);
    killed.before(
        "persistentvolumeclaims/" + CLAIM, () -> killed.before("pods/shop-broker-1", killed::kill));
    assertThat(killed.begin(own -> own.deleteEmptiedVolumes().deploy(moved)).get())
        .containsInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    replaceState("move-claim-deleted");

    target.deploy(moved).close();

    assertMoved();
  }

  @Test
  void completesRequestedRetentionsAndRemovalOfDenial() throws IOException {
    target.deploy(secured).close();
    assertThat(principals()).contains("User:desk");
    replaceState("requested-losses");

    target.deploy(ReleasedChangeSpecs.withLosses(secured)).close();

    assertThat(orders()).containsEntry(RETENTION, HOUR);
    assertThat(simulation.kafka.topicDefaults()).containsEntry(RETENTION, HOUR);
    assertThat(principals()).contains("User:till").doesNotContain("User:desk");
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  @Test
  void keepsRetentionThatWasRaisedAfterRequest() throws IOException {
    target.deploy(secured).close();
    replaceState("requested-losses");
    new Tenants(simulation).keepRecordsByHand("orders");

    target.deploy(ReleasedChangeSpecs.withLosses(secured)).close();

    assertThat(orders()).containsEntry(RETENTION, "-1");
  }

  @Test
  void comparesWithValuesOfDeletedCluster() throws IOException {
    String key = "slipway.dev/specified-values";
    simulation.judgeOnlyBy(() -> {});
    target.deploy(plain).delete();
    simulation.settle();
    HasMetadata released = withKey(StoredObjects.of(Release.SEVENTH, "kept-volumes"), key);
    for (PersistentVolumeClaim claim : claims()) {
      claim.getMetadata().getAnnotations().remove(key);
      if (claim.getMetadata().getName().equals(released.getMetadata().getName())) {
        claim.getMetadata().getAnnotations().put(key, annotations(released).get(key));
      }
      API.client().resource(claim).update();
    }
    assertThat(orders()).containsEntry(RETENTION, MONTH);

    target.deploy(ReleasedChangeSpecs.withShortRetention(plain)).close();

    assertThat(orders()).containsEntry(RETENTION, HOUR);
  }

  @Test
  void keepsHoldUntilDeploymentFinalizes() throws IOException {
    ClusterSpec upgraded = ReleasedChangeSpecs.upgraded(plain);
    target.deploy(plain).close();
    target.holdBeforeFinalizing().deploy(upgraded).close();
    replaceState("held-upgrade");

    Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);
    try (KubernetesDeployment cluster = target.attach(Layout.CLUSTER, namespace)) {
      assertThat(cluster.diagnose().toString()).contains("is held");
    }
    Condition.end(simulation);
    simulation.settle();

    target.update(Layout.CLUSTER, namespace, spec -> spec, Risk.Kind.IRREVERSIBLE);
    assertThat(simulation.kafka.features).containsEntry(METADATA_VERSION, OF_KAFKA_3_9);

    target.deploy(upgraded).close();
    assertThat(simulation.kafka.features).containsEntry(METADATA_VERSION, OF_KAFKA_4_3);
  }

  @Test
  void finalizesUpgradeThatUpdateHasRequested() throws IOException {
    target.deploy(plain).close();
    replaceState("unfinished-upgrade");

    target.update(Layout.CLUSTER, namespace, ReleasedChangeSpecs::upgraded, Risk.Kind.IRREVERSIBLE);

    assertThat(simulation.kafka.features).containsEntry(METADATA_VERSION, OF_KAFKA_4_3);
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  @Test
  void recognizesPendingUpdateByItsKey() throws IOException {
    target.deploy(plain).close();
    replaceState("pending-key");

    target.update(Layout.CLUSTER, namespace, "another team", spec -> spec);
    assertThat(simulation.kafka.topics).doesNotContainKey("returns");

    target.update(Layout.CLUSTER, namespace, ReleasedChangeSpecs.KEY, spec -> spec);
    assertThat(simulation.kafka.topics).containsKey("returns");
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  @Test
  void completesRemovalOfUsersOfProvider() throws IOException {
    String[] removed = {"User:oidc:Jane Doe", "User:oidc:reports"};
    target.deploy(ReleasedIdentitySpecs.withTokens(namespace)).close();
    assertThat(principals()).contains(removed);
    replaceState("removed-principals");

    target.update(Layout.CLUSTER, namespace, ReleasedIdentitySpecs::withoutUsers);

    assertThat(principals()).doesNotContain(removed);
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  /** Replaces the state ConfigMap with a released one, and returns the released objects. */
  private StoredObjects replaceState(String name) throws IOException {
    StoredObjects released = StoredObjects.of(Release.SEVENTH, name);
    ConfigMap state = released.owner(Layout.CLUSTER);
    String json = JSON.asJson(adapted(state, state));
    for (PersistentVolumeClaim claim : claims()) {
      String uid =
          released
              .find(PersistentVolumeClaim.class, claim.getMetadata().getName())
              .map(same -> same.getMetadata().getUid())
              .orElse(claim.getMetadata().getUid());
      json = json.replace(uid, claim.getMetadata().getUid());
    }
    ConfigMap replacement = JSON.unmarshal(json, ConfigMap.class);
    replacement.getMetadata().setResourceVersion(state().getMetadata().getResourceVersion());
    API.client().resource(replacement).update();
    // The writer of a field has become its manager.
    API.client()
        .resource(replacement)
        .patch(
            MERGE,
            JSON.asJson(
                Map.of(
                    "metadata", Map.of("managedFields", state.getMetadata().getManagedFields()))));
    return released;
  }

  /** Returns a copy of an object with this namespace, cluster id, and uid of the state. */
  private <T extends HasMetadata> T adapted(T object, ConfigMap releasedState) {
    ConfigMap present = state();
    return JSON.unmarshal(
        JSON.asJson(object)
            .replace(releasedState.getMetadata().getNamespace(), namespace)
            .replace(releasedState.getMetadata().getUid(), present.getMetadata().getUid())
            .replace(clusterId(releasedState), clusterId(present)));
  }

  private ConfigMap state() {
    return API.client().configMaps().inNamespace(namespace).withName("shop-slipway").require();
  }

  private static String clusterId(ConfigMap state) {
    return Objects.requireNonNull(state.getData().get("cluster-id"));
  }

  /** Returns the released claim that has a label or an annotation. */
  private static PersistentVolumeClaim withKey(StoredObjects released, String key) {
    return released.all().stream()
        .filter(object ->
            object.getMetadata().getLabels().containsKey(key)
                || annotations(object).containsKey(key))
        .map(PersistentVolumeClaim.class::cast)
        .findFirst()
        .orElseThrow();
  }

  private static Map<String, String> annotations(HasMetadata object) {
    return object.getMetadata().getAnnotations();
  }

  private void assertMoved() {
    simulation.settle();
    assertThat(claims())
        .extracting(claim -> claim.getSpec().getStorageClassName())
        .containsExactly("fixed", "fixed", "fixed");
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  private List<PersistentVolumeClaim> claims() {
    return API.client().persistentVolumeClaims().inNamespace(namespace).list().getItems();
  }

  private List<String> principals() {
    return simulation.read(
        () -> simulation.kafka.acls.stream().map(acl -> acl.entry().principal()).toList());
  }

  private Map<String, String> orders() {
    return Objects.requireNonNull(simulation.kafka.topics.get("orders")).settings;
  }

  private Phase phase() {
    return target.status(Layout.CLUSTER, namespace).phase();
  }
}
