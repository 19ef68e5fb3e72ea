package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Browser;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests the page of a cluster on Kubernetes in a browser. */
@Tag("cluster")
class PageClusterTest {
  @RegisterExtension final RealCluster real = RealCluster.connect();

  @Test
  @Repeat
  void showsStepsOfAnotherDeploymentAndStopsNodeOnlyIfEnabled() throws Exception {
    ClusterSpec spec =
        cluster(real.registerNamespace("shown"))
            .kraft(kraft -> kraft.controllers(1).storage(persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")).topic("orders"))
            .build();
    ClusterSpec changed =
        cluster(spec)
            .kafka(kafka ->
                kafka.pod(pod -> pod.label("team", "shop")).setting("log.retention.ms", "86400000"))
            .build();
    CompletableFuture<Boolean> seen = new CompletableFuture<>();
    try (Browser browser = new Browser();
        KubernetesDeployment kafka = real.target().deploy(spec)) {
      browser.open(kafka.page().url());
      browser.await("topics", "orders", "all in sync");
      browser.await("nodes", "shown-controller-0", "running");
      assertThat(
              browser.evaluate(
                  "fetch('stop/shown-broker-0', {method: 'POST'}).then(response => response.status)"))
          .isEqualTo("404");
      browser.press("Verify now");
      browser.await("verification", "Verification of shown: passed", "verify: done");
      browser.await("steps", "No change is in progress.");
      browser.record("overview");

      CompletableFuture<Void> deployment =
          CompletableFuture.runAsync(
              () ->
                  real.target()
                      .progress(event -> {
                        if (event.phase().equals("restart")) {
                          seen.join();
                        }
                      })
                      .deploy(changed)
                      .close(),
              task -> new Thread(task).start());
      browser.await(
          "steps",
          "done: apply StatefulSets",
          "now: restart brokers",
          "next: change settings of brokers");
      browser.screenshot("deployment");
      browser.await("verification", "Nodes have changed since.");
      assertThat(browser.text("listeners")).doesNotContain("· verified");
      seen.complete(true);
      assertThat(deployment).succeedsWithin(Until.LIMIT);
      browser.await("steps", "No change is in progress.");
      browser.await("topics", "orders", "all in sync");
      browser.awaitWithout("nodes", "stopped", "running: ");
      browser.awaitWithout("topics", "last known");
      assertShowedRestart(browser.history("overview"));

      browser.type("#node", "shown-b");
      browser.await("source", "kubectl logs -n ", " shown-broker-0 -c broker");
      Until.met(() -> browser.text("log").lines().count() > 25);

      kafka.page().enableFaults();
      browser.press("kill shown-broker-0");
      browser.await("nodes", "stopped: ", "kill: done");
    } finally {
      seen.complete(false);
    }
  }

  /** Checks all texts that the page has shown during the restart of the only broker. */
  private static void assertShowedRestart(List<String> texts) {
    // The cells of a row follow each other: the name, the role and the state.
    String stopped = "shown-broker-0brokerstopped";
    String notReady = "shown-broker-0brokerrunning: ";
    assertThat(texts)
        .filteredOn(text -> text.contains(stopped) || text.contains(notReady))
        .anyMatch(text -> text.contains("now: restart brokers"))
        .noneMatch(text -> text.contains(stopped) && text.contains("all in sync"));
    assertThat(texts)
        .noneMatch(text -> text.contains("No topics."))
        .noneMatch(text -> text.contains("The last change is unfinished"));
  }
}
