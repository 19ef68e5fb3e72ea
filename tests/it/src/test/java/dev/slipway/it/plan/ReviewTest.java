package dev.slipway.it.plan;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.KafkaChanges;
import dev.slipway.kubernetes.internal.call.changeset.PlannedChanges;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import dev.slipway.kubernetes.internal.engine.review.SpecChanges;
import dev.slipway.kubernetes.internal.engine.review.SpecRisks;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the changed options and the risks that follow from two specifications. */
class ReviewTest {
  private static final ClusterSpec DEPLOYED =
      cluster("shop")
          .zookeeper(3)
          .kafka(kafka ->
              kafka
                  .brokers(3)
                  .resources(resources -> resources.heap("320Mi"))
                  .setting("ssl.key.password", "hunter2")
                  .pod(pod -> pod.environment("KEY", "hunter2"))
                  .topic("orders", topic -> topic.partitions(6).setting("retention.ms", "9000")))
          .build();
  private static final ClusterSpec SECURED =
      cluster("shop")
          .kraft()
          .kafka(3)
          .secured(
              security -> security.user("billing", user -> user.produce("orders").consume("audit")))
          .build();

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(
        spec, KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
  }

  private static List<Risk> risks(ClusterSpec deployed, ClusterSpec next) {
    return SpecRisks.of(plan(deployed), plan(next), SpecJson.create()).stream()
        .map(ChangeRisk::toRisk)
        .toList();
  }

  @Test
  void namesOptionsWithBothValuesAndWithoutSecrets() {
    SpecChanges changes =
        new SpecChanges(
            DEPLOYED,
            cluster(DEPLOYED)
                .kafka(kafka ->
                    kafka
                        .resources(resources -> resources.heap("400Mi"))
                        .setting("ssl.key.password", "hunter3")
                        .setting("log.retention.ms", "5")
                        .pod(pod -> pod.environment("KEY", "hunter3"))
                        .topic("audit", topic -> topic.partitions(2)))
                .build(),
            SpecJson.create());

    assertThat(changes.changes().lines())
        .map(OptionChange::text)
        .containsExactly(
            "kafka.pod.environment.KEY (hidden) → (hidden)",
            "kafka.resources.heap 320Mi → 400Mi",
            "kafka.settings[log.retention.ms] (none) → 5",
            "kafka.settings[ssl.key.password] (hidden) → (hidden)",
            "kafka.topics[audit] is added");
  }

  @Test
  void showsLongValuesFromWhereTheyDiffer() {
    assertThat(
            ValueChange.of(
                    ValueChange.Kind.FIELD,
                    FieldPath.of("a"),
                    "x".repeat(500) + "a",
                    "x".repeat(500) + "b")
                .values())
        .isEqualTo("…" + "x".repeat(20) + "a → …" + "x".repeat(20) + "b");
  }

  @Test
  void listsTopicsThatGrowWithBrokers() {
    ClusterPlan one = plan(cluster("shop").zookeeper(1).kafka(1).build());
    ClusterPlan three = plan(cluster("shop").zookeeper(1).kafka(3).build());

    assertThat(PlannedChanges.ofAddedBrokers(one, three))
        .map(ChangeItem::toString)
        .contains(
            "patch Topic __consumer_offsets: replicas 1 → 3, if it exists",
            "patch Topic __slipway_probe: partitions 1 → 3, one for each broker",
            "patch Topic created by any client: replicas 1 → 3, if it exists");
    assertThat(PlannedChanges.ofAddedBrokers(three, three)).isEmpty();
  }

  @Test
  void findsMorePartitionsAndShorterRetention() {
    assertThat(
            risks(
                DEPLOYED,
                cluster(DEPLOYED)
                    .kafka(kafka ->
                        kafka.topic(
                            "orders", topic -> topic.partitions(12).setting("retention.ms", "100")))
                    .build()))
        .extracting(Risk::toString)
        .containsExactly(
            "irreversible: partitions can't be removed again, and keys go to other partitions: orders 6 → 12",
            "deletes data: Kafka may delete records that it keeps now: orders retention.ms 9000 → 100");
    assertThat(
            risks(
                DEPLOYED,
                cluster(DEPLOYED)
                    .kafka(kafka ->
                        kafka.topic(
                            "orders", topic -> topic.partitions(6).setting("retention.ms", "-1")))
                    .build()))
        .isEmpty();
  }

  @Test
  void findsRisksOfRemovedOptions() {
    ClusterSpec plain = cluster("shop").kraft().kafka(3).expose(loadBalancerPerBroker()).build();
    ClusterSpec guarded =
        cluster(plain)
            .kafka(KafkaSpec.Builder::zonesAsRacks)
            .expose(loadBalancerPerBroker().sourceRange("192.0.2.0/24"))
            .networkPolicies()
            .build();

    assertThat(risks(guarded, plain))
        .extracting(Risk::toString)
        .contains(
            "weakens security: the NetworkPolicies are left out: every pod can connect",
            "weakens security: more clients may get access: listeners[external].exposure.sourceRanges",
            "deletes data: records are more likely to be lost when a node fails: kafka.rackLabel");
  }

  @Test
  void leavesRisksOfMigrationToItsStages() {
    assertThat(risks(DEPLOYED, cluster(DEPLOYED).kraft(3).build())).isEmpty();
  }

  @Test
  void findsSecurityThatIsLeftOut() {
    List<Risk> risks = risks(SECURED, cluster("shop").kraft().kafka(3).build());

    assertThat(risks)
        .extracting(Risk::kind)
        .contains(Risk.Kind.WEAKENS_SECURITY, Risk.Kind.INTERRUPTS_CLIENTS);
    assertThat(risks.toString()).contains("the security is left out");
    assertThat(risks(SECURED, SECURED)).isEmpty();
  }

  @Test
  void listsAclsAndFindsWidePermissions() {
    ClusterSpec next =
        cluster(SECURED)
            .secured(
                security -> security.user("billing", user -> user.produce("orders").consume("*")))
            .build();

    assertThat(KafkaChanges.ofUsers(PlannedChanges.users(Optional.of(plan(SECURED)), plan(next))))
        .extracting(Object::toString)
        .containsExactly(
            "create ACL of billing: allow READ on TOPIC *",
            "remove ACL of billing: allow READ on TOPIC audit");
    assertThat(risks(SECURED, next))
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.WEAKENS_SECURITY);
  }
}
