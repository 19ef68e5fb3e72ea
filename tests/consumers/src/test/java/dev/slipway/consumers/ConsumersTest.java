package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the modules as they are installed, in projects with class paths of their own. */
class ConsumersTest {
  private static final String ORDER_SERVICE = "order-service";
  private static final String TEST_RUNNERS = "test-runners";
  private static final String SUMMARY = "Cluster 'kafka' when the test failed";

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
    String manual = Files.readString(Path.of("../../docs/embedded-versions.md"));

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

  @Repeat
  @Tag("thorough")
  @ParameterizedTest(name = "Surefire {0}, JUnit {1}: {2}")
  @MethodSource("failingBuilds")
  @ResourceLock(TEST_RUNNERS)
  void failsBuildWithFailingTest(String surefire, String junit, String tests, List<String> output)
      throws Exception {
    assertThat(
            new ConsumerProject(TEST_RUNNERS).testExpectingFailure(select(surefire, junit, tests)))
        .contains(output);
  }

  static Stream<Arguments> failingBuilds() {
    String fix = "fix: set the version of maven-surefire-plugin";
    String mixed = "CityTest,FieldsTest,UnrelatedTest";
    String counts = "Tests run: 5, Failures: 2, Errors: 1, Skipped: 0";
    return Stream.of(
        arguments(
            "3.0.0-M4",
            "5.14.5",
            "InvalidSettingTest",
            List.of(
                "3.0.0-M4 can lose", "- consumer.InvalidSettingTest: ", "log.retention.ms", fix)),
        arguments(
            "3.0.0-M6",
            "5.14.5",
            "CityTest",
            List.of(
                "3.0.0-M6 can lose",
                "- consumer.CityTest.failsWithUmlaut",
                "- consumer.CityTest.failsWithLongMessage",
                "but was: <Z\\u00fcrich>",
                SUMMARY,
                fix)),
        arguments("2.22.2", "5.10.5", mixed, List.of(counts, "expected: <Bern>", "expected: <3>")),
        arguments("3.7.0", "5.11.4", mixed, List.of(counts, "expected: <Bern>", SUMMARY)),
        arguments(
            "2.22.2",
            "5.14.5",
            "CityTest",
            List.of("2.22.2 can't run the tests of JUnit 5.14.5", fix)),
        arguments(
            "2.22.2",
            "5.8.2",
            "CityTest#failsWithUmlaut",
            List.of("Slipway doesn't support JUnit 5.8.2", "fix: import org.junit:junit-bom")));
  }

  @Repeat
  @Tag("thorough")
  @ParameterizedTest
  @CsvSource({"3.0.0-M4, 5.9.3", "3.0.0-M6, 5.14.5"})
  @ResourceLock(TEST_RUNNERS)
  void passesBuildWithOldSurefire(String surefire, String junit) throws Exception {
    new ConsumerProject(TEST_RUNNERS).test(select(surefire, junit, "FieldsTest"));
  }

  private static String[] select(String surefire, String junit, String tests) {
    return new String[] {
      "-Dsurefire.version=" + surefire, "-Djunit.version=" + junit, "-Dtest=" + tests
    };
  }

  @Test
  @Repeat
  @Tag("thorough")
  void runsAndSummarizesWithOldestSpringBoot() throws Exception {
    assertThat(new ConsumerProject("spring-boot-3.4").testExpectingFailure())
        .containsPattern("(?m)Tests run: ([2-9]|\\d\\d+), Failures: 1, Errors: 0, Skipped: 0$")
        .contains("FailingTest.expectsAnotherGreeting", SUMMARY)
        .doesNotContain("NoSuchMethodError", "NoClassDefFoundError");
  }

  @Test
  void buildsConnectorAsManualSays() throws Exception {
    String page = Files.readString(Path.of("../../docs/connect-tests.md"));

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
