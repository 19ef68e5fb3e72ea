package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.protocol.FourLetterWord;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.embedded.EmbeddedDeployment;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/** Tests the loss of ZooKeeper's leader while a follower forwards requests to it. */
@Tag("thorough")
class ZooKeeperLeaderLossTest {
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void electsAnotherLeader() throws Exception {
    try (EmbeddedDeployment kafka =
        Layout.PROCESS_PER_NODE
            .target()
            .deploy(ShortSessionTimeout.cluster("leader", 3, 1, more -> {}))) {
      List<ServerPlan> followers = new ArrayList<>(kafka.plan().servers());
      ServerPlan leader = followers.stream().filter(this::isLeader).findFirst().orElseThrow();
      followers.remove(leader);
      ServerPlan follower = followers.get(0);
      ZooKeeper client = new ZooKeeper(follower.client().toString(), 30_000, event -> {});
      try {
        Until.met(() -> client.getState().isConnected());

        kafka.server(leader.id()).pause();
        // The requests exceed the buffers of the connection, so the follower's write blocks.
        for (int request = 0; request < 24; request++) {
          client.setData("/", new byte[512 << 10], -1, (code, path, context, stat) -> {}, null);
        }
        // Waits until the follower has 20 requests, or has already given up the leader.
        Until.met(() -> !status(follower).matches("(?s).*Outstanding: 1?\\d\\b.*Mode: follower.*"));
        kafka.server(leader.id()).kill();

        Until.met(() -> {
          assertThat(kafka.server(follower.id()).state()).isEqualTo(ClusterNode.State.RUNNING);
          return followers.stream().anyMatch(this::isLeader);
        });
      } finally {
        client.close();
      }
    }
  }

  private boolean isLeader(ServerPlan server) {
    return status(server).contains("Mode: leader");
  }

  private static String status(ServerPlan server) {
    try {
      return FourLetterWord.ask("srvr", server.client(), Duration.ofSeconds(30));
    } catch (IOException duringElection) {
      return "";
    }
  }
}
