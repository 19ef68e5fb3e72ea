package dev.slipway.kubernetes.internal.step.restart;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ConfigFile;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.ServerPlan;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RestartPolicyTest {
  private static final String REQUEST_FAILED =
      "requests to the brokers failed: TimeoutException: timeout";
  private static final NodePlan BROKER =
      new BrokerPlan(4, "kafka-4", List.of(), "/data", new ConfigFile("c", List.of()));

  private final List<String> messages = new ArrayList<>();

  @Test
  void retriesUntilControllerIsKnown() {
    try (RestartPolicy policy =
        new BrokerRestartPolicy(new FailingClusterAdmin(2, REQUEST_FAILED).client(), false)) {
      assertThat(last(policy, messages::add)).isEqualTo(7);
    }
    assertThat(messages).containsExactly(REQUEST_FAILED, REQUEST_FAILED);
  }

  @Test
  void failsWithoutResponseFromBrokers() {
    try (RestartPolicy policy =
        new BrokerRestartPolicy(new FailingClusterAdmin(9, REQUEST_FAILED).client(), false)) {
      assertThatThrownBy(() -> last(policy, RestartPolicyTest::giveUp)).hasMessage(REQUEST_FAILED);
    }
  }

  @Test
  void delaysRestartOfRequiredBroker() {
    FailingClusterAdmin admin = new FailingClusterAdmin(1, "partition p");
    try (RestartPolicy policy = new BrokerRestartPolicy(admin.client(), false)) {
      assertThat(policy.whyNotNow(BROKER)).contains("broker 4: partition p");
      assertThat(policy.whyNotNow(BROKER)).isEmpty();
    }
    assertThat(admin.closed()).isTrue();
  }

  @Test
  void waitsForZooKeeperMajorityWithLeader() {
    Map<String, String> unavailable =
        new TreeMap<>(Map.of("zk-2", "it does not respond", "zk-3", "its pod is not ready"));
    try (RestartPolicy policy =
        zooKeeperPolicy(
            3,
            new ZooKeeperQuorumStatus(OptionalInt.of(1), unavailable),
            new ZooKeeperQuorumStatus(OptionalInt.empty(), Map.of()),
            new ZooKeeperQuorumStatus(OptionalInt.of(2), Map.of()))) {
      assertThat(last(policy, messages::add)).isEqualTo(2);
    }
    assertThat(messages)
        .containsExactly(
            "the ZooKeeper quorum lacks zk-2 (it does not respond), zk-3 (its pod is not ready)",
            "no ZooKeeper server leads");
  }

  @Test
  void failsWithIncompleteZooKeeperQuorum() {
    ZooKeeperQuorumStatus broken =
        new ZooKeeperQuorumStatus(OptionalInt.of(1), Map.of("zk-2", "it does not respond"));
    try (RestartPolicy policy = zooKeeperPolicy(2, broken)) {
      assertThatThrownBy(() -> last(policy, RestartPolicyTest::giveUp))
          .hasMessageContaining("zk-2 (it does not respond)");
    }
  }

  @Test
  void delaysRestartWhileQuorumIsIncomplete() {
    try (RestartPolicy policy =
        zooKeeperPolicy(
            3,
            new ZooKeeperQuorumStatus(OptionalInt.of(1), Map.of("zk-2", "it does not respond")),
            new ZooKeeperQuorumStatus(OptionalInt.of(1), Map.of()))) {
      assertThat(policy.whyNotNow(server(3)))
          .contains("the ZooKeeper quorum lacks zk-2 (it does not respond)");
      assertThat(policy.whyNotNow(server(3))).isEmpty();
    }
  }

  @Test
  void delaysControllerRestartWhileOthersLag() {
    Deque<ControllerLook> remaining =
        new ArrayDeque<>(
            List.of(
                new ControllerLook(
                    OptionalInt.empty(), List.of(), List.of(), List.of(), Map.of(1, "is down")),
                new ControllerLook(OptionalInt.of(2), List.of(1), List.of(), List.of(), Map.of()),
                new ControllerLook(OptionalInt.of(2), List.of(1), List.of(), List.of(), Map.of()),
                new ControllerLook(OptionalInt.of(2), List.of(), List.of(), List.of(), Map.of())));
    try (RestartPolicy policy = new ControllerRestartPolicy(remaining::pop)) {
      assertThat(last(policy, messages::add)).isEqualTo(2);
      assertThat(policy.whyNotNow(BROKER))
          .contains("controllers [1] have not caught up with the active controller 2");
      assertThat(policy.whyNotNow(BROKER)).isEmpty();
    }
    assertThat(messages).containsExactly("the controllers have no leader: controller 1 is down");
  }

  /** Tests a single ZooKeeper server, which never reports itself as a leader. */
  @Test
  void acceptsSingleServerWithoutLeader() {
    try (RestartPolicy policy = zooKeeperPolicy(1)) {
      assertThat(last(policy, RestartPolicyTest::giveUp)).isEqualTo(1);
    }
  }

  /** Requests the last node until it is known, and passes on each reason why it isn't. */
  private static int last(RestartPolicy policy, Consumer<String> unknown) {
    RestartPolicy.Last last = policy.last();
    for (; last.id().isEmpty(); last = policy.last()) {
      unknown.accept(last.whyUnknown());
    }
    return last.id().getAsInt();
  }

  private static RestartPolicy zooKeeperPolicy(int servers, ZooKeeperQuorumStatus... statuses) {
    Deque<ZooKeeperQuorumStatus> remaining = new ArrayDeque<>(List.of(statuses));
    return new ZooKeeperRestartPolicy(
        IntStream.rangeClosed(1, servers).mapToObj(RestartPolicyTest::server).toList(),
        remaining::pop);
  }

  private static ServerPlan server(int id) {
    Endpoint endpoint = new Endpoint("zk", 2181);
    return new ServerPlan(
        id, "zk-" + id, endpoint, endpoint, endpoint, "/data", new ConfigFile("c", List.of()));
  }

  private static void giveUp(String reason) {
    throw new IllegalStateException(reason);
  }

  private static ControllerRestartPolicy controllers(
      List<Integer> behind, List<Integer> strangers) {
    return new ControllerRestartPolicy(
        () -> new ControllerLook(OptionalInt.of(2), behind, strangers, List.of(), Map.of()));
  }

  @Test
  void restartsOnlyMemberThatIsMissingAnyway() {
    Map<String, String> second = Map.of("zk-2", "it does not respond");

    assertThat(
            zooKeeperPolicy(3, new ZooKeeperQuorumStatus(OptionalInt.of(1), second))
                .whyNotNow(server(2)))
        .isEmpty();
    assertThat(
            zooKeeperPolicy(3, new ZooKeeperQuorumStatus(OptionalInt.empty(), second))
                .whyNotNow(server(2)))
        .isPresent();
    assertThat(controllers(List.of(4), List.of()).whyNotNow(BROKER)).isEmpty();
    assertThat(controllers(List.of(4, 5), List.of()).whyNotNow(BROKER)).isPresent();
    assertThat(controllers(List.of(), List.of(5)).whyNotNow(BROKER))
        .contains("the KRaft quorum does not include controller 5 yet");
  }

  @Test
  void restartsCombinedNodeOnlyIfBothRolesAllowIt() {
    FailingClusterAdmin admin = new FailingClusterAdmin(1, "partition p");
    BrokerRestartPolicy brokers = new BrokerRestartPolicy(admin.client(), true);

    assertThat(
            new CombinedRestartPolicy(controllers(List.of(1), List.of()), brokers)
                .whyNotNow(BROKER)
                .orElseThrow())
        .contains("controllers [1]");
    try (RestartPolicy policy =
        new CombinedRestartPolicy(controllers(List.of(), List.of()), brokers)) {
      assertThat(policy.last().id()).hasValue(2);
      assertThat(policy.whyNotNow(BROKER)).contains("broker 4: partition p");
      assertThat(policy.whyNotNow(BROKER)).isEmpty();
      policy.restart(BROKER, () -> messages.add("restart"));
    }
    assertThat(messages).containsExactly("restart");
    assertThat(admin.closed()).isTrue();
  }

  @Test
  void waitsForMetadataOfOtherBrokersOnlyForAWhile() {
    FailingClusterAdmin admin =
        new FailingClusterAdmin(0, "any") {
          @Override
          public Optional<String> whyNotInformed(int broker) {
            return Optional.of("behind");
          }
        };

    assertThat(new BrokerRestartPolicy(admin.client(), true).whyNotNow(BROKER)).contains("behind");

    assertThat(new BrokerRestartPolicy(admin.client(), false).whyNotNow(BROKER)).isEmpty();

    // Each restart begins the wait again.
    Deque<Deadline> waits =
        new ArrayDeque<>(List.of(Deadline.exact(Duration.ZERO), Deadline.never()));
    RestartPolicy policy = new BrokerRestartPolicy(admin.client(), true, waits::pop);
    assertThat(policy.whyNotNow(BROKER)).isEmpty();
    assertThat(policy.whyNotNow(BROKER)).isEmpty();
    policy.restart(BROKER, () -> {});
    assertThat(policy.whyNotNow(BROKER)).contains("behind");
  }
}
