package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.Feature;
import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.planning.internal.check.FeatureChecks;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.dsl.Sentence;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that invalid requests are refused before anything is started or created. */
class RefusalTest {
  private static final EmbeddedTarget TARGET = EmbeddedTarget.create();

  @ParameterizedTest
  @EnumSource(
      value = Feature.class,
      mode = EnumSource.Mode.EXCLUDE,
      names = {"HEAP", "SECURITY"})
  void refusesUnsupportedFeature(Feature feature, @TempDir Path temp) {
    Path folder = temp.resolve("data");

    List<Problem> problems = problems(TARGET.dataIn(folder), specWith(feature));

    assertThat(problems)
        .singleElement()
        .satisfies(problem -> {
          assertThat(problem.code()).isEqualTo(ProblemCode.TARGET_CANNOT);
          assertThat(problem.expectation())
              .isEqualTo(
                  "The target embedded doesn't support " + FeatureChecks.describe(feature) + ".");
        });
    assertThat(folder).doesNotExist();
  }

  @Test
  @Tag("thorough")
  void ignoresFeaturesAsConfigured() {
    ClusterSpec all =
        someCluster(
                kafka -> {
                  configure(Feature.PORTS, kafka);
                  configure(Feature.IMAGES, kafka);
                  kafka.resources(resources -> resources.heap("512Mi").memory("1Gi"));
                  configure(Feature.VOLUMES, kafka);
                  configure(Feature.PLACEMENT, kafka);
                })
            .inNamespace("elsewhere")
            .allow(serviceAccount("client", "shop"))
            .label("team", "shop")
            .build();

    try (EmbeddedDeployment kafka =
        TARGET
            .ignoring(Feature.PORTS, Feature.IMAGES, Feature.HEAP)
            .ignoring(Feature.RESOURCES, Feature.VOLUMES, Feature.PLACEMENT)
            .ignoring(Feature.NAMESPACES, Feature.CLIENTS, Feature.METADATA)
            .deploy(all)) {
      assertThat(kafka.verify().orThrow().notes())
          .isEqualTo(kafka.plan().notes())
          .hasSize(9)
          .allMatch(note -> note.startsWith("ignored as configured: "))
          .anyMatch(note -> note.contains("kafka.clientPort = 19092"))
          .anyMatch(note -> note.contains("labels = {team=shop}"));
    }
  }

  @Tag("thorough")
  @Test
  void refusesMeshUnlessIgnored() {
    ClusterSpec meshed =
        cluster("meshed")
            .zookeeper(1)
            .kafka(1)
            .mesh(OSM)
            .allow(serviceAccount("client", "shop"))
            .build();

    assertThat(problems(TARGET, meshed))
        .extracting(problem -> problem.code().id())
        .containsExactly("PLAN-100", "PLAN-100");
    try (EmbeddedDeployment kafka = TARGET.ignoringMesh().deploy(meshed)) {
      assertThat(kafka.verify().orThrow().notes())
          .anyMatch(note -> note.startsWith("ignored as configured: mesh = "))
          .anyMatch(note -> note.startsWith("ignored as configured: clients = "));
    }
  }

  @Test
  void refusesDataThatClusterWouldLose(@TempDir Path folder) throws IOException {
    ClusterSpec written =
        cluster("kept").kraft(1).kafka(kafka -> kafka.brokers(2).version("4.3.1")).build();
    ClusterSpec next =
        cluster("kept").kraft(1).kafka(kafka -> kafka.brokers(1).version("3.9.2")).build();
    Files.writeString(folder.resolve("cluster.json"), SpecJson.create().write(written));

    assertThatThrownBy(() -> TARGET.dataIn(folder).deploy(next))
        .hasMessageContainingAll("brokers: 1 (expected: at least 2", "which wrote the data");
  }

  @Test
  void refusesToIgnoreExistingZooKeeper() {
    assertThatThrownBy(() -> TARGET.ignoring(Feature.EXISTING_ZOOKEEPER))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("existing ZooKeeper");
  }

  @Test
  void refusesUnavailableVersions() {
    ClusterSpec older =
        cluster("older")
            .zookeeper(zookeeper -> zookeeper.servers(1).version("3.8.4"))
            .kafka(kafka -> kafka.brokers(1).version("3.8.1"))
            .build();

    assertThat(problems(TARGET, older))
        .filteredOn(problem -> problem.code() == ProblemCode.TARGET_VERSION)
        .extracting(Problem::expectation)
        .containsExactly("3.9.2 or 4.3.1, the versions of this target");
    assertThat(problems(TARGET, cluster(older).kafka(kafka -> kafka.version("3.9.2")).build()))
        .filteredOn(problem -> problem.code() == ProblemCode.TARGET_VERSION)
        .extracting(Problem::value)
        .containsExactly("3.8.4");
  }

  @Test
  @Tag("thorough")
  void runsAndReportsLaterPatchRelease() {
    ClusterSpec older =
        cluster("older-patch").kraft().kafka(kafka -> kafka.brokers(1).version("3.9.1")).build();

    try (EmbeddedDeployment kafka = TARGET.deploy(older)) {
      assertThat(kafka.verify().orThrow().notes())
          .contains("kafka.version: 3.9.2 runs in place of 3.9.1, an older patch release");
    }
  }

  @Test
  void refusesPortOfAnotherProgram() throws IOException {
    int base = FreePorts.base(3);
    ClusterSpec spec =
        cluster("late").zookeeper(1).kafka(3).expose(nodePortPerBroker().from(base)).build();
    try (ServerSocket loopback = FreePorts.listening(base);
        ServerSocket wildcard = new ServerSocket(base + 2, 1, InetAddress.getByName("0.0.0.0"))) {

      assertThat(problems(TARGET, spec))
          .extracting(Problem::value)
          .containsExactly(
              Integer.toString(loopback.getLocalPort()), Integer.toString(wildcard.getLocalPort()));
    }
    // A port that was reserved before the refusal is released again.
    assertThat(FreePorts.isFree(base + 1)).isTrue();
  }

  @Test
  void reportsAllProblemsAndCreatesNoFolder(@TempDir Path temp) {
    ClusterSpec wrong =
        cluster("wrong")
            .zookeeper(1)
            .kafka(kafka ->
                kafka
                    .brokers(1)
                    .setting("num.partitons", "3")
                    .setting("num.network.threads", "many")
                    .topic("of", topic -> topic.replicas(2)))
            .build();
    Path folder = temp.resolve("data");

    assertThat(problems(TARGET.dataIn(folder), wrong))
        .extracting(Problem::code)
        .containsExactlyInAnyOrder(
            ProblemCode.SETTING_UNKNOWN,
            ProblemCode.SETTING_VALUE,
            ProblemCode.REPLICATION_ABOVE_BROKERS);
    assertThat(folder).doesNotExist();
  }

  @Test
  void refusesNonPositiveLimit() {
    for (Duration limit : List.of(Duration.ZERO, Duration.ofSeconds(-1))) {
      assertThatThrownBy(() -> TARGET.readyWithin(limit))
          .isInstanceOf(IllegalArgumentException.class)
          .hasMessage("readyWithin: " + limit.toSeconds() + " s (expected: positive)");
    }
  }

  private static List<Problem> problems(EmbeddedTarget target, ClusterSpec spec) {
    try (EmbeddedDeployment kafka = target.deploy(spec)) {
      throw new AssertionError("deployed: " + kafka);
    } catch (InvalidPlanException e) {
      return e.problems();
    }
  }

  private static ClusterSpec specWith(Feature feature) {
    return switch (feature) {
      case MESH -> cluster("some").zookeeper(1).kafka(1).mesh(OSM).build();
      case NAMESPACES -> someCluster(kafka -> {}).inNamespace("elsewhere").build();
      case CLIENTS -> someCluster(kafka -> {}).allow(serviceAccount("client", "shop")).build();
      case METADATA -> someCluster(kafka -> {}).label("team", "shop").build();
      case EXISTING_ZOOKEEPER ->
          cluster("some").zookeeper(existing("127.0.0.1:2181")).kafka(1).build();
      case LAYOUT ->
          someCluster(kafka -> kafka.layout(layout -> layout.statefulSet("store"))).build();
      case SECURITY -> cluster("some").kraft(1).kafka(1).secured().build();
      case SASL ->
          someCluster(kafka ->
                  kafka.sasl(sasl ->
                      sasl.source("passwords")
                          .mechanism(SaslMechanism.PLAIN)
                          .interBrokerUser(SaslUser.of("brokers", "key"))))
              .build();
      case NETWORK_POLICIES -> someCluster(kafka -> {}).networkPolicies().build();
      case MONITORING -> someCluster(kafka -> {}).monitoring(m -> m.nodes(true)).build();
      case PORTS, IMAGES, HEAP, RESOURCES, VOLUMES, PLACEMENT ->
          someCluster(kafka -> configure(feature, kafka)).build();
    };
  }

  private static Sentence someCluster(Consumer<KafkaSpec.Builder> more) {
    return cluster("some")
        .zookeeper(1)
        .kafka(kafka -> {
          kafka.brokers(1);
          more.accept(kafka);
        });
  }

  private static void configure(Feature feature, KafkaSpec.Builder kafka) {
    switch (feature) {
      case PORTS -> kafka.clientPort(19_092);
      case IMAGES -> kafka.image("example.com/kafka:3.9.2");
      case HEAP -> kafka.resources(resources -> resources.heap("512Mi"));
      case RESOURCES -> kafka.resources(resources -> resources.memory("1Gi"));
      case VOLUMES -> kafka.storage(persistent("1Gi"));
      case PLACEMENT -> kafka.placement(placement -> placement.nodeSelector("disk", "ssd"));
      default -> throw new IllegalArgumentException(feature + " (expected: one of brokers)");
    }
  }
}
