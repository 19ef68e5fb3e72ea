package dev.slipway.page.internal;

import static dev.slipway.dsl.Slipway.cluster;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.junit5.ClusterExtension;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.Topic;
import dev.slipway.testing.Browser;
import dev.slipway.testing.Until;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/** Tests that the cluster of a failed test is held while its page is open. */
@Tag("thorough")
class FailureHoldTest {
  private final PrintStream standardOutput = System.out;
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  @BeforeEach
  void captureOutput() {
    System.setOut(new PrintStream(output, true, UTF_8));
  }

  @AfterEach
  void restoreOutput() {
    System.setOut(standardOutput);
  }

  @Test
  void holdsUntilContinuedOrClosed() throws Exception {
    CompletableFuture<Long> failures;
    try (Browser browser = new Browser()) {
      failures =
          CompletableFuture.supplyAsync(
              () -> run(WithPage.class, Map.of("slipway.page-wait", "PT5M")));
      Until.met(() -> output.toString(UTF_8).contains("open the page within 300 s"));
      browser.open(
          Pattern.compile("http://127\\S+")
              .matcher(output.toString(UTF_8))
              .results()
              .findFirst()
              .orElseThrow()
              .group());
      browser.await("alerts", "attempt 1 failed with AssertionError");
      browser.await("records", "before the failure");
      assertThat(output.toString(UTF_8))
          .contains("attempt 1 failed. Its cluster is held as long as the page is open")
          .doesNotContain("attempt 2");
      browser.press("Continue");
      browser.await("alerts", "attempt 2 failed");
      assertThat(failures).isNotDone();
    }
    assertThat(failures).succeedsWithin(Until.LIMIT).isEqualTo(2L);
  }

  @Test
  void waitsOnceWithoutBrowser() {
    assertThat(run(WithoutPage.class, Map.of("slipway.page", "true", "slipway.page-wait", "PT1S")))
        .isEqualTo(2);
    assertThat(output.toString(UTF_8))
        .containsOnlyOnce("Page of cluster 'kafka'")
        .containsOnlyOnce("To keep its cluster running")
        .doesNotContain("is held");
  }

  private static long run(Class<?> tests, Map<String, String> settings) {
    SummaryGeneratingListener summary = new SummaryGeneratingListener();
    LauncherFactory.create()
        .execute(
            LauncherDiscoveryRequestBuilder.request()
                .selectors(DiscoverySelectors.selectClass(tests))
                .configurationParameters(settings)
                .configurationParameter("slipway.linger", "PT0S")
                .build(),
            summary);
    return summary.getSummary().getTestsFailedCount();
  }

  abstract static class Failing {
    @RepeatedTest(value = 2, name = "attempt {currentRepetition}")
    void fails(Producer<String, String> producer, Topic topic) throws Exception {
      producer.send(new ProducerRecord<>(topic.name(), "before the failure")).get();
      throw new AssertionError("on purpose");
    }
  }

  static class WithPage extends Failing {
    @RegisterExtension
    static final ClusterExtension KAFKA = ClusterExtension.of(cluster().kraft().kafka(1)).page();
  }

  @SlipwayCluster(zookeeper = 0)
  static class WithoutPage extends Failing {}
}
