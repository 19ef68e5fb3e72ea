package dev.slipway.core.internal.layout;

import static dev.slipway.core.model.StorageSpec.ephemeral;
import static dev.slipway.core.model.StorageSpec.persistent;
import static dev.slipway.core.model.StorageSpec.unspecified;
import static dev.slipway.core.plan.NodeRole.BROKER;
import static dev.slipway.core.plan.NodeRole.CONTROLLER;
import static dev.slipway.core.plan.NodeRole.ZOOKEEPER;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.internal.migration.KraftMigration;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.core.problem.Problem;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class NodeStorageTest {
  private static final ClusterSpec UNSPECIFIED = spec(unspecified(), unspecified());
  private static final ClusterSpec EPHEMERAL = spec(ephemeral(), ephemeral());
  private static final ClusterSpec NAMED_DEFAULTS = spec(persistent("2Gi"), persistent("8Gi"));

  private static ClusterSpec spec(StorageSpec ofServers, StorageSpec ofBrokers) {
    return ClusterSpec.builder()
        .zookeeper(zookeeper -> zookeeper.servers(3).storage(ofServers))
        .kafka(kafka -> kafka.brokers(3).storage(ofBrokers))
        .build();
  }

  private static ClusterSpec withKraft(ClusterSpec spec) {
    return spec.toBuilder().quorum(KraftSpec.builder().controllers(3).build()).build();
  }

  @Test
  void plansDefaultVolumesWithoutWarnings() {
    ClusterSpec resolved = NodeStorage.resolve(UNSPECIFIED, Map.of(), Optional.empty(), Map.of());
    ClusterPlan plan = Planner.plan(resolved, KubernetesFacts.builder().build());

    assertThat(plan.spec()).isEqualTo(UNSPECIFIED);
    assertThat(plan.workloads())
        .extracting(nodes -> nodes.spec().storage())
        .containsExactly(persistent("2Gi"), persistent("8Gi"));
    assertThat(plan.warnings()).isEmpty();
  }

  @Test
  void warnsOfEphemeralQuorumBesideDefaultVolumes() {
    assertThat(
            Planner.problems(spec(ephemeral(), unspecified()), KubernetesFacts.builder().build()))
        .extracting(Problem::place)
        .containsExactly("zookeeper.storage");
  }

  @Test
  void writesOnlyNamedStorage() {
    SpecJson json = SpecJson.create();

    assertThat(json.write(UNSPECIFIED)).doesNotContain("storage");
    assertThat(json.read(json.write(UNSPECIFIED))).isEqualTo(UNSPECIFIED);
    assertThat(json.read(json.write(EPHEMERAL))).isEqualTo(EPHEMERAL);
  }

  @Test
  void keepsNamedStorageAndResolvesOtherNodes() {
    var running = Map.of(ZOOKEEPER, ephemeral(), BROKER, persistent("5Gi", "fast"));

    assertThat(
            NodeStorage.resolve(
                spec(unspecified(), persistent("9Gi")), running, Optional.empty(), Map.of()))
        .isEqualTo(spec(ephemeral(), persistent("9Gi")));
    assertThat(
            NodeStorage.resolve(
                spec(persistent("1Gi"), unspecified()), running, Optional.empty(), Map.of()))
        .isEqualTo(spec(persistent("1Gi"), persistent("5Gi", "fast")));
  }

  @Test
  void prefersStatefulSetsToStoredSpecAndThatToClaims() {
    var claims = Map.of(ZOOKEEPER, persistent("3Gi"), BROKER, persistent("4Gi"));

    assertThat(
            NodeStorage.resolve(
                UNSPECIFIED, Map.of(BROKER, persistent("5Gi")), Optional.of(EPHEMERAL), claims))
        .isEqualTo(spec(ephemeral(), persistent("5Gi")));
    assertThat(NodeStorage.resolve(UNSPECIFIED, Map.of(), Optional.empty(), claims))
        .isEqualTo(spec(persistent("3Gi"), persistent("4Gi")));
  }

  @Test
  void namesDefaultVolumesOnlyIfStoredSpecDoes() {
    var running = Map.of(ZOOKEEPER, persistent("2Gi"), BROKER, persistent("8Gi"));

    assertThat(NodeStorage.resolve(UNSPECIFIED, running, Optional.of(UNSPECIFIED), Map.of()))
        .isEqualTo(UNSPECIFIED);
    assertThat(NodeStorage.resolve(UNSPECIFIED, running, Optional.of(NAMED_DEFAULTS), Map.of()))
        .isEqualTo(NAMED_DEFAULTS);
  }

  /** Tests lost claims. Nodes without volumes would pass the checks of retained claims. */
  @Test
  void givesVolumesToNodesWithoutRetainedClaims() {
    assertThat(
            NodeStorage.resolve(
                UNSPECIFIED, Map.of(), Optional.empty(), Map.of(BROKER, persistent("4Gi"))))
        .isEqualTo(spec(unspecified(), persistent("4Gi")));
  }

  @Test
  void resolvesControllersOfMigration() {
    ClusterSpec stored = spec(persistent("1Gi"), persistent("4Gi"));
    assertThat(NodeStorage.resolve(withKraft(UNSPECIFIED), Map.of(), Optional.of(stored), Map.of()))
        .isEqualTo(withKraft(stored));

    ClusterSpec held =
        UNSPECIFIED.toBuilder()
            .migration(
                new MigrationSpec(
                    KraftSpec.builder().controllers(3).build(), MigrationSpec.Phase.DUAL_WRITE))
            .build();
    assertThat(
            NodeStorage.resolve(
                    held, Map.of(CONTROLLER, persistent("3Gi")), Optional.empty(), Map.of())
                .migration())
        .contains(
            new MigrationSpec(
                KraftSpec.builder().controllers(3).storage("3Gi").build(),
                MigrationSpec.Phase.DUAL_WRITE));
  }

  @Test
  void migratesEmbeddedClusterThatWasStoredAsEphemeral() {
    KraftMigration migration = new KraftMigration(EPHEMERAL, withKraft(UNSPECIFIED), false);

    assertThat(
            migration.problems(
                LoopbackFacts.builder()
                    .folder("data")
                    .kafkaVersion("3.9.2")
                    .zookeeperVersion("3.9.4")
                    .ports(IntStream.range(20_000, 20_040).boxed().toList())
                    .build()))
        .extracting(Problem::place)
        .doesNotContain("kafka.storage");
  }

  @Test
  void makesOnlyUnspecifiedStorageEphemeral() {
    assertThat(NodeStorage.ephemeralByDefault(spec(unspecified(), persistent("1Gi"))))
        .isEqualTo(spec(ephemeral(), persistent("1Gi")));
  }
}
