package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.DeletionPropagation;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests the addition and removal of brokers while a client writes records with acks=all. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Order(4)
@Repeat
class ScalingClusterTest {
  private static final String NAME = "scaled";
  private static final String TOPIC = "orders";
  private static final int PARTITIONS = 8;
  private static final String STORAGE_CLASS = "growing";
  private static final String LEAVING = "slipway.dev/leaving-brokers";
  private static final String THROTTLED = "slipway.dev/throttled-topics";

  private final RealCluster real = RealCluster.connect();
  private KubernetesDeployment kafka;

  @BeforeAll
  void deploy() {
    real.registerNamespace(NAME);
    createStorageClass(false);
    kafka = target().deploy(spec(3));
  }

  @AfterAll
  void end() {
    if (kafka != null) {
      kafka.close();
    }
    real.client().storage().v1().storageClasses().withName(STORAGE_CLASS).delete();
    real.close();
  }

  /** Creates a storage class like the cluster's default one, with or without volume expansion. */
  private void createStorageClass(boolean expandable) {
    StorageClass standard =
        real.client().storage().v1().storageClasses().list().getItems().stream()
            .filter(it -> !it.getMetadata().getName().equals(STORAGE_CLASS))
            .findFirst()
            .orElseThrow();
    real.client()
        .resource(
            new StorageClassBuilder()
                .withNewMetadata()
                .withName(STORAGE_CLASS)
                .endMetadata()
                .withProvisioner(standard.getProvisioner())
                .withParameters(standard.getParameters())
                .withReclaimPolicy(standard.getReclaimPolicy())
                .withVolumeBindingMode(standard.getVolumeBindingMode())
                .withAllowVolumeExpansion(expandable)
                .build())
        .serverSideApply();
  }

  private KubernetesTarget target() {
    return real.target();
  }

  private static ClusterSpec spec(int brokers) {
    return spec(brokers, "1Gi");
  }

  private static ClusterSpec spec(int brokers, String size) {
    return ephemeralByDefault(
        cluster(NAME)
            .kraft(1)
            .kafka(kafka ->
                kafka
                    .brokers(brokers)
                    .storage(persistent(size, STORAGE_CLASS))
                    .topic(TOPIC, topic -> topic.partitions(PARTITIONS).replicas(3)))
            .expose(nodePortPerBroker())
            .build());
  }

  private void deploy(int brokers) {
    deploy(spec(brokers));
  }

  private void deploy(ClusterSpec spec) {
    KubernetesDeployment before = kafka;
    kafka = target().deploy(spec);
    before.close();
  }

  /** Returns the number of the topic's replicas on each broker. */
  private Map<Integer, Integer> replicasByBroker() throws Exception {
    Map<Integer, Integer> counts = new TreeMap<>();
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      admin
          .describeTopics(List.of(TOPIC))
          .allTopicNames()
          .get(5, TimeUnit.MINUTES)
          .values()
          .stream()
          .flatMap(topic -> topic.partitions().stream())
          .forEach(partition ->
              partition.replicas().stream()
                  .map(Node::id)
                  .forEach(broker -> counts.merge(broker, 1, Integer::sum)));
    }
    return counts;
  }

  private static boolean isEven(Collection<Integer> counts) {
    return Collections.max(counts) - Collections.min(counts) <= 1;
  }

  @Test
  @Order(1)
  void rebalancesToNewBroker() throws Exception {
    Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
    traffic.awaitAcknowledged(10);

    deploy(4);

    kafka.verify(Until.LIMIT).orThrow();
    assertThat(replicasByBroker()).doesNotContainKey(3);
    kafka.rebalance();
    // Any broker may answer the request, and each gets the change at a different time.
    Until.met(() -> replicasByBroker().size() == 4 && isEven(replicasByBroker().values()));
    traffic.awaitAcknowledged(10);
    assertThat(traffic.lost(kafka.bootstrapServers(), PARTITIONS)).isEmpty();
  }

  /**
   * Tests that a broker's replicas are moved before it stops. The first deployment is killed while
   * the broker stops, and the next one removes the broker's settings from Kafka.
   */
  @Test
  @Order(2)
  void drainsBrokerBeforeRemoval() throws Exception {
    // The next broker with this id must not inherit the setting.
    setBrokerConfig(3, "log.retention.ms", "60000");
    Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
    traffic.awaitAcknowledged(10);
    assertThat(target().diff(spec(3)).steps())
        .filteredOn(step -> step.kind() == Step.Kind.DRAIN)
        .singleElement()
        .asString()
        .contains("drain brokers", "Pod scaled-broker-3");
    KubernetesTarget killed =
        target()
            .progress(event -> {
              if (event.message().contains("stopping the drained")) {
                throw new IllegalCallerException("killed");
              }
            });
    assertThatThrownBy(() -> killed.deploy(spec(3))).isInstanceOf(IllegalCallerException.class);
    assertThat(annotations()).containsEntry(LEAVING, "3");

    deploy(3);

    assertThat(annotations()).doesNotContainKey(LEAVING);

    traffic.awaitAcknowledged(10);
    assertThat(traffic.lost(kafka.bootstrapServers(), PARTITIONS)).isEmpty();
    kafka.verify(Until.LIMIT).orThrow();
    Until.met(() -> replicasByBroker().keySet().equals(Set.of(0, 1, 2)));
    assertThat(target().diff(spec(3)).isEmpty()).isTrue();
  }

  @Test
  @Order(3)
  void refusesFewerBrokersThanReplicas() {
    ClusterSpec two =
        ephemeralByDefault(
            cluster(NAME)
                .kraft(1)
                .kafka(brokers -> brokers.brokers(2).storage(persistent("1Gi", STORAGE_CLASS)))
                .expose(nodePortPerBroker())
                .build());

    assertThatThrownBy(() -> target().deploy(two))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("orders: 3 (expected: at most 2)");

    assertThat(target().diff(spec(3)).isEmpty()).isTrue();
  }

  /**
   * Tests a broker that returns to its old volume. It has no partitions at first. The first call to
   * rebalance runs out of time and leaves a throttle, which the next one removes.
   */
  @Test
  @Order(4)
  void addsRemovedBrokerAgain() throws Exception {
    deploy(4);

    kafka.verify(Until.LIMIT).orThrow();
    TimedOut.assertError(
        target().throttleReplication(new DataSize(1)),
        limited -> {
          try (KubernetesDeployment slow = limited.attach(NAME)) {
            slow.rebalance();
          }
        },
        FailureCode.TIMED_OUT,
        error -> error.hasMessageContaining("are still being reassigned"));
    assertThat(annotations()).containsKey(THROTTLED);

    kafka.rebalance();

    assertThat(annotations()).doesNotContainKey(THROTTLED);
    Until.met(() -> replicasByBroker().size() == 4);
  }

  @Test
  @Order(5)
  void refusesRebalanceWhileBrokerIsDown() {
    kafka.broker(1).stop();

    assertThatThrownBy(() -> target().deploy(spec(3)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("broker 1 down");
    assertThatThrownBy(kafka::rebalance)
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.NODES_NOT_READY))
        .hasMessageContaining("3 of 4 brokers");

    kafka.broker(1).start();
    kafka.rebalance();
    kafka.verify(Until.LIMIT).orThrow();
  }

  @Test
  @Order(6)
  void changesSettingsWithoutRestart() throws Exception {
    Set<String> pods = uids();
    ClusterSpec changed =
        cluster(spec(4))
            .kafka(brokers ->
                brokers
                    .setting("log.retention.ms", "7200000")
                    .setting("message.max.bytes", "2000000"))
            .build();
    assertThat(target().diff(changed).steps())
        .extracting(Step::kind)
        .contains(Step.Kind.SETTINGS)
        .doesNotContain(Step.Kind.RESTART);

    deploy(changed);

    assertThat(currentValue("log.retention.ms")).isEqualTo("7200000");
    assertThat(currentValue("message.max.bytes")).isEqualTo("2000000");
    assertThat(target().diff(changed).isEmpty()).isTrue();

    deploy(4);

    Until.met(() -> currentValue("log.retention.ms") == null);
    assertThat(annotations()).doesNotContainKey("slipway.dev/settings-to-forget");
    assertThat(uids()).isEqualTo(pods);
  }

  private void setBrokerConfig(int broker, String setting, String value) throws Exception {
    try (Admin admin = Admin.create(kafka.clientSettings())) {
      admin
          .incrementalAlterConfigs(
              Map.of(
                  new ConfigResource(ConfigResource.Type.BROKER, Integer.toString(broker)),
                  List.of(
                      new AlterConfigOp(
                          new ConfigEntry(setting, value), AlterConfigOp.OpType.SET))))
          .all()
          .get(5, TimeUnit.MINUTES);
    }
  }

  private Map<String, String> annotations() {
    return real.client()
        .configMaps()
        .inNamespace(NAME)
        .withName(NAME + "-slipway")
        .get()
        .getMetadata()
        .getAnnotations();
  }

  private Set<String> uids() {
    return uids("");
  }

  /** Returns the UIDs of the pods whose names contain a text. */
  private Set<String> uids(String kind) {
    return real.client().pods().inNamespace(NAME).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().contains(kind))
        .map(pod -> pod.getMetadata().getUid())
        .collect(Collectors.toSet());
  }

  private @Nullable String currentValue(String setting) throws Exception {
    ConfigResource last = new ConfigResource(ConfigResource.Type.BROKER, "3");
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      return admin
          .describeConfigs(List.of(last))
          .values()
          .values()
          .iterator()
          .next()
          .get(5, TimeUnit.MINUTES)
          .get(setting)
          .value();
    }
  }

  @Test
  @Order(7)
  void changesNumberOfControllers() {
    Set<String> brokers = uids("broker");
    for (int controllers : new int[] {3, 1}) {
      if (controllers == 1) {
        // Makes another controller the leader, which then leaves.
        kafka.controller(ControllerPlan.FIRST_ID).stop();
        kafka.controller(ControllerPlan.FIRST_ID).start();
      }
      deploy(cluster(spec(4)).kraft(kraft -> kraft.controllers(controllers)).build());

      assertThat(uids("controller")).hasSize(controllers);
      assertThat(kafka.verify(Until.LIMIT).orThrow().results())
          .filteredOn(result -> result.probe().equals("quorum"))
          .singleElement()
          .extracting(ProbeResult::seen)
          .asString()
          .contains(
              controllers == 1
                  ? " is the leader and the only member"
                  : " is the leader, with "
                      + (controllers - 1)
                      + " of "
                      + (controllers - 1)
                      + " follower");
    }
    assertThat(uids("broker")).isEqualTo(brokers);
  }

  /**
   * Tests the expansion of volumes while their pods keep running. The test cluster has no
   * expansion, so the test updates the status of the claims itself.
   */
  @Test
  @Order(8)
  void expandsVolumesWithoutRestart() throws Exception {
    Set<String> pods = uids();
    ClusterSpec larger = spec(4, "2Gi");
    assertThatThrownBy(() -> target().deploy(larger))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContainingAll("move to other volumes", "scaled-broker");
    createStorageClass(true);
    assertThat(target().diff(larger).steps())
        .extracting(Step::kind)
        .contains(Step.Kind.VOLUMES)
        .doesNotContain(Step.Kind.RESTART);

    try (SharedIndexInformer<PersistentVolumeClaim> grown =
        real.client()
            .persistentVolumeClaims()
            .inNamespace(NAME)
            .inform(new VolumeExpander(real.client()))) {
      assertThat(grown.isRunning()).isTrue();
      deploy(larger);
    }

    assertThat(real.client().persistentVolumeClaims().inNamespace(NAME).list().getItems())
        .hasSize(4)
        .allSatisfy(
            claim -> assertThat(claim.getStatus().getCapacity().get("storage")).hasToString("2Gi"));
    assertThat(uids()).isEqualTo(pods);
    assertThat(target().diff(larger).isEmpty()).isTrue();
    kafka.verify(Until.LIMIT).orThrow();
    assertThatThrownBy(() -> target().deploy(spec(4)))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("move to other volumes");
  }

  /**
   * Tests pods without a StatefulSet, as a killed deployment leaves them during the expansion of
   * volumes.
   */
  @Test
  @Order(9)
  void adoptsOrphanedPods() throws Exception {
    Set<String> pods = uids();
    Resource<StatefulSet> set =
        real.client().apps().statefulSets().inNamespace(NAME).withName(NAME + "-broker");
    set.withPropagationPolicy(DeletionPropagation.ORPHAN).delete();
    set.waitUntilCondition(Objects::isNull, 5, TimeUnit.MINUTES);

    deploy(spec(4, "2Gi"));

    assertThat(uids()).isEqualTo(pods);
    assertThat(target().diff(spec(4, "2Gi")).isEmpty()).isTrue();
  }

  @Test
  @Order(10)
  void deletesVolumesOfRemovedBrokers() {
    ClusterSpec three = spec(3, "2Gi");
    assertThat(target().deleteEmptiedVolumes().diff(three).steps())
        .filteredOn(step -> step.kind() == Step.Kind.DISCARD)
        .singleElement()
        .asString()
        .contains("data-scaled-broker-3");

    KubernetesDeployment before = kafka;
    kafka = target().deleteEmptiedVolumes().deploy(three);
    before.close();

    // Kubernetes deletes a claim shortly after the last pod that used it.
    real.client()
        .persistentVolumeClaims()
        .inNamespace(NAME)
        .withName("data-scaled-broker-3")
        .waitUntilCondition(Objects::isNull, 5, TimeUnit.MINUTES);
    assertThat(real.client().persistentVolumeClaims().inNamespace(NAME).list().getItems())
        .hasSize(3);
    assertThat(target().deleteEmptiedVolumes().diff(three).isEmpty()).isTrue();
  }

  private record VolumeExpander(KubernetesClient client)
      implements ResourceEventHandler<PersistentVolumeClaim> {
    @Override
    public void onAdd(PersistentVolumeClaim claim) {}

    @Override
    public void onUpdate(PersistentVolumeClaim before, PersistentVolumeClaim claim) {
      Map<String, Quantity> requested = claim.getSpec().getResources().getRequests();
      if (!requested.equals(claim.getStatus().getCapacity())) {
        client
            .resource(claim)
            .editStatus(there ->
                new PersistentVolumeClaimBuilder(there)
                    .editStatus()
                    .withCapacity(requested)
                    .endStatus()
                    .build());
      }
    }

    @Override
    public void onDelete(PersistentVolumeClaim claim, boolean unknown) {}
  }
}
