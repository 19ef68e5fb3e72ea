package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the modules as they are installed, in projects with class paths of their own. */
class ConsumersTest {
  private static final String ORDER_SERVICE = "order-service";

  @Test
  @Tag("thorough")
  @ResourceLock(ORDER_SERVICE)
  void runsApplicationTests() throws Exception {
    new ConsumerProject(ORDER_SERVICE).test();
  }

  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(strings = {"spring-boot-4.0", "avro"})
  void runsWithClassPathOf(ConsumerProject project) throws Exception {
    project.test();
  }

  @Test
  @Tag("thorough")
  void runsOtherVersionOfKafka() throws Exception {
    ConsumerProject project = new ConsumerProject("kafka-version");
    String manual = Files.readString(Path.of("../../docs/embedded.md"));

    assertThat(Files.readString(project.folder().resolve("pom.xml")))
        .containsIgnoringWhitespaces(
            manual.substring(manual.indexOf("<profile>"), manual.indexOf("</profile>")));
    assertThat(project.run(List.of("verify", "-Dkafka.version=3.7.2"), Map.of()))
        .contains("in com.example.VersionTest", "in com.example.VersionIT");
  }

  /** Tests that a second run gets the address of the first. It ends the cluster. */
  @Test
  @Tag("thorough")
  void reusesCluster() throws Exception {
    ConsumerProject project = new ConsumerProject("reused");
    project.test("-Dslipway.reuse=true");
    project.test("-Dslipway.reuse=true", "-Dloop.last=true");
  }

  @Repeat
  @Tag("thorough")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "clients-4.4",
        "kubernetes",
        "no-clients",
        "junit-5.12",
        "junit-6.1",
        "forwarder-4.4",
        "spring-boot-3.5",
        "quarkus",
        "group-types",
        "spring-kafka-test-4.1",
        "differential-3.3",
        "differential-4.1",
        "backup",
        "connect",
        "embedded",
        "clients-3.1",
        "clients-3.0",
        "clients-3.9",
        "manifests",
        "mesh-istio",
        "mesh-osm",
        "monitoring",
        "starter-junit5",
        "starter-kubernetes",
        "strimzi"
      })
  void runsWithSimilarClassPathOf(ConsumerProject project) throws Exception {
    project.test();
  }

  @Test
  void buildsConnectorAsManualSays() throws Exception {
    String page = Files.readString(Path.of("../../docs/services.md"));

    assertThat(Files.readString(Path.of("projects/connect/pom.xml")))
        .containsIgnoringWhitespaces(
            page.substring(page.indexOf("<plugin>"), page.lastIndexOf("</plugin>")));
  }

  @Test
  @Repeat
  @Tag("thorough")
  void keepsOldLibrariesWithAndWithoutBom() throws Exception {
    ConsumerProject project = new ConsumerProject("old-libraries");
    project.test();
    project.test("-Pbom");
  }

  @Test
  @Repeat
  @Tag("cluster")
  @ResourceLock(ORDER_SERVICE)
  void runsApplicationTestsOnKubernetes() throws Exception {
    new ConsumerProject(ORDER_SERVICE)
        .test("-Dslipway.target=kubernetes", "-Dkubeconfig=" + TestCluster.kubeconfig());
  }

  @Repeat
  @Tag("docker")
  @ParameterizedTest
  @ValueSource(strings = {"k3s", ORDER_SERVICE})
  @ResourceLock(ORDER_SERVICE)
  void runsInK3s(ConsumerProject project) throws Exception {
    project.test("-Dslipway.target=k3s");
  }

  @Test
  @Repeat
  @Tag("thorough")
  void runsFromShadedJar() throws Exception {
    ConsumerProject project = new ConsumerProject("shaded");

    assertThat(project.run(List.of("package", "shade:shade", "exec:exec"), Map.of()))
        .contains("client: relocated.kafka.", "verified: 3.9.", "verified: 4.3.");
    assertThat(Files.readString(project.folder().resolve("target/rendered.txt")))
        .contains(
            "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
            "org.apache.zookeeper.ClientCnxnSocketNetty",
            "org/apache/kafka/clients/admin/Admin")
        .doesNotContain("relocated");
  }
}
