package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.backup.BackupReport;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import io.fabric8.kubernetes.client.dsl.FieldValidateable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands of the pages on the CLI and on changes, and compares their output. */
@Tag("api-server")
class OperationPagesSimulationTest {
  /** A server of its own, since the pages need a further StorageClass. */
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(OperationPagesSimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final ManualPage pages;

  OperationPagesSimulationTest(@TempDir Path folder) {
    pages = new ManualPage(simulation, new Caller(simulation).target, folder);
  }

  @BeforeAll
  static void createNodesAndStorageClass() {
    KubernetesModel.createNodes(API.client());
    API.client()
        .resource(
            new StorageClassBuilder()
                .withNewMetadata()
                .withName("gp3")
                .endMetadata()
                .withProvisioner("example.com/model")
                .build())
        .create();
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void deploysFirstFile() {
    pages.withOtherCommands(words -> {
      assertThat(words).isEqualTo(List.of("kubectl", "create", "namespace", Layout.CLUSTER));
      return "namespace/" + createNamespace() + " created\n";
    });

    assertThat(pages.follow("cli.md")).isEqualTo(1);
  }

  @Test
  void changesReviewsAndApproves() {
    assertThat(pages.follow("changes.md")).isEqualTo(3);
    assertThat(pages.follow("diff.md")).isEqualTo(1);
    assertThat(pages.follow("approvals.md")).isEqualTo(2);
  }

  @Test
  @Repeat
  void inspectsRestartsAndDeletes() {
    deployExample();

    assertThat(pages.follow("inspect-a-cluster.md")).isEqualTo(3);
    assertThat(pages.follow("rolling-restart.md")).isEqualTo(1);
    simulation.expectDeletionWithVolumes();
    assertThat(pages.follow("deleting-a-cluster.md")).isEqualTo(2);
  }

  @Test
  @Repeat
  void undoesDriftAndChangesSettingsAndTopics() {
    deployExample();
    simulation.change("30 days", () -> payments().settings.put("retention.ms", "2592000000"));

    assertThat(pages.follow("drift.md")).isEqualTo(2);
    assertThat(pages.follow("broker-settings.md")).isEqualTo(1);
    assertThat(pages.follow("topics.md")).isEqualTo(3);
  }

  @Test
  @Repeat
  void scalesBrokers() {
    deployExample();

    follow(
        "scaling.md",
        "Add brokers",
        "Rebalance partitions",
        "Remove brokers",
        "Volumes of removed brokers");
  }

  @Test
  @Repeat
  void scalesZooKeeper() throws IOException {
    deployExampleWithZooKeeper();

    follow("scaling.md", "Change the number of ZooKeeper servers");
  }

  @Test
  @Repeat
  void enlargesAndReplacesVolumes() {
    deployExample();

    assertThat(pages.follow("volumes.md")).isEqualTo(3);
  }

  @Test
  @Repeat
  void rollsUpgradeBackAndFinalizesIt() {
    deployExample();

    String upgrade = "Restart with the new version";
    follow("kafka-upgrade.md", upgrade, "Roll back an upgrade", upgrade, "Finalize the upgrade");
  }

  @Test
  @Repeat
  void finalizesMigration() throws IOException {
    deployExampleWithZooKeeper();

    follow("kraft-migration.md", "Migrate", "Finalize the migration");
  }

  @Test
  @Repeat
  void rollsMigrationBack() throws IOException {
    deployExampleWithZooKeeper();

    follow("kraft-migration.md", "Migrate", "Roll back a migration");
  }

  /** The CLI's backup needs real brokers, so this test compares the report that the CLI prints. */
  @Test
  @Repeat
  void reportsBackup() throws IOException {
    deployExample();
    simulation.change(
        "records",
        () -> {
          for (int i = 0; i < 600; i++) {
            payments().partitions.get(i % 6).append(Instant.now().toEpochMilli(), "key", "value");
          }
        });

    BackupReport report = ModelBackup.write(simulation, new ModelBackup());

    assertThat(firstBlock("backup.md", "text").lines().filter(line -> !line.endsWith("…")))
        .hasSize(3)
        .isSubsetOf(report.toString().lines().toList());
  }

  @Test
  void hasValidCronJobForBackups() throws IOException {
    CronJob job =
        API.client()
            .getKubernetesSerialization()
            .unmarshal(firstBlock("scheduled-backups.md", "yaml"), CronJob.class);
    job.getMetadata().setNamespace(createNamespace());

    assertThat(
            API.client()
                .resource(job)
                .fieldValidation(FieldValidateable.Validation.STRICT)
                .create())
        .isNotNull();
  }

  private void follow(String page, String... headings) {
    for (String heading : headings) {
      assertThat(pages.follow(page, heading)).as(heading).isPositive();
    }
  }

  private void deployExample() {
    follow("changes.md", "The example cluster");
  }

  private void deployExampleWithZooKeeper() throws IOException {
    pages.edit(
        firstBlock("changes.md", "yaml")
            .replace("kind: kraft", "kind: zookeeper")
            .replace("controllers: 3", "servers: 3"));
    pages.run("slipway apply orders.yaml", 0);
  }

  private String createNamespace() {
    API.client()
        .resource(
            new NamespaceBuilder()
                .withNewMetadata()
                .withName(simulation.namespace)
                .endMetadata()
                .build())
        .create();
    return simulation.namespace;
  }

  private TopicModel payments() {
    return Objects.requireNonNull(simulation.kafka.topics.get("payments"));
  }

  private static String firstBlock(String page, String language) throws IOException {
    return Files.readString(Path.of("../../docs", page))
        .split("```" + language + "\n", -1)[1]
        .split("```", -1)[0];
  }
}
