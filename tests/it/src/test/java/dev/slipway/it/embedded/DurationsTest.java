package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.Access.Door;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import dev.slipway.testkit.TestClient;
import dev.slipway.testkit.TestTopic;
import dev.slipway.verify.existing.ExistingCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that every public method with a time limit accepts any positive duration, from a nanosecond
 * to the longest possible one.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("thorough")
class DurationsTest {
  private static final Duration MIN_DURATION = Duration.ofNanos(1);
  static final Duration MAX_DURATION = Duration.ofSeconds(Long.MAX_VALUE, 999_999_999);
  private static final ClusterSpec SPEC =
      cluster("limits").zookeeper(1).kafka(kafka -> kafka.brokers(1).topic("orders")).build();

  private EmbeddedDeployment kafka;

  static List<Duration> longDurations() {
    return List.of(
        Duration.ofDays(24), Duration.ofDays(30), Duration.ofNanos(Long.MAX_VALUE), MAX_DURATION);
  }

  static List<Duration> nonPositiveDurations() {
    return List.of(Duration.ZERO, Duration.ofNanos(-1), Duration.ofSeconds(Long.MIN_VALUE));
  }

  @BeforeAll
  void launch() {
    kafka = EmbeddedTarget.create().readyWithin(MAX_DURATION).deploy(SPEC);
  }

  @AfterAll
  void close() {
    kafka.close();
  }

  @Test
  void coversEveryPublicMethodWithDuration() {
    assertThat(
            new ClassFileImporter()
                    .withImportOption(ImportOption.Predefined.DO_NOT_INCLUDE_TESTS)
                    .importPackages("dev.slipway")
                    .stream()
                    .filter(type -> type.getModifiers().contains(JavaModifier.PUBLIC))
                    .filter(type -> !type.getPackageName().contains(".internal"))
                    .filter(type -> !type.getPackageName().equals("dev.slipway.testing"))
                    .flatMap(type -> type.getMethods().stream())
                    .filter(method -> method.getModifiers().contains(JavaModifier.PUBLIC))
                    .filter(method ->
                        method.getRawParameterTypes().stream()
                            .anyMatch(type -> type.isEquivalentTo(Duration.class)))
                    .map(DurationsTest::qualifiedName)
                    // Overloads call each other with the same limit.
                    .distinct())
        .containsExactlyInAnyOrder(
            // TestKitTest delays for the longest time.
            "BrokerNetwork.delay",
            // Both use ClusterCall, which CallsSimulationTest tests with the longest time.
            "KubernetesTarget.withTimeout",
            "StrimziTarget.withTimeout",
            // Only KubernetesTarget and StrimziTarget implement these.
            "ManagedTarget.readyWithin",
            "ManagedTarget.withTimeout",
            // Settings of Prometheus, which the DurationsTest of the module monitoring tests.
            "Builder.alertAfter",
            "Builder.gracePeriod",
            "Builder.interval",
            "Builder.patience",
            "Builder.retention",
            "Deployment.verify",
            "EmbeddedDeployment.verify",
            "EmbeddedTarget.readyWithin",
            "EmbeddedTarget.reused",
            "ExistingCluster.within",
            // Use TimeLimit and the limits of verify, like the embedded target.
            "KubernetesDeployment.verify",
            "KubernetesTarget.keepOldListenersFor",
            "KubernetesTarget.readyWithin",
            // These take an elapsed time, not a limit.
            "ProbeResult.failed",
            "ProbeResult.inconclusive",
            "ProbeResult.passed",
            // Use TimeLimit and the limits of verify too.
            "BitnamiRelease.readyWithin",
            "StrimziDeployment.verify",
            "StrimziTarget.readyWithin",
            "TestClient.within",
            "TestTopic.assertNone",
            "TestTopic.within",
            "TimeLimit.in",
            // Tested by TimeLimitTest in the module core.
            "TimeLimit.sleep",
            "Verifier.verify");
  }

  private static String qualifiedName(JavaMethod method) {
    return method.getOwner().getSimpleName() + "." + method.getName();
  }

  @ParameterizedTest
  @MethodSource("longDurations")
  void verifiesWithLongLimit(Duration limit) {
    assertThat(kafka.verify(limit).orThrow().results()).isNotEmpty();
    assertThat(ExistingCluster.of(kafka.clientSettings()).within(limit).read().brokers())
        .hasSize(1);
  }

  @Test
  void sendsAndAwaitsWithLongestLimit() {
    try (TestClient client = TestClient.of(kafka)) {
      TestTopic<String, String> orders =
          client.within(MAX_DURATION).topic("orders").within(MAX_DURATION);
      orders.skipExisting();
      orders.assertNone(MIN_DURATION);
      orders.sendAll(List.of("tea", "tea"));

      assertThat(orders.awaitValues(1)).containsExactly("tea");
      assertThatThrownBy(() -> orders.assertNone(MAX_DURATION)).isInstanceOf(AssertionError.class);
    }
  }

  @Test
  void reportsResultsWithShortestLimit() {
    assertThat(kafka.verify(MIN_DURATION).results())
        .isNotEmpty()
        .allSatisfy(result -> assertThat(result.toString()).doesNotContain("ArithmeticException"));
  }

  @Test
  void failsToStartWithinNanosecond() {
    EmbeddedTarget target = EmbeddedTarget.create().readyWithin(MIN_DURATION);

    assertThatThrownBy(() -> target.deploy(SPEC).close())
        .isInstanceOf(NotReadyException.class)
        .hasMessageContaining("within")
        // The limit can pass before the nodes are started.
        .satisfies(hasCode(FailureCode.TIMED_OUT, FailureCode.NODES_NOT_READY));
  }

  @ParameterizedTest
  @MethodSource("nonPositiveDurations")
  void refusesNonPositiveLimit(Duration limit) {
    assertThatThrownBy(() -> kafka.verify(limit).orThrow())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("expected: positive");
    assertThatThrownBy(() -> EmbeddedTarget.create().readyWithin(limit).deploy(SPEC).close())
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("expected: positive");
    assertThatThrownBy(() -> EmbeddedTarget.create().reused(limit))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("expected: positive");
  }

  @Test
  @Repeat
  void keepsReusedClusterForLongestDuration() {
    assertNextRunReusesCluster(MAX_DURATION);
  }

  @Repeat
  @ParameterizedTest
  @MethodSource("longDurations")
  void keepsReusedClusterForLongDuration(Duration limit) {
    assertNextRunReusesCluster(limit);
  }

  private static void assertNextRunReusesCluster(Duration limit) {
    EmbeddedTarget reused = EmbeddedTarget.create().reused(limit);
    String address;
    try (EmbeddedDeployment cluster = reused.deploy(SPEC)) {
      address = cluster.bootstrapServers();
    }

    EmbeddedDeployment next = reused.deploy(SPEC);
    assertThat(next.bootstrapServers()).isEqualTo(address);
    next.delete();
  }

  @Test
  @Repeat
  void deletesReusedClusterAfterNanosecond() throws Exception {
    Path folder;
    try (EmbeddedDeployment cluster = EmbeddedTarget.create().reused(MIN_DURATION).deploy(SPEC)) {
      folder = cluster.folder();
    }

    Until.met(() -> Files.notExists(folder));
  }

  @ParameterizedTest
  @MethodSource("longDurations")
  void runsAdminOperationsWithLongLimit(Duration limit) {
    try (ClusterAdmin admin = ClusterAdmin.Factory.load().open(clientListener())) {
      admin.prepareProbes(List.of(0), limit);
      admin.ensureTopics(kafka.plan().topics(), limit);
      admin.change(0, Map.of("log.cleaner.threads", Optional.empty()), limit);
      admin.forgetOwnSettings(List.of(0), limit);
      admin.forgetTopicSettings(Map.of("gone", Set.of("retention.ms")), limit);
      admin.place(List.of(), limit, left -> {});

      assertThat(admin.whyNotComplete(1)).isEmpty();
    }
  }

  @ParameterizedTest
  @MethodSource("longDurations")
  void requestsServerStatusWithLongLimit(Duration limit) throws IOException {
    Endpoint server = kafka.plan().servers().get(0).client();

    assertThat(FourLetterWord.ask("srvr", server, limit)).contains("Mode: ");
    assertThat(FourLetterWord.status(server, limit).serves()).isTrue();
  }

  @ParameterizedTest
  @MethodSource("longDurations")
  void requestsBrokerMetadataWithLongLimit(Duration limit) throws IOException {
    Endpoint broker = clientListener().brokers().get(0);

    assertThat(BrokerQuestion.whoAnswers(broker, 0, 1, limit)).hasValue(0);
    assertThat(BrokerQuestion.advertised(broker, limit)).isEqualTo(Map.of(0, broker));
  }

  @ParameterizedTest
  @MethodSource("longDurations")
  void doesNotOverflowLongLimit(Duration limit) {
    TimeLimit running = TimeLimit.in(limit);

    assertThat(running.passed()).isFalse();
    assertThat(running.left()).isBetween(Duration.ofDays(23), Duration.ofDays(36_500));
    assertThat(running.limit()).isEqualTo(limit);
    assertThat(System.nanoTime() + running.left().toNanos()).isGreaterThan(System.nanoTime());
    assertThat(Deadline.toMillis(limit)).isBetween(1, Integer.MAX_VALUE);
    assertThat(Deadline.requirePositive("limit", limit)).isEqualTo(limit);
  }

  private Door clientListener() {
    return clientListener(kafka);
  }

  /** Returns the listener that clients use. */
  static Door clientListener(EmbeddedDeployment kafka) {
    return new Door(
        "CLIENT",
        new ListenerProtocol.Plaintext(),
        Stream.of(kafka.bootstrapServers().split(",", -1))
            .map(broker -> broker.split(":", 2))
            .map(broker -> new Endpoint(broker[0], Integer.parseInt(broker[1])))
            .toList());
  }
}
