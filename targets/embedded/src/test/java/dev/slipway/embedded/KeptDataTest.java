package dev.slipway.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.planning.Planner;
import dev.slipway.embedded.internal.process.ClassDataArchiveMode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the decisions about a data folder with its files, but without servers. */
class KeptDataTest {
  private static final ClusterSpec ZOOKEEPER =
      ClusterSpec.builder()
          .name("shop")
          .zookeeper(servers -> servers.servers(3))
          .kafka(kafka -> kafka.brokers(2))
          .build();
  private static final ClusterSpec KRAFT =
      ClusterSpec.builder()
          .name("shop")
          .kraft(quorum -> quorum.controllers(1))
          .kafka(kafka -> kafka.brokers(2))
          .build();
  private static final ClusterSpec COMBINED =
      ClusterSpec.builder()
          .name("shop")
          .quorum(new CombinedKraft())
          .kafka(kafka -> kafka.brokers(1))
          .build();

  @TempDir private Path root;

  private static ClusterSpec with(ClusterSpec spec, Consumer<KafkaSpec.Builder> options) {
    return spec.toBuilder().kafka(options).build();
  }

  private static ClusterSpec in(MigrationSpec.Phase phase) {
    return ZOOKEEPER.toBuilder()
        .migration(new MigrationSpec(KraftSpec.builder().controllers(1).build(), phase))
        .build();
  }

  private ClusterPlan plan(ClusterSpec spec) {
    EmbeddedOptions options =
        EmbeddedOptions.unspecified(ClassDataArchiveMode.OFF)
            .with(draft -> draft.data = Optional.of(root));
    return Planner.adopt(
        spec,
        new EmbeddedPlanner(spec, options, options.catalog().versions(spec.kafka().version()))
            .facts(root, IntStream.range(40_000, 40_030).boxed().toList()));
  }

  private DataFolder prepare(ClusterSpec spec) throws IOException {
    DataFolder folder = new DataFolder(root);
    folder.claim(spec);
    folder.access("shop", files -> files.write(plan(spec), (broker, setting) -> setting.value()));
    return folder;
  }

  private Path create(String name) throws IOException {
    Path file = root.resolve(name);
    Files.createDirectories(Objects.requireNonNull(file.getParent()));
    return Files.writeString(file, "data");
  }

  private static String obstacles(ClusterSpec previous, ClusterSpec next) {
    return String.join("; ", new DataCompatibility(previous).obstacles(next));
  }

  @Test
  void acceptsDataOnlyOfSameQuorum() {
    ClusterSpec existing =
        ZOOKEEPER.toBuilder().quorum(new ExistingZooKeeper("localhost:2181", "")).build();
    List<ClusterSpec> specs =
        List.of(
            ZOOKEEPER,
            ZOOKEEPER.toBuilder().zookeeper(servers -> servers.servers(1)).build(),
            KRAFT,
            KRAFT.toBuilder().kraft(quorum -> quorum.controllers(3)).build(),
            COMBINED,
            with(COMBINED, kafka -> kafka.brokers(3)),
            existing);

    for (ClusterSpec previous : specs) {
      assertThat(specs)
          .filteredOn(next -> obstacles(previous, next).isEmpty())
          .containsExactly(previous);
    }
    assertThat(obstacles(ZOOKEEPER, KRAFT)).contains("1 controller (expected: 3 ZooKeeper servers");
    assertThat(obstacles(existing, ZOOKEEPER)).contains("localhost:2181");
    assertThat(obstacles(COMBINED, ZOOKEEPER.toBuilder().kafka(kafka -> kafka.brokers(1)).build()))
        .isNotEmpty();
    assertThat(obstacles(COMBINED, ZOOKEEPER)).contains("(expected: 1 broker in combined mode");
  }

  @Test
  void namesEachOtherObstacle() {
    assertThat(obstacles(ZOOKEEPER, with(ZOOKEEPER, kafka -> kafka.brokers(3)))).isEmpty();
    assertThat(obstacles(ZOOKEEPER, in(MigrationSpec.Phase.CONTROLLERS))).isEmpty();
    assertThat(obstacles(ZOOKEEPER, in(MigrationSpec.Phase.KRAFT_BROKERS))).startsWith("migration");
    assertThat(obstacles(ZOOKEEPER, ZOOKEEPER.toBuilder().name("other").build()))
        .startsWith("name");
    assertThat(obstacles(ZOOKEEPER, with(ZOOKEEPER, kafka -> kafka.brokers(1))))
        .startsWith("brokers: 1");
    assertThat(
            obstacles(
                ZOOKEEPER, with(ZOOKEEPER, kafka -> kafka.layout(layout -> layout.firstId(5)))))
        .contains("firstId: 5");
    assertThat(obstacles(ZOOKEEPER, with(ZOOKEEPER, kafka -> kafka.version("3.8.1"))))
        .startsWith("Kafka: 3.8");
  }

  @Test
  void changesStoredSpecificationOnlyAfterStartOrForMigration() throws IOException {
    assertThat(prepare(ZOOKEEPER).wasUsed()).isFalse();
    assertThatThrownBy(() -> prepare(KRAFT)).hasMessageContaining("holds data of another cluster");

    DataFolder larger = prepare(with(ZOOKEEPER, kafka -> kafka.brokers(3)));
    assertThat(larger.wasUsed()).isTrue();
    assertThat(larger.previousSpec()).contains(ZOOKEEPER);
    assertThat(larger.stored()).contains(ZOOKEEPER);
    assertThat(prepare(in(MigrationSpec.Phase.CONTROLLERS)).stored())
        .contains(in(MigrationSpec.Phase.CONTROLLERS));
  }

  @ParameterizedTest
  @ValueSource(strings = {"topics", "tls/ca.crt"})
  void overwritesNoFileOfUser(String name) throws IOException {
    Path file = create(name);

    assertThatThrownBy(
            () -> new DataFolder(root).claim(COMBINED.toBuilder().security(security -> {}).build()))
        .hasMessageContaining(file.toString());
  }

  @Test
  void deletesOnlyFilesOfFailedFirstStart() throws IOException {
    ClusterPlan plan = plan(KRAFT);
    Path existing = Files.createDirectories(Path.of(plan.broker(0).folder()));

    DataFolder failed = prepare(KRAFT);
    assertThat(failed.topics()).exists();
    assertThat(failed.config(plan.broker(0).name(), plan.broker(0).config()))
        .content()
        .contains("node.id=0");
    assertThat(Path.of(plan.controllers().get(0).folder())).exists();
    failed.deleteFailedStart();

    assertThat(existing).exists();
    assertThat(
            List.of(
                Path.of(plan.broker(1).folder()),
                root.resolve("cluster.id"),
                root.resolve("cluster.json")))
        .noneMatch(Files::exists);
    DataFolder started = prepare(KRAFT);
    started.writeSpec(KRAFT);
    started.setClusterId("kept");
    started.deleteFailedStart();
    prepare(KRAFT).deleteFailedStart();
    assertThat(Path.of(plan.broker(1).folder())).exists();
    assertThat(root.resolve("cluster.id")).hasContent("kept");
  }

  @Test
  void letsEmptyServersVoteOnlyWhileNoneHasData() throws IOException {
    List<Path> servers =
        plan(ZOOKEEPER).servers().stream().map(server -> Path.of(server.dataDir())).toList();
    Files.createDirectories(servers.get(0).resolve("version-2"));
    DataFolder folder = prepare(ZOOKEEPER);
    for (Path server : servers) {
      Files.delete(server.resolve("initialize"));
    }
    create(servers.get(1) + "/version-2/snapshot.0");

    prepare(ZOOKEEPER);

    assertThat(servers).noneMatch(server -> Files.exists(server.resolve("initialize")));
    assertThat(folder.config("shop-zookeeper-0", plan(ZOOKEEPER).servers().get(0).config()))
        .exists();
  }

  @Test
  void deletesDataOfControllersOnlyInRollback() throws IOException {
    prepare(ZOOKEEPER);
    DataFolder folder = prepare(in(MigrationSpec.Phase.CONTROLLERS));
    String broker = plan(ZOOKEEPER).broker(0).folder();
    List<Path> ofKraft =
        List.of(create("shop-controller-0/log"), create(broker + "/__cluster_metadata-0/log"));
    List<Path> others =
        List.of(
            create(broker + "/orders-0/log"),
            create("shop-controller-notes/log"),
            folder.keepControllers("shop").resolve("shop-controller-0/log"));

    prepare(in(MigrationSpec.Phase.CONTROLLERS));
    assertThat(ofKraft).allMatch(Files::exists);
    prepare(in(MigrationSpec.Phase.CONTROLLER_REMOVAL));
    assertThat(ofKraft).noneMatch(Files::exists);
    assertThat(others).allMatch(Files::exists);
  }

  @Test
  void remembersWhatLaterClusterHasToChange() throws IOException {
    ClusterSpec one =
        with(
            ZOOKEEPER,
            kafka ->
                kafka
                    .brokers(1)
                    .topic(
                        "orders",
                        topic -> topic.setting("retention.ms", "1").setting("segment.ms", "1"))
                    .topic("gone", topic -> topic.setting("segment.ms", "1")));
    ClusterSpec two =
        with(ZOOKEEPER, kafka -> kafka.topic("orders", topic -> topic.setting("segment.ms", "2")));
    Path marker = root.resolve("grown-from-one-broker");
    assertThat(prepare(one).missingReplicas(plan(one))).isEmpty();
    prepare(one).writeSpec(one);
    assertThat(marker).doesNotExist();

    DataFolder folder = prepare(two);
    folder.writeSpec(two);

    assertThat(marker).exists();
    assertThat(folder.removedSettings(plan(two)))
        .isEqualTo(Map.of("orders", Set.of("retention.ms")));
    assertThat(folder.missingReplicas(plan(two))).isPresent();
    assertThat(folder.missingReplicas(plan(in(MigrationSpec.Phase.CONTROLLERS)))).isEmpty();
    folder.markReplicated();
    prepare(two).writeSpec(two);
    assertThat(marker).doesNotExist();
  }

  @Test
  void refusesOnlyAddedUserWithToken() {
    ClusterPlan before = plan(COMBINED.toBuilder().security(security -> {}).build());
    ClusterPlan after =
        plan(
            COMBINED.toBuilder()
                .security(security ->
                    security.user(
                        "pod", user -> user.serviceAccount(new ServiceAccount("pod", "apps"))))
                .build());

    assertThatThrownBy(() -> TokenUsers.requireNoneAdded(before, after))
        .hasMessageContaining("user pod with ServiceAccount");
    assertThatCode(() -> TokenUsers.requireNoneAdded(after, after)).doesNotThrowAnyException();
    ClusterSpec withProvider =
        COMBINED.toBuilder()
            .listener(ListenerSpec.builder().name("sso").build())
            .security(security ->
                security.listener(
                    "sso",
                    listener ->
                        listener.oauth(provider ->
                            provider
                                .issuer("https://sso.example.com")
                                .signingKeys("https://sso.example.com/keys")
                                .audience("kafka"))))
            .build();
    ClusterPlan withToken =
        plan(
            withProvider.toBuilder()
                .security(security ->
                    security.user("ann", user -> user.authentication(Authentication.OAUTH)))
                .build());
    assertThatThrownBy(() -> TokenUsers.requireNoneAdded(plan(withProvider), withToken))
        .hasMessageContaining("user ann as oidc:ann");
    ClusterPlan withPassword =
        plan(COMBINED.toBuilder().security(security -> security.user("ann", user -> {})).build());
    assertThatCode(() -> TokenUsers.requireNoneAdded(before, withPassword))
        .doesNotThrowAnyException();
  }

  @Test
  void acceptsOtherOptionsOfQuorumAndEndsOfMigration() {
    assertThat(
            obstacles(
                ZOOKEEPER,
                ZOOKEEPER.toBuilder()
                    .zookeeper(servers -> servers.setting("tickTime", "2500"))
                    .build()))
        .isEmpty();
    assertThat(
            obstacles(
                KRAFT,
                KRAFT.toBuilder()
                    .kraft(quorum -> quorum.resources(resources -> resources.heap("300Mi")))
                    .build()))
        .isEmpty();
    assertThat(
            obstacles(
                in(MigrationSpec.Phase.KRAFT_BROKERS), in(MigrationSpec.Phase.CONTROLLER_REMOVAL)))
        .isEmpty();
    assertThat(obstacles(in(MigrationSpec.Phase.FINALIZATION), KRAFT)).isEmpty();
  }

  @Test
  void writesClusterIdOnlyForKraftAndRelativePathWithComma() throws IOException {
    Path temp = root;
    root = Files.createDirectory(temp.resolve("zookeeper"));
    BrokerPlan broker = plan(ZOOKEEPER).broker(0);
    assertThat(prepare(ZOOKEEPER).config(broker.name(), broker.config()))
        .content()
        .doesNotContain("log.dirs=shop-broker-0");
    assertThat(root.resolve("cluster.id")).doesNotExist();

    root = Files.createDirectory(temp.resolve("a,b"));
    broker = plan(COMBINED).broker(0);
    assertThat(prepare(COMBINED).config(broker.name(), broker.config()))
        .content()
        .contains("log.dirs=shop-broker-0", "node.id=0");
    assertThat(root.resolve("cluster.id")).isNotEmptyFile();
  }
}
