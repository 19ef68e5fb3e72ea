package dev.slipway.junit5;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.Deployment;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceAccessMode;
import org.junit.jupiter.api.parallel.ResourceLocksProvider.Lock;

class FaultsTest {
  private static final AtomicInteger USERS = new AtomicInteger();

  @BeforeEach
  void reset() {
    RecordingTarget.reset();
    USERS.set(0);
  }

  /**
   * Checks the guarantees for tests that don't stop nodes: all nodes are running and the cluster
   * passes its verification.
   */
  private static void assertHealthy(Deployment kafka) {
    USERS.incrementAndGet();
    assertThat(kafka.nodes())
        .isNotEmpty()
        .allMatch(node -> node.state() == ClusterNode.State.RUNNING);
    assertThat(kafka.verify(Duration.ofMinutes(5)).failures()).isEmpty();
    USERS.decrementAndGet();
  }

  private static void stopNodesExclusively(Deployment kafka) {
    assertThat(USERS).hasValue(0);
    kafka.broker(1).stop();
    kafka.server(1).stop();
    assertThat(kafka.broker(1).state()).isEqualTo(ClusterNode.State.STOPPED);
    assertThat(USERS).hasValue(0);
  }

  @Tag("thorough")
  @Test
  void runsBreakingTestExclusivelyAndRepairs() {
    JupiterRunner.assertPassed(8, JupiterRunner.runConcurrently(Annotated.class, Registered.class));

    assertThat(RecordingTarget.LAUNCHED).hasSize(1);
  }

  @SlipwayCluster(brokers = 2)
  static class Annotated {
    @RepeatedTest(3)
    void uses(Deployment kafka) {
      assertHealthy(kafka);
    }

    @Test
    @BreaksCluster
    void breaks(Deployment kafka) {
      stopNodesExclusively(kafka);
    }
  }

  static class Registered {
    @RegisterExtension
    static ClusterExtension kafka = ClusterExtension.of(cluster().zookeeper(1).kafka(2));

    @RepeatedTest(3)
    void uses() {
      assertHealthy(kafka.deployment());
    }

    @Test
    @BreaksCluster
    void breaks() {
      stopNodesExclusively(kafka.deployment());
    }
  }

  @Tag("thorough")
  @Test
  void repairsKilledAndPausedProcesses() {
    JupiterRunner.assertPassed(2, JupiterRunner.run(Processes.class));
  }

  @SlipwayCluster(brokers = 2, oneProcessPerNode = true)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class Processes {
    @Test
    @Order(1)
    @BreaksCluster
    void breaks(Deployment kafka) {
      kafka.broker(0).pause();
      kafka.broker(1).kill();
      assertThat(kafka.broker(0).state()).isEqualTo(ClusterNode.State.PAUSED);
    }

    @Test
    @Order(2)
    void uses(Deployment kafka) {
      assertHealthy(kafka);
    }
  }

  /** Tests combined brokers that were all killed. None of them is ready before a majority runs. */
  @Tag("thorough")
  @Test
  void repairsKilledCombinedNodes() {
    JupiterRunner.assertPassed(2, JupiterRunner.run(AllKilled.class));
  }

  @SlipwayCluster(zookeeper = 0, brokers = 3, oneProcessPerNode = true)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class AllKilled {
    @Test
    @Order(1)
    @BreaksCluster
    void breaks(Deployment kafka) {
      kafka.nodes().forEach(ClusterNode::kill);
    }

    @Test
    @Order(2)
    void uses(Deployment kafka) {
      assertHealthy(kafka);
    }
  }

  @Test
  void reportsDamageWithoutBreaksCluster() {
    assertThat(JupiterRunner.failures(JupiterRunner.run(Unannotated.class)))
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure)
                    .hasMessage(
                        "kafka: [kafka-broker-1 STOPPED]: a shared cluster was damaged by this"
                            + " test, or by a parallel one (expected: @BreaksCluster on that"
                            + " test)"));
  }

  @SlipwayCluster(brokers = 2)
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class Unannotated {
    @Test
    @Order(1)
    void breaks(Deployment kafka) {
      kafka.broker(1).stop();
    }

    @Test
    @Order(2)
    void uses(Deployment kafka) {
      assertHealthy(kafka);
    }
  }

  @Tag("thorough")
  @Test
  void repairsAfterAFailedTest() {
    assertThat(JupiterRunner.failures(JupiterRunner.run(FailsAfterStop.class)))
        .singleElement()
        .satisfies(failure -> assertThat(failure).hasMessage("as it is to be"));
  }

  @SlipwayCluster(brokers = 2)
  @BreaksCluster
  @TestMethodOrder(MethodOrderer.OrderAnnotation.class)
  static class FailsAfterStop {
    @Test
    @Order(1)
    void fails(Deployment kafka) {
      kafka.broker(0).stop();
      throw new AssertionError("as it is to be");
    }

    @Test
    @Order(2)
    void uses(Deployment kafka) {
      assertHealthy(kafka);
    }
  }

  @Test
  void providesResourceLocks() throws Exception {
    Set<Lock> uses = locks(Annotated.class, "uses");
    Set<Lock> breaks = locks(Annotated.class, "breaks");

    assertThat(uses)
        .singleElement()
        .extracting(Lock::getAccessMode)
        .isEqualTo(ResourceAccessMode.READ);
    assertThat(breaks)
        .singleElement()
        .extracting(Lock::getAccessMode)
        .isEqualTo(ResourceAccessMode.READ_WRITE);
    assertThat(uses.iterator().next().getKey()).isEqualTo(breaks.iterator().next().getKey());
    assertThat(locks(Unannotated.class, "uses")).isEqualTo(uses);
    assertThat(locks(Processes.class, "uses")).isNotEqualTo(uses);
    assertThat(locks(Registered.class, "uses")).isEmpty();
  }

  private static Set<Lock> locks(Class<?> type, String name) throws NoSuchMethodException {
    for (Method method : type.getDeclaredMethods()) {
      if (method.getName().equals(name)) {
        return new ClusterLocksProvider().provideForMethod(List.of(), type, method);
      }
    }
    throw new NoSuchMethodException(name);
  }
}
