package dev.slipway.it.junit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.Topic;
import dev.slipway.testing.Soak;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/**
 * Tests that suites which run at the same time have separate clusters and don't disturb each other.
 */
@Tag("thorough")
class SuitesTest {
  private static final Duration PROCESS_END_LIMIT = Duration.ofMinutes(3);
  private static final Set<String> ADDRESSES = ConcurrentHashMap.newKeySet();

  @BeforeEach
  void clearAddresses() {
    ADDRESSES.clear();
  }

  @Test
  void runsTwoSuitesInParallel() throws Exception {
    runInParallel(2);
  }

  @Test
  @Soak
  void runsTwentySuitesInParallel() throws Exception {
    runInParallel(20);
  }

  private static void runInParallel(int suites) throws Exception {
    // An earlier test class may have a cluster that is shared for the session.
    Set<ProcessHandle> others = ProcessHandle.current().descendants().collect(Collectors.toSet());
    ExecutorService threads = Executors.newFixedThreadPool(suites);
    try {
      List<Future<TestExecutionSummary>> running = new ArrayList<>();
      for (int suite = 0; suite < suites; suite++) {
        running.add(threads.submit(SuitesTest::runSuite));
      }
      for (Future<TestExecutionSummary> suite : running) {
        assertThat(suite.get().getFailures()).isEmpty();
        assertThat(suite.get().getTestsSucceededCount()).isEqualTo(2);
      }
    } finally {
      threads.shutdown();
    }
    assertThat(ADDRESSES).hasSize(suites);
    assertThat(ProcessHandle.current().descendants().filter(process -> !others.contains(process)))
        .allSatisfy(
            // The end of a killed process may be reported with a short delay.
            process ->
                assertThat(process.onExit())
                    .as("%s", process.info())
                    .succeedsWithin(PROCESS_END_LIMIT));
  }

  private static TestExecutionSummary runSuite() {
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    try (LauncherSession session = LauncherFactory.openSession()) {
      session
          .getLauncher()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(selectClass(Suite.class))
                  .configurationParameter("slipway.linger", "PT0S")
                  .configurationParameter("slipway.warm-start", "false")
                  .build(),
              summary);
    }
    return summary.getSummary();
  }

  @SlipwayCluster
  static class Suite {
    @Test
    void writes(Producer<String, String> producer, Topic topic) throws Exception {
      assertThat(producer.send(new ProducerRecord<>(topic.name(), "hello")).get().offset())
          .isZero();
    }

    @Test
    void storesAddress(Deployment kafka) {
      ADDRESSES.add(kafka.bootstrapServers());
    }
  }
}
