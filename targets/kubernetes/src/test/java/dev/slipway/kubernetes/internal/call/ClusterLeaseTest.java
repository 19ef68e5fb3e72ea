package dev.slipway.kubernetes.internal.call;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.MachineClock;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.LeaseRenewals;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.coordination.v1.LeaseBuilder;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("api-server")
class ClusterLeaseTest {
  private static final Duration LIMIT = Duration.ofSeconds(5);

  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static ClusterLease lease(String cluster, String purpose) {
    return new ClusterLease(
        API.client(), cluster, "default", purpose, new LeaseRenewals(), MachineClock.system());
  }

  private static ProgressTracker shortTracker() {
    return new ProgressTracker(ClusterRef.NONE, Deadline.exact(LIMIT), progress -> {});
  }

  private static ProgressTracker longTracker() {
    return new ProgressTracker(
        ClusterRef.NONE, Deadline.exact(Duration.ofMinutes(1)), progress -> {});
  }

  /** Creates a Lease of another holder whose clock is ahead by a duration. */
  private static void createForeignLease(String cluster, Duration ahead) {
    API.client()
        .resource(
            new LeaseBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(cluster + "-slipway")
                .withAnnotations(Map.of("slipway.dev/purpose", "deploy"))
                .endMetadata()
                .withNewSpec()
                .withHolderIdentity("another machine")
                .withLeaseDurationSeconds(1)
                .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC).plus(ahead))
                .endSpec()
                .build())
        .create();
  }

  @ParameterizedTest
  @ValueSource(strings = {"PT1H", "-PT1H"})
  void expiresByLocalClock(Duration ahead) {
    String cluster = ahead.isNegative() ? "behind" : "ahead";
    createForeignLease(cluster, ahead);
    try (ClusterLease next = lease(cluster, "delete")) {
      assertThat(next.take(shortTracker())).as("before the other Lease has expired").isFalse();

      next.takeInTurn(longTracker());

      next.requireRecent();
    }
  }

  /** Tests a Lease whose holder has a clock that is an hour slow. */
  @Test
  void refusesOtherPurposeWhenLeaseIsRenewed() {
    createForeignLease("alive", Duration.ofHours(-1));
    ClusterLease other = lease("alive", "delete");
    ProgressTracker renewing =
        new ProgressTracker(
            ClusterRef.NONE,
            Deadline.exact(Duration.ofMinutes(1)),
            waiting ->
                API.client()
                    .leases()
                    .inNamespace("default")
                    .withName("alive-slipway")
                    .edit(lease ->
                        new LeaseBuilder(lease)
                            .editSpec()
                            .withLeaseDurationSeconds(60)
                            .withRenewTime(lease.getSpec().getRenewTime().plusSeconds(5))
                            .endSpec()
                            .build()));

    assertThatThrownBy(() -> other.awaitOthers(renewing))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
        .hasMessageContaining("another machine");
  }

  @Test
  void doesNotWriteToLeaseOfEarlierVersion() {
    createForeignLease("earlier", Duration.ZERO);
    String version =
        API.client()
            .leases()
            .inNamespace("default")
            .withName("earlier-slipway")
            .get()
            .getMetadata()
            .getResourceVersion();

    assertThat(lease("earlier", Call.UPDATE).awaitOthers(longTracker())).isTrue();

    assertThat(
            API.client()
                .leases()
                .inNamespace("default")
                .withName("earlier-slipway")
                .get()
                .getMetadata()
                .getResourceVersion())
        .isEqualTo(version);
  }

  @Test
  void leavesQueueAfterTimeLimit() {
    try (ClusterLease holder = lease("queue", Call.UPDATE)) {
      holder.takeInTurn(shortTracker());
      try (ClusterLease waiting = lease("queue", Call.UPDATE)) {
        assertThatThrownBy(() ->
                waiting.takeInTurn(
                    new ProgressTracker(
                        ClusterRef.NONE, Deadline.exact(Duration.ofMillis(200)), progress -> {})))
            .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE));
        assertThat(
                LeaseQueue.of(
                    API.client().leases().inNamespace("default").withName("queue-slipway").get()))
            .hasSize(1);
        // The holder's renewal follows the write of the other caller.
        holder.recordSteps(List.of("apply objects"));
        assertThat(steps("queue")).isEqualTo("apply objects");
      }
    }
    assertThat(API.client().leases().inNamespace("default").withName("queue-slipway").get())
        .isNull();
  }

  private static String steps(String cluster) {
    return API.client()
        .leases()
        .inNamespace("default")
        .withName(cluster + "-slipway")
        .get()
        .getMetadata()
        .getAnnotations()
        .getOrDefault("slipway.dev/steps", "");
  }

  @Test
  void isHeldByOneAndDeletedOnClose() {
    try (ClusterLease other = lease("one", "deploy")) {
      try (ClusterLease one = lease("one", "deploy")) {
        assertThat(one.take(shortTracker())).isTrue();
        assertThat(other.take(shortTracker())).isFalse();
      }
      other.awaitOthers(shortTracker());
      assertThat(other.isAbandoned()).isFalse();
      assertThat(other.take(shortTracker())).isTrue();
    }
    assertThat(API.client().leases().inNamespace("default").withName("one-slipway").get()).isNull();
  }

  @Test
  void isDeletedAfterInterruption() {
    ClusterLease one = lease("interrupted", "deploy");
    assertThat(one.take(shortTracker())).isTrue();

    Thread.currentThread().interrupt();
    one.close();

    assertThat(Thread.interrupted()).isTrue();
    assertThat(API.client().leases().inNamespace("default").withName("interrupted-slipway").get())
        .isNull();
  }

  @Test
  void refusesOtherPurposeAndNamesHolder() {
    try (ClusterLease one = lease("named", "deploy");
        ClusterLease other = lease("named", "delete")) {
      assertThat(one.take(shortTracker())).isTrue();

      assertThatThrownBy(() -> other.awaitOthers(shortTracker()))
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
          .hasMessageContaining("process " + ProcessHandle.current().pid());
    }
  }

  @Test
  void failsAfterLosingLease() {
    try (ClusterLease one = lease("lost", "deploy")) {
      assertThat(one.take(shortTracker())).isTrue();
      one.requireRecent();
      API.client().leases().inNamespace("default").withName("lost-slipway").delete();

      one.recordSteps(List.of("apply objects"));

      assertThatThrownBy(() -> one.take(shortTracker())).isInstanceOf(ApplyException.class);
      assertThatThrownBy(one::requireRecent)
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE))
          .hasMessageContaining("lost");
    }
  }

  /**
   * Tests a renewal whose response is lost. The client then repeats it and gets a conflict with its
   * own change.
   */
  @Test
  void keepsLeaseAfterLostRenewalResponse() {
    try (ClusterLease one = lease("answer", "deploy")) {
      assertThat(one.take(shortTracker())).isTrue();
      API.client()
          .leases()
          .inNamespace("default")
          .withName("answer-slipway")
          .edit(held ->
              new LeaseBuilder(held)
                  .editSpec()
                  .withRenewTime(ZonedDateTime.now(ZoneOffset.UTC))
                  .endSpec()
                  .build());

      one.recordSteps(List.of("apply objects"));
      one.recordSteps(List.of("apply objects"));

      assertThat(steps("answer")).isEqualTo("apply objects");
    }
  }

  @Test
  void reportsRemainingStepsAfterCrash() {
    try (ClusterLease killed = lease("killed", "deploy")) {
      assertThat(killed.take(shortTracker())).isTrue();
      killed.recordSteps(List.of("apply objects", "restart brokers"));

      API.client()
          .leases()
          .inNamespace("default")
          .withName("killed-slipway")
          .edit(held ->
              new LeaseBuilder(held).editSpec().withLeaseDurationSeconds(1).endSpec().build());

      ClusterLease next = lease("killed", "deploy");
      next.awaitOthers(longTracker());
      assertThat(next.isAbandoned()).isTrue();
      List<String> messages = new ArrayList<>();
      next.takeInTurn(
          new ProgressTracker(
              ClusterRef.NONE,
              Deadline.exact(LIMIT),
              progress -> messages.add(progress.message())));
      assertThat(messages)
          .endsWith(
              "an interrupted change did not complete these steps: apply objects; restart brokers");
      assertThat(steps("killed")).isEqualTo("apply objects; restart brokers");
      next.recordSteps(List.of("restart brokers"));
      assertThat(steps("killed")).isEqualTo("restart brokers");
      killed.recordSteps(List.of());
      assertThatThrownBy(killed::requireRecent)
          .isInstanceOf(ApplyException.class)
          .satisfies(hasCode(FailureCode.CONCURRENT_CHANGE));
      next.close();
    }
  }

  @Test
  void recordsStepsWhenTaken() {
    try (ClusterLease one = lease("stopping", "stop")) {
      one.keep(List.of("stop broker-1"));
      one.takeInTurn(shortTracker());

      assertThat(steps("stopping")).isEqualTo("stop broker-1");
    }
  }
}
