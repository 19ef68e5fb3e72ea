package dev.slipway.kubernetes.internal.step.restart;

import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SequentialRestartTest {
  private static final String REASON = "partition p has caught up nowhere else";

  private final List<String> restarted = new ArrayList<>();

  @Test
  void restartsControllerLast() {
    restartAll(tracker(Duration.ofSeconds(20)), new FailingClusterAdmin(0, REASON), 6, 7, 8);

    assertThat(restarted).containsExactly("kafka-6", "kafka-8", "kafka-7");
  }

  @Test
  void waitsForRestartPolicy() {
    ZooKeeperQuorumStatus complete = new ZooKeeperQuorumStatus(OptionalInt.of(1), Map.of());
    ZooKeeperQuorumStatus incomplete =
        new ZooKeeperQuorumStatus(OptionalInt.of(1), Map.of("zk-1", "it does not respond"));
    Deque<ZooKeeperQuorumStatus> statuses =
        new ArrayDeque<>(List.of(complete, incomplete, complete, complete, complete));
    List<ServerPlan> servers = List.of(server(1), server(2));

    new SequentialRestart("orders", tracker(Duration.ofSeconds(20)))
        .restartAll(
            List.copyOf(servers),
            new ZooKeeperRestartPolicy(servers, statuses::pop),
            () -> restarted.add("precautions"),
            node -> restarted.add(node.name() + " with " + statuses.size() + " looks to come"));

    assertThat(restarted)
        .containsExactly(
            "precautions",
            "precautions",
            "zk-2 with 1 looks to come",
            "precautions",
            "zk-1 with 0 looks to come");
  }

  @Test
  void restartsUnreachableBrokerFirst() {
    new SequentialRestart(
            "orders",
            tracker(Duration.ofMinutes(1)),
            node ->
                node.id() == 8 || restarted.contains("kafka-8")
                    ? Map.of()
                    : Map.of(broker(8), "no response"),
            node -> {})
        .restartAll(
            List.of(broker(6), broker(7), broker(8)),
            new BrokerRestartPolicy(new FailingClusterAdmin(0, REASON).client(), false),
            () -> {},
            node -> restarted.add(node.name()));

    assertThat(restarted).containsExactly("kafka-8", "kafka-6", "kafka-7");
  }

  @Test
  void stopsAtTimeLimitWithReason() {
    assertThatThrownBy(() ->
            restartAll(tracker(Duration.ofMillis(1)), new FailingClusterAdmin(9, REASON), 6, 8))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.TIMED_OUT))
        .hasMessageContainingAll("before kafka-6", REASON);
    assertThat(restarted).isEmpty();
  }

  @Test
  void stopsWhenInterrupted() {
    Thread.currentThread().interrupt();

    assertThatThrownBy(
            () -> restartAll(tracker(Duration.ofDays(1)), new FailingClusterAdmin(9, REASON), 6))
        .isInstanceOf(NotReadyException.class)
        .satisfies(hasCode(FailureCode.INTERRUPTED))
        .hasMessageContainingAll("before kafka-6", REASON);
    assertThat(Thread.interrupted()).isTrue();
  }

  private void restartAll(ProgressTracker tracker, FailingClusterAdmin admin, Integer... ids) {
    new SequentialRestart("orders", tracker)
        .restartAll(
            Stream.of(ids).map(SequentialRestartTest::broker).toList(),
            new BrokerRestartPolicy(admin.client(), false),
            () -> {},
            node -> restarted.add(node.name()));
  }

  private static ProgressTracker tracker(Duration limit) {
    return new ProgressTracker(ClusterRef.NONE, Deadline.exact(limit), progress -> {});
  }

  private static NodePlan broker(int id) {
    return new BrokerPlan(id, "kafka-" + id, List.of(), "/data", new ConfigFile("c", List.of()));
  }

  private static ServerPlan server(int id) {
    Endpoint endpoint = new Endpoint("zk", 2181);
    return new ServerPlan(
        id, "zk-" + id, endpoint, endpoint, endpoint, "/data", new ConfigFile("c", List.of()));
  }
}
