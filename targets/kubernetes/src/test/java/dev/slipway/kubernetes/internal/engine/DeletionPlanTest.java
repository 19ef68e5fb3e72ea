package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.unready;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.write.Acceptance;
import dev.slipway.kubernetes.internal.call.write.Effect;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeletionPlanTest {
  private static final ClusterPlan PLAN =
      Planner.plan(
          ClusterSpec.builder()
              .name("orders")
              .zookeeper(zookeeper -> zookeeper.servers(1).storage(StorageSpec.ephemeral()))
              .kafka(kafka -> kafka.brokers(2).storage(StorageSpec.ephemeral()))
              .namespaces(NamespacesSpec.of("zk", "kafka"))
              .build(),
          KubernetesFacts.builder().build());

  private static final HasMetadata CONFIG_MAP =
      new ConfigMapBuilder().withMetadata(metadata("kafka", "orders-broker")).build();
  private static final HasMetadata CLAIM =
      new PersistentVolumeClaimBuilder().withMetadata(metadata("kafka", "data-0")).build();

  @Test
  void hasNoStepsWithoutObjects() {
    assertThat(deletionPlan(true, List.of(), List.of()).changes().isEmpty()).isTrue();
  }

  @Test
  void stopsBrokersBeforeZooKeeperServers() {
    DeletionPlan deletionPlan =
        deletionPlan(
            false,
            List.of(),
            List.of(
                new StatefulSetBuilder().withMetadata(metadata("zk", "orders-zookeeper")).build(),
                new PodBuilder().withMetadata(metadata("zk", "orders-zookeeper-0")).build(),
                new PodBuilder().withMetadata(metadata("kafka", "orders-broker-1")).build()));

    assertThat(deletionPlan.changes().toString())
        .isEqualTo(
            """
            Risks
              ! interrupts clients: all brokers stop
              ! deletes data: the brokers have no volumes, so all records are lost
              ! deletes data: the nodes with the metadata have no volumes, so all topics are lost

            Kubernetes
              - Pod kafka/orders-broker-1
              - Pod zk/orders-zookeeper-0
              - StatefulSet zk/orders-zookeeper

            Total: 0 to add, 0 to change, 3 to remove, 0 pods to restart, 3 risks.\
            """);
    assertThat(deletionPlan.changes().toChanges().explain())
        .endsWith(
            """
            stop orders-broker (no longer available to clients)
              remove Pod kafka/orders-broker-1: its cluster is deleted
            stop orders-zookeeper (no longer available to clients)
              remove StatefulSet zk/orders-zookeeper: its cluster is deleted
              remove Pod zk/orders-zookeeper-0: its cluster is deleted\
            """);
    assertThat(deletionPlan.removals()).isEmpty();
  }

  @Test
  void keepsNamespaceOfRetainedVolumes() {
    List<Namespace> created = List.of(namespace("zk"), namespace("kafka"));

    assertThat(changeTexts(deletionPlan(false, created, List.of(CONFIG_MAP, CLAIM))))
        .containsExactly(
            "remove ConfigMap kafka/orders-broker: its cluster is deleted",
            "remove Namespace zk: it was created for the cluster");
    assertThat(changeTexts(deletionPlan(true, created, List.of(CONFIG_MAP, CLAIM))))
        .containsExactly(
            "remove PersistentVolumeClaim kafka/data-0: its data is deleted, too",
            "remove ConfigMap kafka/orders-broker: its cluster is deleted",
            "remove Namespace zk: it was created for the cluster",
            "remove Namespace kafka: it was created for the cluster");
  }

  /**
   * Tests objects that are already being deleted. They are no reason to keep a namespace either.
   */
  @Test
  void omitsObjectsAlreadyBeingDeleted() {
    HasMetadata claim =
        new PersistentVolumeClaimBuilder()
            .withMetadata(terminatingMetadata("kafka", "data-0"))
            .build();
    HasMetadata map =
        new ConfigMapBuilder().withMetadata(terminatingMetadata("kafka", "orders-broker")).build();

    assertThat(changeTexts(deletionPlan(false, List.of(namespace("kafka")), List.of(claim, map))))
        .isEmpty();
    assertThat(changeTexts(deletionPlan(true, List.of(namespace("kafka")), List.of(claim, map))))
        .containsExactly("remove Namespace kafka: it was created for the cluster");
  }

  @Test
  void shortensGracePeriodOnlyOfBrokersWithoutQuorum() {
    WorkloadPlan brokers = PLAN.workload(NodeRole.BROKER).orElseThrow();
    HasMetadata ready =
        new PodBuilder()
            .withMetadata(metadata("zk", "orders-zookeeper-0"))
            .withNewStatus()
            .addNewCondition()
            .withType("Ready")
            .withStatus("True")
            .endCondition()
            .endStatus()
            .build();

    assertThat(deletionPlan(false, List.of(), List.of(ready)).gracePeriod(brokers)).isEmpty();
    assertThat(deletionPlan(false, List.of(), List.of()).gracePeriod(brokers)).hasValue(1);
  }

  private static DeletionPlan deletionPlan(
      boolean volumes, List<Namespace> created, List<HasMetadata> objects) {
    return new DeletionPlan(
        PLAN, ExistingObjects.of(objects), List.of(), created, Map.of(), volumes);
  }

  private static List<String> changeTexts(DeletionPlan deletionPlan) {
    return deletionPlan.changes().toChanges().steps().stream()
        .map(Step::changes)
        .flatMap(List::stream)
        .map(Change::toString)
        .toList();
  }

  private static ObjectMeta metadata(String namespace, String name) {
    return new ObjectMetaBuilder().withNamespace(namespace).withName(name).build();
  }

  private static ObjectMeta terminatingMetadata(String namespace, String name) {
    return new ObjectMetaBuilder(metadata(namespace, name))
        .withDeletionTimestamp("2026-01-01T00:00:00Z")
        .build();
  }

  private static Namespace namespace(String name) {
    return new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build();
  }

  private static DeletionPlan of(ClusterSpec spec, List<HasMetadata> objects, boolean volumes) {
    return new DeletionPlan(
        plan(spec),
        ExistingObjects.of(without("Namespace .*", objects)),
        List.of(),
        List.of(namespace("orders")),
        Map.of(),
        volumes);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void acceptsOnlyListedDeletionsOfData(boolean volumes) {
    List<HasMetadata> objects = running(zookeeper(1, 1));
    PersistentVolumeClaim own = claim("orders-broker-0", objects);
    PersistentVolumeClaim clone =
        own.edit().editMetadata().withName("backup").endMetadata().build();
    objects.add(clone);
    Acceptance acceptance = of(zookeeper(1, 1), objects, volumes).acceptance();

    assertThat(List.of(own, namespace("orders"), clone, CONFIG_MAP))
        .map(object -> acceptance.covers(new Effect.Deletion(object)))
        .containsExactly(volumes, volumes, false, true);
    assertThat(List.of(new Subject.Settings(), new Subject.Topic("audit")))
        .map(subject ->
            acceptance.covers(new Effect.Value(Delta.of(subject, "a", 1, null), Set.of())))
        .containsExactly(true, false);
    assertThat(List.of(own, CLAIM, clone, CONFIG_MAP))
        .map(DeletionPlan.belongsTo(plan(zookeeper(1, 1)), List.of(CONFIG_MAP))::test)
        .containsExactly(true, false, false, true);
  }

  @Test
  void keepsNoVolumesOfMigration() {
    Optional<ClusterSpec> migrating =
        Optional.of(
            PLAN.spec().toBuilder()
                .migration(
                    new MigrationSpec(
                        KraftSpec.builder().controllers(1).build(), MigrationSpec.Phase.DUAL_WRITE))
                .build());

    assertThat(refusal(() -> deletionPlan(false, List.of(), List.of()).requirePossible(migrating)))
        .startsWith("DATA_AT_RISK");
    assertThat(refusal(() -> deletionPlan(true, List.of(), List.of()).requirePossible(migrating)))
        .isEmpty();
    assertThat(
            refusal(() ->
                deletionPlan(false, List.of(), List.of())
                    .requirePossible(Optional.of(PLAN.spec()))))
        .isEmpty();
  }

  @Test
  void keepsNamespaceWithObjectsOfOthers() {
    DeletionPlan deletion =
        new DeletionPlan(
            PLAN,
            ExistingObjects.of(List.of()),
            List.of(),
            List.of(namespace("zk"), namespace("kafka")),
            Map.of("kafka", List.of("Pod kafka/shop")),
            true);

    assertThat(deletion.changes().objects().get(Changes.Action.REMOVE))
        .containsExactly(ResourceRef.of(namespace("zk")));
    assertThat(deletion.changes().objects().get(Changes.Action.KEEP))
        .containsExactly(ResourceRef.of(namespace("kafka")));
    assertThat(deletion.changes().risks())
        .map(ChangeRisk::code)
        .containsExactly(RiskCode.DELETED_NAMESPACES);
  }

  @Test
  void removesNoCopyExceptOfState() {
    ConfigMap copy =
        new ConfigMapBuilder()
            .withMetadata(
                metadata("kafka", "copy")
                    .edit()
                    .addNewManagedField()
                    .withManager("kubectl-expose")
                    .endManagedField()
                    .build())
            .build();
    ConfigMap state =
        copy.edit().editMetadata().withName(OwnerObject.name("orders")).endMetadata().build();
    StatefulSet exporter =
        new StatefulSetBuilder()
            .withMetadata(
                metadata("kafka", "exporter")
                    .edit()
                    .addToLabels(Labels.COMPONENT, CompanionPlan.Role.LAG_EXPORTER.word())
                    .build())
            .build();
    DeletionPlan deletion =
        new DeletionPlan(
            PLAN,
            ExistingObjects.of(List.of(copy, state)),
            List.of(exporter, CONFIG_MAP),
            List.of(),
            Map.of(),
            true);

    assertThat(deletion.removals())
        .flatMap(DeletionPlan.Removal::objects)
        .containsExactly(state, CONFIG_MAP);
    assertThat(deletion.monitoringWorkloads()).containsExactly(exporter);
    assertThat(deletion.stopMonitoring()).isPresent();
  }

  @Test
  void removesDynamicSettingsOnlyOfKeptMetadata() {
    ClusterSpec spec = zookeeper(3, 2);

    assertThat(of(spec, unready(".*zookeeper-0", running(spec)), false).changes().steps())
        .map(ChangeStep::kind)
        .startsWith(Step.Kind.SETTINGS);
    assertThat(
            List.of(
                of(spec, running(spec), true),
                of(spec, unready(".*broker-1", running(spec)), false),
                of(spec, unready(".*zookeeper-[01]", running(spec)), false),
                of(spec, without(".* data-.*", running(spec)), false)))
        .noneMatch(DeletionPlan::removesDynamicConfig);
  }

  @ParameterizedTest
  @CsvSource({
    "3, false, none, 15",
    "3, true, none, 1",
    "3, false, .*-[01], 1",
    "1, false, none, -1"
  })
  void letsCombinedNodesCloseLogsThatStay(int nodes, boolean volumes, String down, long seconds) {
    DeletionPlan deletion = of(combined(nodes), unready(down, running(combined(nodes))), volumes);

    assertThat(deletion.gracePeriod(deletion.plan().workloads().get(0)).orElse(-1))
        .isEqualTo(seconds);
  }

  @Test
  void acceptsNoSettingThatDeletesRecords() {
    Acceptance acceptance = deletionPlan(false, List.of(), List.of()).acceptance();
    Subject brokers = new Subject.Settings();

    assertThat(
            List.of(
                new Effect.Value(
                    Delta.of(brokers, "log.retention.ms", 9, null),
                    Set.of(RiskCode.DELETED_RECORDS)),
                new Effect.Value(
                    Delta.of(brokers, "min.insync.replicas", 2, 1),
                    Set.of(RiskCode.LOWER_DURABILITY)),
                new Effect.Operation(KafkaWrite.Kind.FEATURES)))
        .noneMatch(acceptance::covers);
  }

  @Test
  void keepsServedRecordsOnlyWithVolumesQuorumAndBroker() {
    ClusterSpec spec = zookeeper(1, 1);
    List<HasMetadata> all = running(spec);
    ClusterSpec ephemeral =
        TestClusters.with(spec, kafka -> kafka.storage(StorageSpec.ephemeral()));

    assertThat(
            List.of(
                of(spec, all, false),
                of(spec, all, true),
                of(ephemeral, all, false),
                of(spec, without("Pod .*zookeeper-0", all), false),
                of(spec, without("Pod .*broker-0", all), false)))
        .map(DeletionPlan::keepsServedRecords)
        .containsExactly(true, false, false, false, false);
  }
}
