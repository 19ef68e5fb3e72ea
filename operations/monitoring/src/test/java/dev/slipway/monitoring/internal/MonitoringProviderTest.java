package dev.slipway.monitoring.internal;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import org.junit.jupiter.api.Test;

class MonitoringProviderTest {
  /** Tests expressions with dollar signs. Kubernetes would replace two dollar signs by one. */
  @Test
  void passesExpressionsToExporterUnchanged() {
    ClusterSpec spec =
        ClusterSpec.builder()
            .name("c")
            .zookeeper(zookeeper -> zookeeper.servers(1))
            .kafka(kafka -> kafka.brokers(1))
            .monitoring(m -> m.consumerLag(lag -> lag.groups("shop$$|x$").topics("orders$")))
            .build();

    assertThat(
            KubernetesRenderer.render(
                    Planner.plan(spec, KubernetesFacts.builder().build()),
                    new ServerVersion(1, 34),
                    ProviderSource.of(MonitoringProviderTest.class.getClassLoader()),
                    Patches.none())
                .toYaml())
        .contains("--group.filter=shop$$$|x$\"", "--topic.filter=orders$\"");
  }
}
