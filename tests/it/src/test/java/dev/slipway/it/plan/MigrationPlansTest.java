package dev.slipway.it.plan;

import static dev.slipway.core.model.StorageSpec.ephemeral;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.it.embedded.MigratedClusters.until;
import static dev.slipway.mesh.istio.Istio.istio;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.copy.MigrationCopies;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.json.PlanJson;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests the phases of a migration to KRaft, their plans, and the refusals that follow from
 * specifications.
 */
class MigrationPlansTest {
  private static final KubernetesFacts FACTS =
      KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").quorumMembers(3).build();
  private static final ClusterSpec ZOOKEEPER =
      cluster("orders")
          .zookeeper(servers -> servers.servers(3).storage(persistent("1Gi")))
          .kafka(kafka ->
              kafka
                  .brokers(3)
                  .storage(persistent("9Gi"))
                  .setting("zookeeper.session.timeout.ms", "20000")
                  .setting("inter.broker.protocol.version", "3.9"))
          .mesh(istio())
          .monitoring(monitoring -> monitoring.prometheus(prometheus -> {}))
          .inNamespaces("zookeeper", "kafka")
          .build();
  private static final ClusterSpec KRAFT = cluster(ZOOKEEPER).kraft(3).build();

  private static ClusterSpec in(Phase phase) {
    return until(phase, ZOOKEEPER, KRAFT);
  }

  private static ClusterPlan plan(ClusterSpec spec) {
    return Planner.plan(spec, FACTS);
  }

  @ParameterizedTest
  @CsvSource({
    "CONTROLLERS, CONTROLLERS DUAL_WRITE KRAFT_BROKERS, CONTROLLER_REMOVAL",
    "DUAL_WRITE, DUAL_WRITE KRAFT_BROKERS, CONTROLLER_REMOVAL",
    "KRAFT_BROKERS, KRAFT_BROKERS, BROKER_ROLLBACK CONTROLLER_REMOVAL",
    "BROKER_ROLLBACK, BROKER_ROLLBACK DUAL_WRITE KRAFT_BROKERS, BROKER_ROLLBACK CONTROLLER_REMOVAL",
    "CONTROLLER_REMOVAL, CONTROLLER_REMOVAL CONTROLLERS DUAL_WRITE KRAFT_BROKERS, CONTROLLER_REMOVAL"
  })
  void continuesInBothDirections(Phase begun, String held, String back) {
    assertThat(phases(new KraftMigration(in(begun), KRAFT, true))).isEqualTo(held);
    assertThat(phases(new KraftMigration(in(begun), KRAFT, false)))
        .isEqualTo(held + " FINALIZATION end");
    assertThat(phases(new KraftMigration(in(begun), ZOOKEEPER, true))).isEqualTo(back + " end");
  }

  private static String phases(KraftMigration migration) {
    assertThat(migration.problems(FACTS)).isEmpty();
    ClusterSpec stored = migration.deployed();
    for (ClusterSpec stage : migration.stages()) {
      assertThat(KraftMigration.mayFollow(stored, stage)).isTrue();
      stored = stage;
    }
    return migration.stages().stream()
        .map(stage -> Migrations.phaseOf(stage).map(Phase::name).orElse("end"))
        .collect(Collectors.joining(" "));
  }

  @Test
  void refusesRollbackOfFinalization() {
    assertThat(new KraftMigration(in(Phase.FINALIZATION), ZOOKEEPER, false).problems(FACTS))
        .extracting(Problem::place)
        .containsExactly("quorum");
    assertThat(KraftMigration.mayFollow(in(Phase.FINALIZATION), in(Phase.CONTROLLER_REMOVAL)))
        .isFalse();
    assertThat(phases(new KraftMigration(in(Phase.FINALIZATION), KRAFT, true)))
        .isEqualTo("FINALIZATION end");
  }

  @Test
  void namesAllReasonsAtOnce() {
    ClusterSpec running =
        cluster("orders")
            .zookeeper(servers -> servers.servers(3).storage(ephemeral()))
            .kafka(kafka ->
                kafka
                    .brokers(3)
                    .storage(ephemeral())
                    .version("3.9.1")
                    .setting("alter.config.policy.class.name", "example.Policy")
                    .setting("zookeeper.set.acl", "TRUE"))
            .build();
    ClusterSpec wanted =
        cluster(running).kraft(3).kafka(kafka -> kafka.brokers(4)).label("team", "shop").build();

    assertThat(new KraftMigration(running, wanted, false).problems(FACTS))
        .extracting(Problem::place)
        .containsExactly(
            "labels",
            "kafka.brokers",
            "kafka.version",
            "kafka.settings[alter.config.policy.class.name]",
            "kafka.settings[zookeeper.set.acl]",
            "zookeeper.storage",
            "kafka.storage",
            "kraft.storage");
  }

  @Test
  void changesFilesOnlyWhereNeeded() {
    assertThat(plan(in(Phase.CONTROLLERS)).brokers()).isEqualTo(plan(ZOOKEEPER).brokers());
    assertThat(plan(in(Phase.KRAFT_BROKERS)).brokers()).isEqualTo(plan(KRAFT).brokers());
    assertThat(plan(in(Phase.KRAFT_BROKERS)).controllers())
        .isEqualTo(plan(in(Phase.CONTROLLERS)).controllers());
    assertThat(plan(in(Phase.FINALIZATION)).controllers()).isEqualTo(plan(KRAFT).controllers());
    assertThat(
            plan(in(Phase.DUAL_WRITE))
                .controllers()
                .get(0)
                .config()
                .value("zookeeper.session.timeout.ms"))
        .contains("20000");
  }

  @Test
  void letsControllersReachZooKeeperAndBrokers() {
    assertThat(plan(in(Phase.DUAL_WRITE)).traffic())
        .filteredOn(
            edge -> edge.from() instanceof Party.Nodes nodes && nodes.role() == NodeRole.CONTROLLER)
        .extracting(edge -> ((Party.Nodes) edge.to()).role())
        .containsExactlyInAnyOrder(NodeRole.values());
  }

  @ParameterizedTest
  @EnumSource
  void storesAndRendersEachPhase(Phase phase) {
    SpecJson json = SpecJson.create();
    ClusterPlan plan = plan(in(phase));

    assertThat(json.read(json.write(plan.spec()))).isEqualTo(in(phase));
    assertThat(
            PlanJson.of(json)
                .read(PlanJson.of(json).write(plan), plan.spec(), (node, key) -> Optional.empty())
                .workloads())
        .isEqualTo(plan.workloads());

    assertThat(configuration(plan).contains("KafkaQuorumIncomplete"))
        .isEqualTo(phase != Phase.CONTROLLER_REMOVAL);
  }

  @Test
  void formatsControllersWithClusterIdThatLooksLikeOption() {
    KubernetesFacts facts =
        KubernetesFacts.builder().clusterId("-kU3OEVBNTcwNTJENDM2Qg").quorumMembers(3).build();

    assertThat(configuration(Planner.plan(in(Phase.CONTROLLERS), facts)))
        .contains("format --cluster-id=\"$id\"");
  }

  private String configuration(ClusterPlan plan) {
    return KubernetesRenderer.render(
            plan,
            ServerVersion.of("v1.36.0"),
            ProviderSource.of(getClass().getClassLoader()),
            Patches.none())
        .objects(ConfigMap.class)
        .map(ConfigMap::getData)
        .toList()
        .toString();
  }

  @Test
  void givesControllersThePlacementAndResourcesOfZooKeeper() {
    ClusterSpec before =
        cluster()
            .zookeeper(servers ->
                servers
                    .servers(3)
                    .resources(resources -> resources.memory("4Gi").cpu("1"))
                    .placement(placement ->
                        placement.nodeSelector("pool", "kafka").spread(SpreadSpec.overZones(3))))
            .kafka(3)
            .build();
    NodeSpec servers = (NodeSpec) before.quorum();

    NodeSpec controllers = (NodeSpec) cluster(before).kraft(3).build().quorum();

    assertThat(controllers.placement()).isEqualTo(servers.placement());
    assertThat(controllers.resources()).isEqualTo(servers.resources());
  }

  private static List<String> refused(ClusterSpec deployed, ClusterSpec wanted) {
    return new KraftMigration(deployed, wanted, false)
        .problems(FACTS).stream().map(Problem::place).toList();
  }

  @Test
  void permitsOnlyRepairsOfBrokersDuringMigration() {
    ClusterSpec larger =
        KRAFT.toBuilder()
            .kafka(kafka -> kafka.resources(resources -> resources.heap("2Gi")))
            .build();
    ClusterSpec begun = in(Phase.DUAL_WRITE);

    assertThat(refused(ZOOKEEPER, larger)).containsExactly("kafka.resources");
    assertThat(refused(begun, larger)).isEmpty();
    assertThat(refused(begun, KRAFT.toBuilder().kraft(kraft -> kraft.controllers(5)).build()))
        .contains("kraft.controllers");
    assertThat(
            refused(
                begun,
                KRAFT.toBuilder()
                    .kraft(kraft -> kraft.layout(layout -> layout.firstId(50)))
                    .build()))
        .contains("kraft.layout");
    assertThat(
            new KraftMigration(
                    ZOOKEEPER,
                    KRAFT.toBuilder().kafka(kafka -> kafka.version("4.3.1").brokers(4)).build(),
                    false)
                .problems(FACTS))
        .filteredOn(problem -> problem.fix().endsWith("only afterwards"))
        .map(Problem::place)
        .containsExactly("kafka.version");
  }

  @Test
  void checksBrokersOnlyBeforeMigration() {
    ClusterSpec held =
        ZOOKEEPER.toBuilder()
            .kafka(kafka ->
                kafka
                    .setting("inter.broker.protocol.version", "3.8")
                    .setting("alter.config.policy.class.name", "example.Policy")
                    .setting("alter.config.policy.kraft.compatibility.enable", "true"))
            .build();
    ClusterSpec existing =
        ZOOKEEPER.toBuilder()
            .quorum(new ExistingZooKeeper("zk:2181", ""))
            .namespaces(NamespacesSpec.of("kafka", "kafka"))
            .build();
    KraftSpec controllers = (KraftSpec) KRAFT.quorum();

    assertThat(refused(held, cluster(held).kraft(3).build()))
        .containsExactly("kafka.settings[inter.broker.protocol.version]");
    assertThat(
            refused(
                held.toBuilder()
                    .migration(new MigrationSpec(controllers, Phase.CONTROLLERS))
                    .build(),
                held))
        .isEmpty();
    assertThat(refused(existing, MigrationCopies.withKraft(existing, controllers))).isEmpty();
  }

  @Test
  void namesErrorsOfResult() {
    ClusterSpec invalid =
        ZOOKEEPER.toBuilder()
            .kafka(kafka -> kafka.topic("wide", topic -> topic.replicas(4)))
            .build();

    assertThat(
            new KraftMigration(invalid, cluster(invalid).kraft(3).build(), false)
                .problems(KubernetesFacts.builder().clusterId("any").deployed(invalid).build()))
        .map(Problem::place)
        .containsExactly("kafka.topics[wide].replicas");
  }
}
