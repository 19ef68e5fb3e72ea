package dev.slipway.strimzi;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.strimzi.internal.rendering.StrimziPlanner;
import dev.slipway.strimzi.internal.resource.ApiVersion;
import dev.slipway.strimzi.internal.resource.Names;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ManifestsTest {
  private static final Path GOLDEN = Path.of("src/test/resources/golden");

  private static void matches(String file, String text) throws IOException {
    if (System.getProperty("golden.update") != null) {
      Files.writeString(Files.createDirectories(GOLDEN).resolve(file), text);
    }
    assertThat(text)
        .as("%s; if the change is intended, use \"-Dgolden.update\"", file)
        .isEqualTo(Files.readString(GOLDEN.resolve(file)));
  }

  /**
   * Returns the resources without the rules for metrics, which are those of the monitoring module.
   */
  private static String yaml(ClusterSpec spec, StrimziApi api) {
    return Stream.of(StrimziResources.manifests(spec, api).toYaml().split("(?m)^(?=---$)", -1))
        .filter(document -> !document.contains("kind: \"ConfigMap\""))
        .collect(Collectors.joining());
  }

  /** Returns the problems of a specification, which must all be limits of Strimzi. */
  static List<Problem> refusals(ClusterSpec spec, StrimziApi api) {
    List<Problem> problems =
        assertThrows(InvalidPlanException.class, () -> yaml(spec, api)).problems();
    assertThat(problems).extracting(Problem::code).containsOnly(ProblemCode.TARGET_CANNOT);
    return problems;
  }

  @Test
  void rendersKraft() throws IOException {
    matches("kraft.yaml", yaml(Specs.withKraft(), StrimziApi.V1));
  }

  @Test
  void rendersZooKeeper() throws IOException {
    matches("zookeeper.yaml", yaml(Specs.withZooKeeper(), StrimziApi.V1BETA2));
  }

  @Test
  void namesAllRefusalsAtOnce() throws IOException {
    InvalidPlanException refusal =
        assertThrows(
            InvalidPlanException.class,
            () -> StrimziResources.manifests(Specs.refused(), StrimziApi.V1));

    matches(
        "refusals.txt",
        refusal.problems().stream()
            .filter(problem -> problem.code() == ProblemCode.TARGET_CANNOT)
            .map(problem -> problem + "\n")
            .collect(Collectors.joining()));
    assertThat(refusal.getMessage()).doesNotContain("hunter2");
  }

  @Test
  void plansNamesOfOperator() {
    ClusterPlan plan =
        StrimziPlanner.plan(Specs.withKraft(), ApiVersion.V1, Optional.empty(), Optional.empty());

    assertThat(plan.broker(101).name()).isEqualTo("orders-orders-broker-101");
    assertThat(plan.describe())
        .contains(
            "orders-orders-controller-52",
            "orders-orders-broker-100.orders-kafka-brokers.platform.svc:9192",
            "can't verify host names");
    assertThat(plan.toSvg()).contains("<svg");
  }

  @Test
  void plansNothingThatOperatorDecides() {
    ClusterSpec spec =
        cluster()
            .kraft(3)
            .kafka(3)
            .expose(nodePortPerBroker().from(31000))
            .monitoring(monitoring -> monitoring.consumerLag())
            .build();

    ClusterPlan plan = StrimziPlanner.plan(spec, ApiVersion.V1, Optional.empty(), Optional.empty());

    assertThat(plan.clusterId()).isEmpty();
    assertThat(plan.workloads()).extracting(WorkloadPlan::image).containsOnly("");
    assertThat(plan.companions()).extracting(CompanionPlan::image).containsOnly("");
    assertThat(plan.broker(0).listeners().get(2).advertised().hostWhenKnown()).isEmpty();
    assertThat(plan.warnings()).extracting(Problem::severity).doesNotContain(Severity.ERROR);
  }

  @Test
  void refusesSharedNodePortsWithoutKnowingAddresses() {
    ClusterSpec spec =
        cluster().kraft().kafka(3).expose(nodePortPerBroker().from(31000)).build().toBuilder()
            .listener(
                ListenerSpec.builder()
                    .name("other")
                    .exposure(nodePortPerBroker().from(31002))
                    .build())
            .build();

    assertThat(assertThrows(InvalidPlanException.class, () -> yaml(spec, StrimziApi.V1)).problems())
        .extracting(Problem::code)
        .containsOnly(ProblemCode.PORT_COLLISION);
  }

  @Test
  void leavesDefaultVersionToOperator() {
    ClusterSpec spec = cluster("orders").kraft(3).kafka(3).expose(nodePortPerBroker()).build();

    assertThat(yaml(spec, StrimziApi.V1))
        .doesNotContain("version:")
        .contains("share.coordinator.state.topic.min.isr");
    assertThat(
            StrimziPlanner.plan(spec, ApiVersion.V1, Optional.of("4.2.0"), Optional.empty())
                .spec()
                .kafka()
                .version())
        .isEqualTo("4.2.0");
    assertThat(
            refusals(
                cluster().kraft().kafka(kafka -> kafka.brokers(1).version("3.8.1")).build(),
                StrimziApi.V1))
        .extracting(Problem::place)
        .containsExactly("kafka.version");
  }

  @Test
  void acceptsSettingsThatOnlyNewerOperatorKeeps() {
    ClusterSpec spec =
        cluster()
            .kraft()
            .kafka(kafka -> kafka.brokers(1).setting("broker.session.timeout.ms", "4000"))
            .build();

    assertThat(yaml(spec, StrimziApi.V1)).contains("broker.session.timeout.ms: \"4000\"");
    assertThat(refusals(spec, StrimziApi.V1BETA2))
        .extracting(Problem::place)
        .containsExactly("kafka.settings[broker.session.timeout.ms]");
  }

  @Test
  void refusesUserWithTwoAuthentications() {
    ClusterSpec spec =
        cluster()
            .kraft()
            .kafka(1)
            .expose(nodePortPerBroker())
            .secured(security ->
                security
                    .listener("external", Authentication.SCRAM_SHA_512)
                    .user("app", user -> user.produce("orders")))
            .build();

    assertThat(refusals(spec, StrimziApi.V1))
        .extracting(Problem::place)
        .containsExactly("security.users[app].authentication");
  }

  @Test
  void refusesUserThatWouldBeAnonymousAdmin() {
    ClusterSpec spec =
        cluster()
            .kraft()
            .kafka(1)
            .secured(security ->
                security
                    .listener("client", Authentication.NONE)
                    .user("everybody", user -> user.authentication(Authentication.NONE).admin(true))
                    .user("app", user -> user.produce("orders")))
            .build();

    assertThat(refusals(spec, StrimziApi.V1))
        .extracting(Problem::place)
        .containsExactly("security.users[app].authentication");
  }

  @Test
  void refusesNameThatIsTooLongForPods() {
    assertThat(refusals(cluster("a".repeat(24)).kraft(1).kafka(1).build(), StrimziApi.V1))
        .extracting(Problem::fix)
        .anyMatch(fix -> fix.contains("remove 2 characters"));
    assertThat(yaml(cluster("a".repeat(22)).kraft(1).kafka(1).build(), StrimziApi.V1))
        .contains("KafkaNodePool");
  }

  @Test
  void givesEachTopicItsOwnValidName() {
    Names names = new Names("orders", "orders");

    assertThat(
            Stream.of(
                    "a.b",
                    "a_b",
                    "a-b",
                    "A.b",
                    ".a",
                    "a.",
                    "a..b",
                    "_",
                    "x".repeat(249),
                    "x".repeat(248))
                .map(names::topic))
        .doesNotHaveDuplicates()
        .allMatch(name -> name.length() <= 253 && UserPlan.objectName(name).equals(name));
  }
}
