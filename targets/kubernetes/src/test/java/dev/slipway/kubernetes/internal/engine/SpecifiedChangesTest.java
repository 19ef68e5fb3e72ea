package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.core.internal.write.KafkaWrite;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.AclPlan;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.write.Effect;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that a deployment without an approval accepts only what ends at the values of its plan. */
class SpecifiedChangesTest {

  private static final Subject AUDIT = new Subject.Topic("audit");
  private static final Subject OTHER = new Subject.Topic("other");
  private static final ClusterSpec SPEC =
      with(
              combined(3),
              kafka ->
                  kafka.topic(
                      "audit",
                      topic -> topic.partitions(4).replicas(2).setting("retention.ms", "7")))
          .toBuilder()
          .security(
              security ->
                  security
                      .listener("client", Authentication.SCRAM_SHA_512)
                      .user("ann", ann -> ann.consume("audit")))
          .build();

  private static SpecifiedChanges of(
      ClusterSpec spec, boolean removesBrokers, boolean finalizes, HasMetadata... leftovers) {
    return new SpecifiedChanges(
        plan(spec),
        Map.of("log.retention.ms", "9"),
        Stream.of(leftovers).map(ResourceRef::of).collect(Collectors.toSet()),
        removesBrokers,
        finalizes);
  }

  private static boolean covers(Delta change) {
    return of(SPEC, false, false).covers(new Effect.Value(change, Set.of()));
  }

  @Test
  void coversOnlyPlannedValues() {
    AclPlan planned = new AclPlan("ann", "TOPIC", "audit", false, "READ");
    AclPlan unplanned = new AclPlan("ann", "TOPIC", "other", false, "READ");

    assertThat(
            List.of(
                Delta.of(AUDIT, "retention.ms", 30, "+7"),
                Delta.of(AUDIT, "retention.bytes", 30, null),
                Delta.of(AUDIT, Subject.Topic.PARTITIONS, 1, 4),
                Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 2),
                Delta.of(new Subject.Settings(), "log.retention.ms", 30, 9),
                Delta.of(new Subject.Settings(), "log.retention.ms", 30, null),
                Delta.of(new Subject.Password("User:bob"), "password", "***", null),
                Delta.ofAcls(Set.of(), Set.of(planned)).get(0),
                Delta.ofAcls(Set.of(unplanned), Set.of()).get(0)))
        .allMatch(SpecifiedChangesTest::covers);
    assertThat(
            List.of(
                Delta.of(AUDIT, "retention.ms", 30, 1),
                Delta.of(AUDIT, "retention.ms", 30, null),
                Delta.of(AUDIT, "retention.bytes", 30, 1),
                Delta.of(AUDIT, Subject.Topic.WHOLE, "audit", null),
                Delta.of(AUDIT, Subject.Topic.PARTITIONS, 1, 5),
                Delta.of(AUDIT, Subject.Topic.REPLICAS, 3, 1),
                Delta.of(OTHER, "retention.ms", 30, null),
                Delta.of(OTHER, Subject.Topic.REPLICAS, 4, 3),
                Delta.of(new Subject.Settings(), "log.retention.ms", 30, 1),
                Delta.of(new Subject.Password("User:ann"), "password", "***", null),
                Delta.ofAcls(Set.of(), Set.of(unplanned)).get(0),
                Delta.ofAcls(Set.of(planned), Set.of()).get(0)))
        .noneMatch(SpecifiedChangesTest::covers);
  }

  @Test
  void coversReplicasOfAnyTopicIfBrokersAreRemoved() {
    assertThat(
            List.of(
                Delta.of(OTHER, Subject.Topic.REPLICAS, 4, 3),
                Delta.of(OTHER, "retention.ms", 4, 3)))
        .map(change -> of(SPEC, true, false).covers(new Effect.Value(change, Set.of())))
        .containsExactly(true, false);
  }

  @Test
  void coversDataOnlyOfLeftoversAndOfRollback() {
    ClusterSpec plain = zookeeper(1, 2);
    ClusterSpec rollback =
        plain.toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(1).build(),
                    MigrationSpec.Phase.CONTROLLER_REMOVAL))
            .build();
    ClusterSpec migration =
        rollback.toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(1).build(), MigrationSpec.Phase.DUAL_WRITE))
            .build();
    PersistentVolumeClaim leftover = claim("orders-broker-1", running(plain));
    PersistentVolumeClaim clone =
        leftover.edit().editMetadata().withName("backup").endMetadata().build();
    List<Effect> effects =
        List.of(
            new Effect.Deletion(
                new ConfigMapBuilder().withNewMetadata().withName("any").endMetadata().build()),
            new Effect.Deletion(leftover),
            new Effect.Deletion(claim("orders-broker-0", running(plain))),
            new Effect.Deletion(claim("orders-controller-0", running(kraft(1, 1)))),
            new Effect.Expansion(leftover),
            new Effect.Expansion(clone),
            new Effect.Operation(KafkaWrite.Kind.FEATURES),
            new Effect.Operation(KafkaWrite.Kind.ZNODES),
            new Effect.Operation(KafkaWrite.Kind.UNCLEAN_ELECTION));

    assertThat(effects)
        .map(of(plain, false, true, leftover)::covers)
        .containsExactly(true, true, false, false, true, false, true, false, false);
    assertThat(effects)
        .map(of(rollback, false, false)::covers)
        .containsExactly(true, false, false, true, true, false, false, true, false);
    assertThat(of(migration, false, false).covers(effects.get(3))).isFalse();
  }
}
