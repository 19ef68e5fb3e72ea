package dev.slipway.kubernetes.internal.render.compatibility;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.step.difference.TestClusters;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.render.KubernetesRenderer;
import dev.slipway.kubernetes.spi.ProviderSource;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class StartDefaultsTest {

  private static Container render(
      ClusterSpec spec, String workload, UnaryOperator<StatefulSet> patch) {
    return KubernetesRenderer.render(
            plan(spec),
            new ServerVersion(1, 36),
            ProviderSource.of(StartDefaultsTest.class.getClassLoader()),
            Patches.none().patch(StatefulSet.class, workload, patch))
        .objects(StatefulSet.class)
        .filter(set -> set.getMetadata().getName().equals(workload))
        .map(StartDefaultsTest::container)
        .findFirst()
        .orElseThrow();
  }

  private static Container container(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getContainers().get(0);
  }

  private static UnaryOperator<StatefulSet> adding(String name, String value) {
    return set -> {
      container(set).getEnv().add(new EnvVar(name, value, null));
      return set;
    };
  }

  @Test
  void namesRegistryOnlyOfDefaultImages() {
    ClusterSpec own = with(zookeeper(1, 1), kafka -> kafka.image("apache/kafka:3.9.2"));

    assertThat(render(own, "orders-zookeeper", set -> set).getImage())
        .isEqualTo("docker.io/library/zookeeper:3.9.4");
    assertThat(render(own, "orders-broker", set -> set).getImage()).isEqualTo("apache/kafka:3.9.2");
    assertThat(
            render(
                    zookeeper(1, 1),
                    "orders-broker",
                    set -> {
                      container(set).setImage("mirror.example.com/" + container(set).getImage());
                      return set;
                    })
                .getImage())
        .isEqualTo("mirror.example.com/apache/kafka:3.9.2");
  }

  @Test
  void keepsVariablesOfPatches() {
    assertThat(
            render(zookeeper(1, 1), "orders-broker", adding("KAFKA_HEAP_OPTS", "-Xmx3g")).getEnv())
        .filteredOn(variable -> variable.getName().equals("KAFKA_HEAP_OPTS"))
        .extracting(EnvVar::getValue)
        .containsExactly("-Xmx3g");
    assertThat(render(zookeeper(1, 1), "orders-zookeeper", adding("JMXPORT", "9999")).getEnv())
        .extracting(EnvVar::getName)
        .doesNotContain("JMXDISABLE");
  }

  @Test
  void replacesNoVariableOfCustomImage() {
    assertThat(
            render(
                    with(
                        zookeeper(1, 1), kafka -> kafka.image("example.com:5000/shop/kafka:3.9.2")),
                    "orders-broker",
                    set -> set)
                .getEnv())
        .extracting(EnvVar::getName)
        .doesNotContain("KAFKA_HEAP_OPTS", "KAFKA_JMX_OPTS");
    assertThat(
            render(
                    with(
                        zookeeper(1, 1),
                        kafka -> kafka.image("example.com:5000/apache/kafka:3.9.2")),
                    "orders-broker",
                    set -> set)
                .getEnv())
        .extracting(EnvVar::getName)
        .contains("KAFKA_HEAP_OPTS", "KAFKA_JMX_OPTS");
  }

  @Test
  void keepsShortNameOfUnchangedPod() {
    StatefulSet wanted = TestClusters.render(zookeeper(1, 1)).set(NodeRole.BROKER).orElseThrow();
    StatefulSet released =
        wanted
            .edit()
            .editSpec()
            .withTemplate(StartDefaults.without(wanted.getSpec().getTemplate()))
            .endSpec()
            .build();
    StatefulSet changed =
        TestClusters.render(
                with(zookeeper(1, 1), kafka -> kafka.resources(size -> size.memory("3Gi"))))
            .set(NodeRole.BROKER)
            .orElseThrow();

    FormerImageName.keep(wanted, released);
    FormerImageName.keep(changed, released);

    assertThat(container(wanted).getImage()).isEqualTo("apache/kafka:3.9.2");
    assertThat(container(changed).getImage()).isEqualTo("docker.io/apache/kafka:3.9.2");
  }
}
