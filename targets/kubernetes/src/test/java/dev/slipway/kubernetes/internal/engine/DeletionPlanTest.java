package dev.slipway.kubernetes.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.observe.ExistingObjects;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSetBuilder;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class DeletionPlanTest {
  private static final ClusterPlan PLAN =
      Planner.plan(
          ClusterSpec.builder()
              .name("orders")
              .zookeeper(zookeeper -> zookeeper.servers(1))
              .kafka(kafka -> kafka.brokers(2))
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

            Kubernetes
              - Pod kafka/orders-broker-1
              - Pod zk/orders-zookeeper-0
              - StatefulSet zk/orders-zookeeper

            Total: 0 to add, 0 to change, 3 to remove, 0 pods to restart, 2 risks.\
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
}
