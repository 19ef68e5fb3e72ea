package dev.slipway.it.simulation;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.ManagedClusterStatus;
import dev.slipway.kubernetes.ManagedClusterStatus.Phase;
import dev.slipway.kubernetes.change.Progress;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests what a service sees of its calls: timeouts, failures, status and events. */
@Tag("api-server")
class CallsSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private final Simulation simulation = Simulation.start(API.client());
  private final String namespace = simulation.namespace;
  private final ClusterSpec plain = Layout.COMBINED.spec(namespace);
  private final Caller caller = new Caller(simulation);
  private final KubernetesTarget target = caller.target;

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void completesChangesInCallsThatAreShorterThanTheirSteps() throws Exception {
    repeat(limited -> limited.deploy(plain).close());
    ClusterSpec changed = Pair.BUFFER.after.apply(plain);
    Caller killed = new Caller(simulation);
    killed
        .before("pods/shop-broker-1", killed::kill)
        .begin(own -> own.update(Layout.CLUSTER, namespace, spec -> changed))
        .get();
    simulation
        .lease()
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"leaseDurationSeconds\":2}}");
    // Each new process sees the Lease for only a moment.
    Until.met(() ->
        KubernetesTarget.of(API.client()).status(Layout.CLUSTER, namespace).phase()
            == Phase.FAILED);

    repeat(limited -> limited.update(Layout.CLUSTER, namespace, spec -> changed));

    assertThat(target.withTimeout(Duration.ofSeconds(Long.MAX_VALUE)).diff(changed).steps())
        .isEmpty();
    assertThat(status().phase()).isEqualTo(Phase.READY);
  }

  private void repeat(Consumer<KubernetesTarget> call) throws Exception {
    Until.met(() -> {
      try {
        call.accept(target.withTimeout(Duration.ofMillis(500)));
        return true;
      } catch (ProvisioningException e) {
        assertThat(e).satisfies(hasCode(FailureCode.NOT_FINISHED));
        assertThat(e.isRetryable()).isTrue();
        return false;
      }
    });
  }

  @Test
  @Repeat
  void tellsPhasesApartAndDeliversFailureOfContinuingChange() throws Exception {
    assertThatThrownBy(this::status).satisfies(hasCode(FailureCode.NOT_FOUND));
    target.deploy(plain).close();
    Condition.BROKER_DOWN.begin(simulation, Layout.COMBINED);
    assertThat(status().phase()).isEqualTo(Phase.DEGRADED);
    assertThat(status().nodes())
        .filteredOn(node -> !node.ready())
        .extracting(ManagedClusterStatus.Node::name)
        .containsExactly("shop-broker-1");

    ClusterSpec changed = Pair.BUFFER.after.apply(plain);
    KubernetesTarget hurried = target.withTimeout(Duration.ofMillis(500));
    Until.met(() -> {
      assertThatThrownBy(() -> hurried.deploy(changed))
          .satisfies(hasCode(FailureCode.NOT_FINISHED));
      return status().step().isPresent();
    });
    assertThat(status().phase()).isEqualTo(Phase.IN_PROGRESS);

    // Another specification cancels the continuing deployment.
    Until.met(() -> {
      Throwable thrown =
          catchThrowable(() -> hurried.readyWithin(Duration.ofSeconds(3)).deploy(plain));
      return thrown instanceof ProvisioningException failure
          && failure.code() == FailureCode.NODES_NOT_READY;
    });
    caller.reads.clear();
    ManagedClusterStatus failed = status();
    assertThat(caller.reads).hasSizeLessThanOrEqualTo(6).allMatch(read -> read.startsWith("http"));
    assertThat(failed.phase()).isEqualTo(Phase.FAILED);
    assertThat(failed.lastFailure().orElseThrow().code()).isEqualTo(FailureCode.NODES_NOT_READY);
    assertThat(failed.lastFailure().orElseThrow().message()).contains("shop-broker-1");

    // The failed deployment delays no update.
    target.update(
        Layout.CLUSTER,
        namespace,
        spec -> {
          assertThat(status()).isEqualTo(failed);
          return spec;
        });
    target.update(Layout.CLUSTER, namespace, spec -> spec.editTopic("meanwhile", topic -> {}));
    assertThat(status()).isEqualTo(failed);

    Condition.end(simulation);
    target.deploy(plain).close();
    assertThat(status().phase()).isEqualTo(Phase.READY);
    assertThat(status().lastFailure()).isEmpty();
  }

  @Test
  void namesClusterAndStepInEvents() {
    List<Progress> events = new ArrayList<>();
    target.deploy(plain).close();
    target.progress(events::add).update(Layout.CLUSTER, namespace, Pair.BUFFER.after);

    assertThat(events).allMatch(event -> event.toString().contains(namespace + "/shop"));
    assertThat(events)
        .filteredOn(event -> event.phase().equals("restart"))
        .extracting(Progress::step)
        .containsOnly(Optional.of(Step.Kind.RESTART));
  }

  @Test
  void reportsEachInterruptionAndReleasesLease() {
    target.deploy(plain).close();
    Thread thread = Thread.currentThread();
    int number = 0;
    for (String write : List.of("leases/", "configmaps/shop-slipway")) {
      for (boolean hasTimeout : List.of(false, true)) {
        KubernetesTarget hit = new Caller(simulation).before(write, thread::interrupt).target;
        ClusterSpec next = plain.editTopic("topic-" + number++, topic -> {});
        assertInterrupted(() -> (hasTimeout ? hit.withTimeout(Until.LIMIT) : hit).deploy(next));
      }
    }
    for (Function<KubernetesTarget, ?> call : calls()) {
      Caller late = new Caller(simulation);
      thread.interrupt();
      assertInterrupted(() -> assertThat(call.apply(late.target)).isNull());
      assertThat(late.reads).isEmpty();
    }
  }

  private void assertInterrupted(ThrowingCallable call) {
    Throwable failure = catchThrowable(call);
    assertThat(Thread.interrupted()).isTrue();
    assertThat(failure).satisfies(hasCode(FailureCode.INTERRUPTED));
    assertThat(simulation.lease().get()).isNull();
  }

  @Test
  void givesEachCallCodeOfRefusedAccount() {
    try (KubernetesClient rejected =
        new KubernetesClientBuilder()
            .withConfig(
                new ConfigBuilder(API.client().getConfiguration())
                    .withOauthToken("expired")
                    .build())
            .build()) {
      KubernetesTarget denied = KubernetesTarget.of(API.clientWithoutPermissions());
      for (Function<KubernetesTarget, ?> call : calls()) {
        assertThatThrownBy(() -> call.apply(KubernetesTarget.of(rejected)))
            .satisfies(hasCode(FailureCode.UNAUTHORIZED));
        assertThatThrownBy(() -> call.apply(denied))
            .satisfies(hasCode(FailureCode.PERMISSION_DENIED))
            .isInstanceOfSatisfying(
                ProvisioningException.class,
                failure -> assertThat(failure.isRetryable()).isFalse());
      }
    }
    for (String missing : List.of("missing", "../secrets", "")) {
      assertThatThrownBy(() -> target.update(Layout.CLUSTER, missing, spec -> spec))
          .satisfies(hasCode(FailureCode.NOT_FOUND));
    }
  }

  private List<Function<KubernetesTarget, ?>> calls() {
    return List.of(
        own -> own.deploy(plain),
        own -> own.diff(plain),
        own -> own.attach(Layout.CLUSTER, namespace),
        own -> own.maintain(Layout.CLUSTER, namespace),
        own -> own.status(Layout.CLUSTER, namespace),
        own -> own.update(Layout.CLUSTER, namespace, spec -> spec),
        own -> own.clusters(namespace));
  }

  private ManagedClusterStatus status() {
    return target.status(Layout.CLUSTER, namespace);
  }
}
