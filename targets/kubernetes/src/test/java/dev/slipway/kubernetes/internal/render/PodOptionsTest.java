package dev.slipway.kubernetes.internal.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.planning.Planner;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.io.StringReader;
import java.util.Properties;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class PodOptionsTest {
  private static Manifests rendered(Consumer<KafkaSpec.Builder> options) {
    return Rendering.of(
        ClusterSpec.builder()
            .name("c")
            .zookeeper(servers -> servers.servers(1))
            .kafka(kafka -> options.accept(kafka.brokers(3))));
  }

  private static io.fabric8.kubernetes.api.model.PodSpec pod(Consumer<KafkaSpec.Builder> options) {
    return Rendering.find(rendered(options), StatefulSet.class, "c-broker")
        .getSpec()
        .getTemplate()
        .getSpec();
  }

  @Test
  void limitsDefaultHeap() {
    assertThat(
            pod(kafka -> kafka.resources(resources -> resources.memory("64Gi")))
                .getContainers()
                .get(0)
                .getEnv())
        .extracting(EnvVar::getValue)
        .contains("-Xmx5242880k");
  }

  @Test
  void requestsMemoryWithoutLimit() {
    Container broker =
        pod(kafka -> kafka.resources(resources -> resources.memoryRequest("2Gi").cpuLimit("2")))
            .getContainers()
            .get(0);

    assertThat(broker.getResources().getRequests()).containsOnlyKeys("memory");
    assertThat(broker.getResources().getLimits()).containsOnlyKeys("cpu");
    assertThat(broker.getEnv()).extracting(EnvVar::getValue).contains("-Xmx1048576k");
  }

  @Test
  void leavesIdsToPlatform() {
    PodSecurityContext security =
        pod(kafka -> kafka.pod(pod -> pod.withoutIds(true))).getSecurityContext();

    assertThat(security.getRunAsUser()).isNull();
    assertThat(security.getFsGroup()).isNull();
    assertThat(security.getRunAsNonRoot()).isTrue();
  }

  @Test
  void putsPluginsOnClassPath() {
    var pod =
        pod(kafka ->
            kafka.pod(options ->
                options
                    .mount(MountSpec.image("example.com/authorizer:1", "/mnt/a/").asPlugins())
                    .mount(MountSpec.claim("jars", "/mnt/b").asPlugins())));

    assertThat(pod.getContainers().get(0).getEnv())
        .extracting(EnvVar::getValue)
        .contains("/mnt/a/*:/mnt/b/*");
    assertThat(pod.getVolumes()).extracting(Volume::getName).contains("mount-0", "mount-1");
  }

  @Test
  void replacesLevelOfLoggerThatFileHas() throws IOException {
    Manifests manifests =
        Rendering.of(
            Planner.plan(
                ClusterSpec.builder()
                    .name("c")
                    .quorum(new CombinedKraft())
                    .kafka(kafka ->
                        kafka
                            .brokers(1)
                            .version("4.3.1")
                            .pod(pod ->
                                pod.logLevel("kafka.request.logger", "debug")
                                    .logLevel("root", "WARN")))
                    .build(),
                KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build()),
            Rendering.CURRENT,
            Patches.none());
    Properties file = new Properties();
    file.load(
        new StringReader(
            Rendering.find(manifests, ConfigMap.class, "c-broker")
                .getData()
                .get("log4j2.properties")));

    assertThat(file)
        .containsEntry("logger.request.level", "DEBUG")
        .containsEntry("rootLogger.level", "WARN");
  }

  @Test
  void refusesConfigurationThatNoObjectHolds() {
    assertThatThrownBy(() -> Rendering.of(Rendering.cluster(3, 2_000)))
        .hasMessageContaining("[PLAN-120] ConfigMap c-broker")
        .hasMessageContaining("at most 1024 KiB");
  }
}
