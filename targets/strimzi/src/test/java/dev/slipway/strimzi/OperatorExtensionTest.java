package dev.slipway.strimzi;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.junit5.Topic;
import dev.slipway.testing.TestCluster;
import io.fabric8.kubernetes.client.Config;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.LauncherSession;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

/**
 * Runs the JUnit extension with {@code slipway.target=strimzi}, on a cluster with a real operator.
 */
@Tag("strimzi")
class OperatorExtensionTest {
  @Test
  void runsTestUnderOperator() {
    System.setProperty(Config.KUBERNETES_KUBECONFIG_FILE, TestCluster.kubeconfig().toString());
    SummaryGeneratingListener summary = new SummaryGeneratingListener();

    try (LauncherSession session = LauncherFactory.openSession()) {
      session
          .getLauncher()
          .execute(
              LauncherDiscoveryRequestBuilder.request()
                  .selectors(DiscoverySelectors.selectClass(Suite.class))
                  .configurationParameter("slipway.target", "strimzi")
                  .build(),
              summary);
    }

    assertThat(summary.getSummary().getFailures())
        .extracting(failure -> failure.getException())
        .isEmpty();
    assertThat(summary.getSummary().getTestsSucceededCount()).isEqualTo(1);
  }

  @SlipwayCluster
  static class Suite {
    @Test
    void writesRecord(Deployment cluster, Producer<String, String> producer, Topic topic)
        throws Exception {
      assertThat(cluster).isInstanceOf(StrimziDeployment.class);
      assertThat(producer.send(new ProducerRecord<>(topic.name(), "a")).get().offset()).isZero();
    }
  }
}
