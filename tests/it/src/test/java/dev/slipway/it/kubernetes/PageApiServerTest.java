package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Browser;
import dev.slipway.testing.Repeat;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests in a browser the page of a cluster whose deployments fail, since no pod runs. */
@Tag("api-server")
class PageApiServerTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  @Test
  @Repeat
  void showsUnfinishedChangeAndAddedBroker() throws Exception {
    try (Browser browser = new Browser()) {
      deployUntilTimeout(1);
      try (KubernetesDeployment kafka = KubernetesTarget.of(API.client()).attach("unfinished")) {
        browser.open(kafka.page().url());
        browser.await("steps", "The last change is unfinished: ");
        browser.await("nodes", "unfinished-broker-0brokerstopped");
        browser.await("topics", "Unknown, since ");
        browser.record("steps");

        deployUntilTimeout(2);
        browser.await("nodes", "unfinished-broker-1brokerstopped");
        browser.await("listeners", "unfinished-broker-1");
        browser.await("steps", "The last change is unfinished: ");
        assertThat(browser.history("steps")).anyMatch(text -> text.contains("now: "));
      }
    }
  }

  private static void deployUntilTimeout(int brokers) {
    TimedOut.assertError(
        KubernetesTarget.of(API.client()),
        cluster("unfinished").kraft(1).kafka(brokers).build(),
        FailureCode.NODES_NOT_READY,
        error -> error.hasMessageContaining("unfinished-controller-0"));
  }
}
