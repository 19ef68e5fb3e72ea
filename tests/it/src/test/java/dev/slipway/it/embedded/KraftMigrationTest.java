package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.it.embedded.MigratedClusters.assertElectsLeaders;
import static dev.slipway.it.embedded.MigratedClusters.assertFilled;
import static dev.slipway.it.embedded.MigratedClusters.fill;
import static dev.slipway.it.embedded.MigratedClusters.reelect;
import static dev.slipway.it.embedded.MigratedClusters.until;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.ZooKeeperClient;
import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.migration.MetadataInventory.Kind;
import dev.slipway.core.migration.Rehearsal;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MigrationSpec.Phase;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.junit5.change.Ledger;
import dev.slipway.testing.KafkaPermissions;
import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the migration of data folders from ZooKeeper to KRaft. */
@Tag("thorough")
class KraftMigrationTest {
  private static final ClusterSpec ZOOKEEPER = cluster("moving").zookeeper(1).kafka(2).build();
  private static final ClusterSpec KRAFT = cluster(ZOOKEEPER).kraft(1).build();

  private final Path folder;
  private final EmbeddedTarget target;

  KraftMigrationTest(@TempDir Path temp) {
    folder = temp.resolve("data");
    target = EmbeddedTarget.create().dataIn(folder);
  }

  @Test
  @Repeat
  void migratesSecuredClusterWithChroot() throws Exception {
    ClusterSpec zookeeper =
        cluster("secure")
            .zookeeper(servers -> servers.servers(1).chroot("/kafka"))
            .kafka(kafka -> kafka.brokers(1).topic("payments"))
            .secured(security ->
                security.user("billing", user -> user.produce("payments").group("billing-*")))
            .build();
    // With frequent snapshots, the metadata is compared from one of them.
    ClusterSpec kraft =
        cluster(zookeeper)
            .kraft(controllers ->
                controllers
                    .controllers(1)
                    .setting("metadata.log.max.record.bytes.between.snapshots", "2000"))
            .build();
    try (Ledger ledger = written(zookeeper);
        EmbeddedDeployment kafka = target.deploy(kraft)) {
      assertThat(kafka.plan().spec()).isEqualTo(kraft);
      ledger.check(kafka);
      assertFilled(kafka, "before");
      KafkaPermissions.assertWritesOnly("payments", kafka.clientSettings("billing"));
    }
  }

  @Test
  @Repeat
  void rollsBackAfterTenElections() throws Exception {
    try (Ledger ledger = written(ZOOKEEPER)) {
      rollBack(Phase.KRAFT_BROKERS, "during", ledger);
    }
  }

  @Repeat
  @ParameterizedTest
  @EnumSource(names = {"CONTROLLERS", "DUAL_WRITE", "KRAFT_BROKERS"})
  void rollsBackTwice(Phase phase) throws Exception {
    try (Ledger ledger = written(ZOOKEEPER)) {
      rollBack(phase, "first", ledger);
      rollBack(phase, "second", ledger);
    }
  }

  private void rollBack(Phase phase, String name, Ledger ledger) throws Exception {
    try (EmbeddedDeployment kafka = target.deploy(until(Phase.CONTROLLERS, ZOOKEEPER, KRAFT))) {
      reelect(kafka, 10);
    }
    try (EmbeddedDeployment kafka =
        target
            .holdBeforeFinalizing()
            .deploy(phase == Phase.KRAFT_BROKERS ? KRAFT : until(phase, ZOOKEEPER, KRAFT))) {
      assertThat(Migrations.phaseOf(kafka.plan().spec())).contains(phase);
      fill(kafka, name);
      kafka.verify().orThrow();
    }
    try (EmbeddedDeployment kafka = target.deploy(ZOOKEEPER)) {
      assertFilled(kafka, name);
      assertElectsLeaders(kafka, name);
      ledger.check(kafka);
    }
    assertThat(folder.resolve("moving-controller-0")).doesNotExist();
    assertThat(folder).isDirectoryNotContaining("glob:**/controllers-before-rollback-*");
  }

  @Test
  void namesAllPlantedFaultsAndChangesNothing() throws Exception {
    try (EmbeddedDeployment kafka = target.deploy(ZOOKEEPER);
        ZooKeeperClient client =
            ZooKeeperClient.open(
                kafka.plan().servers().get(0).client(), new ListenerProtocol.Plaintext(), "")) {
      kafka.broker(1).stop();
      kafka.broker(0).stop();
      String topic = "/brokers/topics/lost";
      client.create(
          new TreeMap<>(
              Map.of(
                  "/migration",
                  "",
                  topic,
                  "{\"version\":1,\"partitions\":{\"0\":[7]}}",
                  topic + "/partitions",
                  "",
                  topic + "/partitions/0",
                  "",
                  topic + "/partitions/0/state",
                  "{\"controller_epoch\":40,\"leader\":-1,\"version\":1,\"leader_epoch\":1,\"isr\":[7]}",
                  "/config/brokers/1",
                  "{\"version\":1,\"config\":{\"listener.security.protocol.map\":\"CLIENT:PLAINTEXT,INTERNAL:PLAINTEXT\"}}")));
    }
    Files.createDirectory(folder.resolve("moving-controller-0"));
    ClusterSpec changed = cluster(KRAFT).kafka(kafka -> kafka.brokers(3)).build();
    String[] faults = {
      "topic lost: The topic has replicas on brokers [7]",
      "broker 1: The broker has dynamic listeners",
      "znode /migration: This znode exists",
      "(expected: >= 40",
      "moving-controller-0: Data of earlier KRaft controllers exists",
      "kafka.brokers: This option differs"
    };

    Rehearsal rehearsal = target.rehearse(changed);

    assertThat(rehearsal.failures()).hasSameSizeAs(faults);
    assertThat(rehearsal.toString()).contains(faults);
    assertThat(rehearsal.before().of(Kind.TOPICS)).containsExactly("lost");
    assertThatThrownBy(() -> target.deploy(changed))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContainingAll(faults);
    assertThat(stored()).isEqualTo(ZOOKEEPER);
    assertThatThrownBy(() -> target.rehearse(ZOOKEEPER))
        .hasMessageContaining("no migration to rehearse");
  }

  @Test
  @Repeat
  void reportsMetadataThatOnlyZooKeeperHas() throws Exception {
    target.deploy(ZOOKEEPER).close();
    try (EmbeddedDeployment kafka = target.deploy(until(Phase.DUAL_WRITE, ZOOKEEPER, KRAFT));
        ZooKeeperClient client =
            ZooKeeperClient.open(
                kafka.plan().servers().get(0).client(), new ListenerProtocol.Plaintext(), "")) {
      // After this change has reached ZooKeeper, the controller doesn't overwrite others.
      fill(kafka, "both");
      Until.met(() -> !client.readTrees(List.of("/config/users/both")).isEmpty());
      client.create(
          new TreeMap<>(
              Map.of(
                  "/config/clients/stray",
                  "{\"version\":1,\"config\":{\"producer_byte_rate\":\"9\"}}")));
      Access access =
          new Access() {
            @Override
            public Optional<Endpoint> server(int id) {
              return Optional.of(kafka.plan().servers().get(0).client());
            }

            @Override
            public List<Door> doors() {
              return List.of();
            }
          };

      assertThatThrownBy(
              new MetadataStores(kafka.plan(), access, TimeLimit.in(Duration.ofSeconds(1)), false)
                  ::awaitPhase)
          .isInstanceOf(NotReadyException.class)
          .satisfies(hasCode(FailureCode.MIGRATION_INCOMPLETE))
          .hasMessageContaining("quotas: clients/stray producer_byte_rate is only in ZooKeeper");
    }
  }

  /** Kills deployments in random phases and directions. */
  @ParameterizedTest
  @MethodSource("dev.slipway.it.embedded.SoakTest#seeds")
  @Soak
  void continuesAfterKills(long seed) throws Exception {
    SplittableRandom random = new SplittableRandom(seed);
    ClusterSpec kraft = cluster(ZOOKEEPER).kraft(random.nextBoolean() ? 1 : 3).build();
    try (Ledger ledger = written(ZOOKEEPER)) {
      Phase phase =
          List.of(Phase.CONTROLLERS, Phase.DUAL_WRITE, Phase.KRAFT_BROKERS, Phase.FINALIZATION)
              .get(random.nextInt(4));
      kill(kraft, phase, random);
      boolean reversible =
          Migrations.phaseOf(stored()).filter(begun -> begun != Phase.FINALIZATION).isPresent();
      if (reversible && random.nextBoolean()) {
        kill(ZOOKEEPER, Phase.CONTROLLER_REMOVAL, random);
      }
      try (EmbeddedDeployment kafka =
          target.deploy(reversible && random.nextBoolean() ? ZOOKEEPER : kraft)) {
        assertFilled(kafka, "before");
        assertElectsLeaders(kafka, "before");
        ledger.check(kafka);
      }
    }
  }

  private void kill(ClusterSpec spec, Phase phase, SplittableRandom random) throws Exception {
    Path file =
        Files.writeString(folder.resolveSibling("spec.json"), SpecJson.create().write(spec));
    try (OtherJvm program = OtherJvm.of(MigrationProgram.class, List.of(), folder, file)) {
      Until.met(() ->
          Files.readString(folder.resolve("cluster.json")).contains('"' + phase.name() + '"'));
      program.process().waitFor(random.nextInt(6_000), TimeUnit.MILLISECONDS);
      program.process().destroyForcibly().waitFor();
    }
  }

  private ClusterSpec stored() throws IOException {
    return SpecJson.create().read(Files.readString(folder.resolve("cluster.json")));
  }

  /** Fills a new data folder, and returns the ledger of its records. */
  private Ledger written(ClusterSpec spec) throws Exception {
    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      Ledger ledger = Ledger.open(kafka);
      fill(kafka, "before");
      ledger.awaitMore(100);
      ledger.check();
      return ledger;
    }
  }
}
