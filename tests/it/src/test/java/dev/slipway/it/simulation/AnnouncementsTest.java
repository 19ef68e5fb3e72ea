package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.change.Summary;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.aggregator.ArgumentsAccessor;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that the invariant of announced writes compares verb and object. */
class AnnouncementsTest {
  private static final Summary NO_SUMMARY =
      new Summary(List.of(), 0, List.of(), "", List.of(), List.of());

  private static boolean accepts(Set<String> deleted, List<Change> changes, Write write) {
    List<Step> steps =
        changes.isEmpty() ? List.of() : List.of(new Step(Step.Kind.SETTINGS, "", changes));
    return new Announcements(
            new Changes(steps, NO_SUMMARY, List.of()), deleted, Map.of(), List.of())
        .unannounced(List.of(write), Map.of())
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "PATCH, Topic orders, retention.ms 1 → 2, deleteTopics, topic, orders, '', false",
    "CREATE, Topic orders, partitions 1, deleteTopics, topic, orders, '', false",
    "PATCH, Topic orders, retention.ms 1 → 2, createTopics, topic, orders, '', false",
    "CREATE, Topic orders, partitions 1, createTopics, topic, orders, '', true",
    "PATCH, Topic orders, min.insync.replicas 1 → 2, alterPartitionReassignments, topic, orders, replicas, false",
    "PATCH, PersistentVolumeClaim a/data, size, DELETE, persistentvolumeclaims, data, '', false",
    "PATCH, PersistentVolumeClaim a/data, size, PATCH, persistentvolumeclaims, data, '', true",
    "CREATE, ACL of ann, read, deleteAcls, user, ann, '', false",
    "CREATE, ACL of ann, read, alterUserScramCredentials, user, ann, '', false",
    "CREATE, Voter 3, joins, removeRaftVoter, cluster, '', 3, false",
    "CREATE, Voter 3, joins, addRaftVoter, cluster, '', 4, false",
    "CREATE, Voter 3, joins, addRaftVoter, cluster, '', 3, true",
    "REMOVE, Pod shop-broker-3, drained, unregisterBroker, cluster, '', 2, false",
    "REMOVE, Pod shop-broker-3, drained, unregisterBroker, cluster, '', 3, true",
    "PATCH, ConfigMap a/shop-slipway, plan, DELETE, configmaps, shop-slipway, '', false"
  })
  void needsSameVerbAndObject(ArgumentsAccessor row) {
    Change change = new Change(row.get(0, Action.class), row.getString(1), row.getString(2));
    Write write = new Write(row.getString(3), row.getString(4), row.getString(5), row.getString(6));

    assertThat(accepts(Set.of(), List.of(change), write)).isEqualTo(row.getBoolean(7));
  }

  @ParameterizedTest
  @CsvSource({
    "FINISH, RESTART, all brokers, DELETE, pods, shop-broker-1, true",
    "FINISH, RESTART, all brokers, PATCH, configmaps, shop-broker, true",
    "FINISH, RESTART, all brokers, DELETE, pods, shop-zookeeper-1, false",
    "FINISH, RESTART, all brokers, DELETE, configmaps, shop-broker, false",
    "FINISH, RESTART, all brokers, DELETE, statefulsets, shop-broker, false",
    "FINISH, RESTART, all brokers, PATCH, services, shop-bootstrap, false",
    "FINISH, RESTART, all brokers, PATCH, secrets, shop-ca, false",
    "FINISH, RESTART, all brokers, PATCH, persistentvolumeclaims, data-shop-broker-0, false",
    "MIGRATE, REMOVE, ZooKeeper, DELETE, services, shop-zookeeper-client, true",
    "MIGRATE, REMOVE, ZooKeeper, DELETE, services, shop-broker, false",
    "MIGRATE, REMOVE, ZooKeeper, DELETE, persistentvolumeclaims, data-shop-zookeeper-0, false",
    "MIGRATE, CREATE, controllers, PATCH, statefulsets, shop-controller, true",
    "MIGRATE, CREATE, controllers, DELETE, pods, shop-broker-0, false",
    "MIGRATE, CREATE, controllers, returnToZooKeeper, cluster, '', false",
    "REPEAT, PATCH, ZooKeeper, removeRaftVoter, cluster, '', false",
    "REPEAT, RESTART, all nodes, PATCH, secrets, shop-ca, true",
    "REPEAT, RESTART, all nodes, DELETE, secrets, shop-ca, false",
    "ADOPT, PATCH, Service a/shop-broker, DELETE, services, shop-broker, false"
  })
  void needsSameVerbAndNodesInStagedChange(ArgumentsAccessor row) {
    Change change = new Change(row.get(1, Action.class), row.getString(2), "");
    Changes diff =
        new Changes(
            List.of(new Step(row.get(0, Step.Kind.class), "", List.of(change))),
            NO_SUMMARY,
            List.of());
    Write write = new Write(row.getString(3), row.getString(4), row.getString(5), "");

    assertThat(
            new Announcements(diff, Set.of(), Map.of(), List.of())
                .unannounced(List.of(write), Map.of()))
        .isEqualTo(row.getBoolean(6) ? List.of() : List.of(write));
  }

  @Test
  void acceptsOnlyLeaseAndNotesAfterEmptyDiff() {
    assertThat(
            List.of(
                new Write("PUT", "leases", "shop-slipway", ""),
                new Write("PATCH", "configmaps", "shop-slipway", "slipway-notes"),
                new Write("PATCH", "configmaps", "shop-slipway", "slipway"),
                new Write("createTopics", "topic", ClusterPlan.PROBE_TOPIC, ""),
                new Write("unregisterBroker", "cluster", "", "1")))
        .map(write -> accepts(Set.of(), List.of(), write))
        .containsExactly(true, true, false, false, false);
  }

  @Test
  void acceptsDeletionOnlyOfNamedTopics() {
    assertThat(List.of("orders", "audit"))
        .map(topic ->
            accepts(Set.of("orders"), List.of(), new Write("deleteTopics", "topic", topic, "")))
        .containsExactly(true, false);
  }
}
