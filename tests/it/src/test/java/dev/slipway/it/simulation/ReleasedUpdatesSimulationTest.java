package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.Problem;
import dev.slipway.it.released.Release;
import dev.slipway.it.released.ReleasedUpdateSpecs;
import dev.slipway.it.released.StoredObjects;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.io.IOException;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests that updates which release {@code f4ef7505} has stored are completed, and that its callers
 * keep their places in the queue of the Lease.
 */
@Tag("api-server")
class ReleasedUpdatesSimulationTest {
  private static final String RETENTION = "retention.ms";
  private static final String WAITING = "slipway.dev/waiting";
  private static final String NAME = Layout.CLUSTER + "-slipway";
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);
  private static final KubernetesSerialization JSON = new KubernetesSerialization();

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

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
  void completesEachPendingUpdateWithItsAcceptedRisk() throws IOException {
    deployWithState("pending-updates");

    assertThat(update(spec -> spec.editTopic("other", topic -> {})).warnings())
        .extracting(Problem::place)
        .containsExactlyInAnyOrder(
            "kafka.topics[orders]",
            "kafka.topics[audit]",
            "kafka.topics[returns]",
            "security.users[desk]");
    assertThat(settings("orders")).containsEntry(RETENTION, "604800000");

    // An edit of the user continues its call, which also has a topic.
    update(spec -> spec.editUser("desk", user -> user.group("desk")));
    assertThat(simulation.kafka.topics).containsKey("returns");
    assertThat(simulation.kafka.passwords).containsKey("desk");
    assertThat(settings("orders")).containsEntry(RETENTION, "604800000");

    // This caller accepts no risk.
    update(spec -> spec);
    assertThat(settings("orders")).containsEntry(RETENTION, "3600000");
    assertThat(settings("audit")).isEmpty();
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  @Test
  void keepsSettingThatPendingUpdateHasNotListed() throws IOException {
    deployWithState("pending-updates");
    simulation
        .admin()
        .incrementalAlterConfigs(
            Map.of(
                new ConfigResource(ConfigResource.Type.TOPIC, "orders"),
                Condition.set("retention.bytes", "-1")));

    assertThat(update(spec -> spec).warnings())
        .extracting(Problem::place)
        .contains("kafka.topics[orders].settings[retention.bytes]");

    assertThat(settings("orders")).containsEntry("retention.bytes", "-1");
  }

  @Test
  void completesUpdateOfNodesWithinItsScope() throws IOException {
    deployWithState("unfinished-nodes");
    keepRecordsByHand("orders");

    assertThat(update(spec -> spec.editTopic("other", topic -> {})).warnings())
        .extracting(Problem::place)
        .contains("kafka");
    assertThat(simulation.kubernetes.restarted).isEmpty();

    update(ReleasedUpdateSpecs::withRestart);

    assertThat(simulation.kubernetes.restarted).hasSize(3);
    assertThat(simulation.kafka.topics).containsKey("returns");
    assertThat(simulation.kafka.passwords).containsKey("desk");
    assertThat(settings("orders")).containsEntry(RETENTION, "-1");
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  @Test
  void completesUpdateOfNodesWithAllUsers() throws IOException {
    deployWithState("unfinished-all-users");
    keepRecordsByHand("orders");

    update(spec -> spec);

    assertThat(simulation.kafka.quotas)
        .containsKey(new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, "importer")));
    assertThat(settings("orders")).containsEntry(RETENTION, "-1");
    assertThat(phase()).isEqualTo(Phase.READY);
  }

  @Test
  void joinsQueueAndTakesReservedLease() throws Exception {
    target.deploy(ReleasedUpdateSpecs.plain(namespace)).close();
    Lease queue = lease("lease-queue");
    List<String> earlier = waiting(queue);
    // No holder renews it.
    queue.getSpec().setLeaseDurationSeconds((int) Until.LIMIT.toSeconds());
    API.client().resource(queue).create();

    Future<Optional<RuntimeException>> call =
        new Caller(simulation)
            .begin(own ->
                own.update(Layout.CLUSTER, namespace, spec -> spec.editTopic("late", topic -> {})));
    Until.met(() -> call.isDone() || !waiting(simulation.lease().require()).equals(earlier));
    List<String> all = waiting(simulation.lease().require());
    assertThat(all).hasSize(3).startsWith(earlier.get(0), earlier.get(1));

    Lease reserved = lease("lease-reserved");
    reserved.getSpec().setHolderIdentity(all.get(2));
    reserved.getMetadata().getAnnotations().put(WAITING, "");
    API.client().resource(reserved).update();

    assertThat(call.get()).isEmpty();
    assertThat(simulation.kafka.topics).containsKey("late");
    assertThat(simulation.lease().get()).isNull();
  }

  @Test
  void reservesLeaseInReleasedForm() throws IOException {
    target.deploy(ReleasedUpdateSpecs.plain(namespace)).close();
    Map<String, String> queue = Map.of(WAITING, String.join("\n", waiting(lease("lease-queue"))));

    update(spec -> {
      simulation
          .lease()
          .patch(MERGE, JSON.asJson(Map.of("metadata", Map.of("annotations", queue))));
      return spec;
    });

    Lease released = lease("lease-reserved");
    Lease present = simulation.lease().require();
    assertThat(present.getMetadata().getAnnotations())
        .containsAllEntriesOf(released.getMetadata().getAnnotations());
    assertThat(present.getSpec().getHolderIdentity())
        .isEqualTo(released.getSpec().getHolderIdentity());
    assertThat(present.getSpec().getLeaseDurationSeconds())
        .isEqualTo(released.getSpec().getLeaseDurationSeconds());
  }

  /**
   * Deploys the cluster as it was before an update, and replaces its state with the released one.
   * Only the namespace and the cluster's id are adapted.
   */
  private void deployWithState(String name) throws IOException {
    target.deploy(ReleasedUpdateSpecs.secured(namespace)).close();
    Resource<ConfigMap> state = API.client().configMaps().inNamespace(namespace).withName(NAME);
    ConfigMap present = state.require();
    ConfigMap released = StoredObjects.of(Release.SIXTH, name).owner(Layout.CLUSTER);
    ConfigMap adapted =
        JSON.unmarshal(
            JSON.asJson(released)
                .replace(released.getMetadata().getNamespace(), namespace)
                .replace(clusterId(released), clusterId(present)),
            ConfigMap.class);
    adapted.getMetadata().setUid(present.getMetadata().getUid());
    adapted.getMetadata().setResourceVersion(present.getMetadata().getResourceVersion());
    API.client().resource(adapted).update();
    // The writer of a field has become its manager.
    state.patch(
        MERGE,
        JSON.asJson(
            Map.of(
                "metadata", Map.of("managedFields", released.getMetadata().getManagedFields()))));
  }

  private static String clusterId(ConfigMap state) {
    return Objects.requireNonNull(state.getData().get("cluster-id"));
  }

  /** Returns a released Lease for this cluster, as if its holder had just renewed it. */
  private Lease lease(String name) throws IOException {
    return StoredObjects.of(Release.SIXTH, name)
        .find(Lease.class, NAME)
        .orElseThrow()
        .edit()
        .editMetadata()
        .withNamespace(namespace)
        .withUid(null)
        .withResourceVersion(null)
        .endMetadata()
        .editSpec()
        .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
        .endSpec()
        .build();
  }

  private static List<String> waiting(Lease lease) {
    return lease.getMetadata().getAnnotations().getOrDefault(WAITING, "").lines().toList();
  }

  private Changes update(UnaryOperator<ClusterSpec> change) {
    return target.update(Layout.CLUSTER, namespace, change);
  }

  private Phase phase() {
    return target.status(Layout.CLUSTER, namespace).phase();
  }

  private void keepRecordsByHand(String topic) {
    new Tenants(simulation).keepRecordsByHand(topic);
  }

  private Map<String, String> settings(String topic) {
    return Objects.requireNonNull(simulation.kafka.topics.get(topic)).settings;
  }
}
