package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.internal.engine.takeover.Takeover;
import dev.slipway.testing.ApiServerExtension;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.clients.admin.NewTopic;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the check of the stored settings before an upgrade of Kafka. */
@Tag("api-server")
class UpgradeSimulationTest {

  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String SEGMENT = "segment.bytes";
  private static final String SMALL = "100000";
  private static final String MINIMUM = "1048576";
  private static final String COMMAND = "'prices' --add-config segment.bytes=1048576";

  private final Simulation simulation = Simulation.start(API.client());
  private final KafkaModel kafka = simulation.kafka;
  private final ClusterSpec old = version(Layout.COMBINED.spec(simulation.namespace), "3.9.2");
  private final ClusterSpec next = version(old, "4.3.1");
  private final List<String> progress = new CopyOnWriteArrayList<>();
  private final Caller caller = new Caller(simulation);
  private final KubernetesTarget target =
      caller.target.progress(event -> progress.add(event.message()));

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  void refusesUpgradeUntilTopicsAreCorrected() {
    target.deploy(withSegments(old, SMALL)).close();
    createSmallTopic("prices");
    createSmallTopic("__consumer_offsets");
    ClusterSpec corrected = withSegments(next, MINIMUM);
    String[] fixes = {
      COMMAND,
      "'__consumer_offsets'",
      "topic orders, segment.bytes=100000",
      "keep Kafka 3.9.2, and deploy the topic with segment.bytes=1048576 first"
    };

    assertThat(target.diff(corrected).toString())
        .startsWith("A deployment would be refused\n  ! Upgrade of Kafka: ")
        .contains(fixes);
    assertRefused(() -> target.deploy(corrected).close(), fixes);

    target.deploy(withSegments(old, MINIMUM)).close();
    correct("prices");
    correct("__consumer_offsets");
    simulation.change("a change by hand", () -> kafka.dynamic("").put("log.segment.bytes", SMALL));
    assertThat(target.diff(corrected).toString()).contains("all brokers, log.segment.bytes=100000");
    target.deploy(corrected).close();
    assertThat(versions()).containsOnly("4.3.1");
    assertThat(progress).anyMatch(text -> text.contains("all brokers, log.segment.bytes=100000"));
  }

  @Test
  void refusesContinuationButNotRollback() {
    target.deploy(old).close();
    Caller killed = new Caller(simulation);
    assertThatThrownBy(() ->
            killed
                .target
                .progress(event -> {
                  if (versions().contains("4.3.1")) {
                    killed.kill();
                  }
                })
                .deploy(next))
        .isInstanceOf(Caller.Killed.class);
    simulation.expireLease();
    simulation.settle();
    assertThat(versions()).contains("3.9.2", "4.3.1");
    createSmallTopic("prices");

    assertRefused(() -> target.deploy(next).close(), COMMAND);

    kafka.undescribable.add("prices");
    target.deploy(old).close();
    assertThat(versions()).containsOnly("3.9.2");
  }

  @Test
  void readsSettingsOnlyForLaterVersionOfClusterThatServes() {
    target.deploy(old).close();
    createSmallTopic("prices");
    kafka.undescribable.add("prices");
    assertThat(target.diff(image(old, "mirror/kafka:3.9.2")).isEmpty()).isFalse();
    caller.writes.clear();

    assertThat(target.diff(next).summary().notCompared())
        .anyMatch(part -> part.contains("settings of topic prices can't be read"));
    assertThatThrownBy(() -> target.deploy(image(old, "mirror/kafka:4.3.1")))
        .hasMessageContaining("settings of topic prices can't be read")
        .isInstanceOfSatisfying(
            ProvisioningException.class, failure -> assertThat(failure.isRetryable()).isTrue());
    assertThat(caller.writes).isEmpty();

    simulation.judgeOnlyBy(() -> {});
    simulation.change(
        "a crash",
        () -> List.of("shop-broker-0", "shop-broker-1").forEach(simulation.kubernetes::crash));
    simulation.settle();
    assertThat(target.diff(next).toString()).contains("not checked against Kafka 4.3.1");
  }

  @Test
  void refusesTakeoverUntilTopicIsCorrected() {
    ForeignRelease release = ForeignRelease.install(simulation, ForeignRelease.adopted(old));
    createSmallTopic("prices");
    ClusterSpec later = version(release.spec(), "4.3.1");

    assertRefused(() -> Takeover.of(caller.options, release.foreign()).diff(later), COMMAND);
    assertRefused(() -> Takeover.of(caller.options, release.foreign()).run(later), COMMAND);

    kafka.undescribable.add("prices");
    assertThat(Takeover.of(caller.options, release.foreign()).diff(later).summary().notCompared())
        .isNotEmpty();
    kafka.undescribable.clear();
    correct("prices");
    Takeover.of(caller.options, release.foreign()).run(later);
    assertThat(versions()).containsOnly("4.3.1");
  }

  private void assertRefused(ThrowingCallable call, String... texts) {
    caller.writes.clear();
    assertThatThrownBy(call)
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContainingAll(texts);
    assertThat(caller.writes).isEmpty();
  }

  private void createSmallTopic(String name) {
    simulation
        .admin()
        .createTopics(List.of(new NewTopic(name, 1, (short) 3).configs(Map.of(SEGMENT, SMALL))));
  }

  private void correct(String topic) {
    simulation.change(
        "the advised command",
        () -> Objects.requireNonNull(kafka.topics.get(topic)).settings.put(SEGMENT, MINIMUM));
  }

  private List<String> versions() {
    return simulation.read(() -> kafka.brokers().stream().map(broker -> broker.version).toList());
  }

  private static ClusterSpec withSegments(ClusterSpec spec, String bytes) {
    return spec.editTopic("orders", topic -> topic.setting(SEGMENT, bytes));
  }

  private static ClusterSpec version(ClusterSpec spec, String version) {
    return cluster(spec).kafka(brokers -> brokers.version(version)).build();
  }

  private static ClusterSpec image(ClusterSpec spec, String image) {
    return cluster(spec).kafka(brokers -> brokers.image(image)).build();
  }
}
