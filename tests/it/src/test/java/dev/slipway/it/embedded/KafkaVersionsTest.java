package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Clients;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs versions of Kafka whose jars Maven has copied into a folder. */
@Tag("thorough")
class KafkaVersionsTest {

  /** Returns a target that has a version. */
  private static EmbeddedTarget with(String version) throws Exception {
    return EmbeddedTarget.create()
        .serversIn(KafkaFolders.of(version))
        .defaultKafkaVersion(version)
        .withoutArchive();
  }

  @ParameterizedTest
  @CsvSource({"3.3.2, ZOOKEEPER", "3.3.2, BROKERS", "4.4.0, BROKERS"})
  void runsOldestAndNewestVersion(String version, MetadataMode mode) throws Exception {
    try (EmbeddedDeployment kafka =
        with(version)
            .deploy(
                mode.begin("versions", 1)
                    .kafka(brokers -> brokers.brokers(3).topic("orders"))
                    .build())) {
      assertThat(kafka.spec().kafka().version()).isEqualTo(version);
      assertThat(kafka.plan().warnings()).isEmpty();
      commit(kafka, "first");
      kafka.broker(1).restart();
      if (mode != MetadataMode.ZOOKEEPER) {
        assertThat(kafka.broker(1).log())
            .content()
            .contains("asked us to exit controlled shutdown");
      }
      commit(kafka, "second");

      assertThat(Clients.read(kafka.bootstrapServers(), "orders", 2)).hasSize(2);
      kafka.verify().orThrow();
    }
  }

  /** The two kinds of quorum take turns. */
  @Repeat
  @ParameterizedTest
  @CsvSource({
    "3.4.1, BROKERS",
    "3.5.2, ZOOKEEPER",
    "3.6.2, BROKERS",
    "3.7.2, ZOOKEEPER",
    "3.8.1, BROKERS",
    "4.0.2, BROKERS",
    "4.1.2, BROKERS",
    "4.2.2, BROKERS"
  })
  void runsEachMinorVersion(String version, MetadataMode mode) throws Exception {
    runsOldestAndNewestVersion(version, mode);
  }

  @Soak
  @ParameterizedTest
  @CsvSource({
    "3.4.1, ZOOKEEPER",
    "3.5.2, BROKERS",
    "3.6.2, ZOOKEEPER",
    "3.7.2, BROKERS",
    "3.8.1, ZOOKEEPER"
  })
  void runsEachMinorVersionWithOtherQuorum(String version, MetadataMode mode) throws Exception {
    runsOldestAndNewestVersion(version, mode);
  }

  private static void commit(Deployment kafka, String value) throws Exception {
    Map<String, Object> settings = new HashMap<>(kafka.clientSettings());
    settings.put("transactional.id", "writer");
    try (KafkaProducer<String, String> producer =
        Clients.producer(kafka.bootstrapServers(), settings)) {
      producer.initTransactions();
      producer.beginTransaction();
      producer.send(new ProducerRecord<>("orders", value)).get();
      producer.commitTransaction();
    }
  }

  @Test
  @Repeat
  void upgradesDataFolder(@TempDir Path data) throws Exception {
    ClusterSpec spec =
        cluster("upgraded").kraft().kafka(brokers -> brokers.brokers(1).topic("orders")).build();
    try (EmbeddedDeployment old = with("3.3.2").dataIn(data).deploy(spec)) {
      commit(old, "first");
    }
    try (EmbeddedDeployment upgraded = with("4.4.0").dataIn(data).deploy(spec)) {
      assertThat(Clients.read(upgraded.bootstrapServers(), "orders", 1)).hasSize(1);
      upgraded.verify().orThrow();
    }
  }

  @Repeat
  @ParameterizedTest
  @CsvSource({"3.3.2, ZOOKEEPER", "3.5.2, BROKERS", "4.4.0, BROKERS"})
  void securesCluster(String version, MetadataMode mode) throws Exception {
    try (EmbeddedDeployment kafka =
        with(version)
            .deploy(
                mode.begin("secured", 1)
                    .kafka(1)
                    .secured(security ->
                        security
                            .listener("client", Authentication.SCRAM_SHA_512)
                            .user("billing", user -> user.produce("orders")))
                    .build())) {
      assertThat(kafka.verify().orThrow().results())
          .extracting(ProbeResult::probe)
          .contains("passwords");
    }
  }

  @Test
  @Repeat
  void reusesClusterAndArchive() throws Exception {
    ClusterSpec spec = cluster("old-reused").kraft().kafka(1).build();
    EmbeddedTarget target = with("3.3.2").reused(Duration.ofSeconds(20));
    String address;
    try (EmbeddedDeployment first = target.deploy(spec)) {
      address = first.bootstrapServers();
      commit(first, "removed");
    }
    try (EmbeddedDeployment second = target.deploy(spec)) {
      assertThat(second.bootstrapServers()).isEqualTo(address);
    }
    assertThat(target.prepareArchive()).isRegularFile();
  }

  @Test
  void refusesWhatVersionLacks() throws Exception {
    EmbeddedTarget target = with("3.3.2");
    ClusterSpec spec =
        cluster("lacking")
            .kraft()
            .kafka(brokers ->
                brokers
                    .brokers(1)
                    .setting("producer.id.expiration.ms", "60000")
                    .topic("orders", topic -> topic.setting("compression.zstd.level", "5")))
            .secured()
            .build();

    assertThatThrownBy(() -> target.deploy(spec))
        .isInstanceOfSatisfying(
            InvalidPlanException.class,
            e ->
                assertThat(e.problems())
                    .filteredOn(problem -> problem.code() == ProblemCode.TARGET_VERSION)
                    .extracting(problem -> problem.expectation().substring(0, 9))
                    .containsExactlyInAnyOrder("Kafka 3.4", "Kafka 3.5", "Kafka 3.8"));
  }

  /** Compares the table of first versions with the settings of the servers. */
  @Repeat
  @ParameterizedTest
  @ValueSource(strings = {"3.4.1", "3.5.2", "3.6.2", "3.7.2", "3.8.1", "4.0.2", "4.1.2", "4.2.2"})
  void knowsFirstVersionsOfSettings(String version) throws Exception {

    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> files = Files.newDirectoryStream(KafkaFolders.of(version))) {
      for (Path jar : files) {
        jars.add(jar.toUri().toURL());
      }
    }
    try (URLClassLoader loader =
        new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader())) {
      Set<String> names = settingNames(loader);
      for (String line :
          Files.readAllLines(
              Path.of(
                  "../../core/src/main/resources/dev/slipway/core/internal/settings/first-versions.tsv"))) {
        String[] row = line.split("\t", -1);
        if (row[0].equals("broker") && row[2].compareTo(version.substring(0, 3)) >= 0) {
          assertThat(names.contains(row[1])).as(line).isEqualTo(version.startsWith(row[2]));
        }
      }
    }
  }

  private static Set<String> settingNames(ClassLoader loader) throws ReflectiveOperationException {
    ClassLoader own = Thread.currentThread().getContextClassLoader();
    Thread.currentThread().setContextClassLoader(loader);
    try {
      Object names =
          loader.loadClass("kafka.server.KafkaConfig").getMethod("configNames").invoke(null);
      return Set.copyOf(List.of(String.valueOf(names).split("[(), ]+", -1)));
    } finally {
      Thread.currentThread().setContextClassLoader(own);
    }
  }
}
