package dev.slipway.junit5;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.internal.sharing.TargetSelector;
import dev.slipway.testkit.SharedClusters;
import dev.slipway.testkit.TestTopic;
import dev.slipway.testkit.internal.JvmClusters;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Test;

/** Tests clusters that run until the JVM ends. */
class JvmSharingTest {
  private static final Set<Deployment> SEEN = ConcurrentHashMap.newKeySet();

  @SlipwayCluster(zookeeper = 0, sharing = Sharing.JVM)
  static class Shares {
    @Test
    void uses(Deployment kafka, TestTopic<String, String> topic) {
      SEEN.add(kafka);
      topic.send("tea");
      assertThat(topic.awaitValues(1)).containsExactly("tea");
    }
  }

  @Test
  void keepsClusterForLaterRunsAndOtherFrameworks() {
    Map<String, String> embedded = Map.of(TargetSelector.SETTING, "embedded");
    JupiterRunner.assertPassed(1, JupiterRunner.run(embedded, Shares.class));
    JupiterRunner.assertPassed(1, JupiterRunner.run(embedded, Shares.class));

    assertThat(SEEN).hasSize(1);
    try (Deployment kafka = SEEN.iterator().next()) {
      assertThat(SharedClusters.get(kafka.plan().spec())).isSameAs(kafka);
      JvmClusters.remove(kafka);
    }
  }
}
