package dev.slipway.kubernetes.internal.call.pods;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateBuilder;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StoppedContainerTest {

  private final List<HasMetadata> objects = running(zookeeper(1, 2));
  private final Pod pod = find(Pod.class, "orders-broker-1", objects);

  private void addSidecar() {
    pod.setSpec(
        pod.getSpec()
            .edit()
            .addNewContainer()
            .withName("envoy")
            .withImage("envoy:1")
            .endContainer()
            .build());
    pod.getSpec().getContainers().sort((one, other) -> other.getName().compareTo(one.getName()));
  }

  private void report(String container) {
    pod.getStatus()
        .setContainerStatuses(
            List.of(
                new ContainerStatusBuilder()
                    .withName(container)
                    .withNewState()
                    .withNewRunning()
                    .endRunning()
                    .endState()
                    .build()));
  }

  @Test
  void stopsOnlyRunningBrokerBesideSidecar() {
    report("broker");
    assertThat(StoppedContainer.runsBesideSidecar(pod)).isFalse();
    addSidecar();
    assertThat(StoppedContainer.runsBesideSidecar(pod)).isTrue();
    pod.getMetadata().setDeletionTimestamp("2027-01-01T00:00:00Z");
    assertThat(StoppedContainer.runsBesideSidecar(pod)).isFalse();
    pod.getMetadata().setDeletionTimestamp(null);
    pod.getStatus()
        .getContainerStatuses()
        .get(0)
        .setState(new ContainerStateBuilder().withNewWaiting().endWaiting().build());
    assertThat(StoppedContainer.runsBesideSidecar(pod)).isFalse();
    report("envoy");
    assertThat(StoppedContainer.runsBesideSidecar(pod)).isFalse();
  }

  @Test
  void endsPodAfterGracePeriodOfBroker() {
    addSidecar();
    pod.getStatus().setStartTime("2027-01-01T00:00:00Z");

    assertThat(
            StoppedContainer.patch(
                pod, StoppedContainer.images(pod).get(0), Instant.parse("2027-01-01T01:00:00Z")))
        .isEqualTo(
            Map.of(
                "metadata", Map.of("uid", "orders-broker-1"),
                "spec",
                    Map.of(
                        "activeDeadlineSeconds",
                        3_600L + 120 + 15,
                        "containers",
                        List.of(
                            Map.of(
                                "name",
                                "broker",
                                "image",
                                "docker.io/apache/kafka:3.9.2@stopped-by-slipway")))));
  }

  @Test
  void replacesPodThatKilledCallerHasStopped() {
    pod.setSpec(pod.getSpec().edit().build());
    Container broker = pod.getSpec().getContainers().get(0);
    broker.setImage(broker.getImage() + "@stopped-by-slipway");

    assertThat(PodHealth.isReady(pod)).isFalse();
    assertThat(PodHealth.of(pod).orElseThrow().permanent()).isFalse();
    assertThat(difference(zookeeper(1, 2), objects).outdated()).containsExactly("orders-broker-1");
  }

  @Test
  void replacesPodWhoseShortImageNameIsRefused() {
    pod.setSpec(
        pod.getSpec()
            .edit()
            .editFirstContainer()
            .withImage("apache/kafka:3.9.2")
            .endContainer()
            .build());
    assertThat(difference(zookeeper(1, 2), objects).outdated()).isEmpty();

    pod.getStatus().setConditions(List.of());
    pod.getStatus()
        .setContainerStatuses(
            List.of(
                new ContainerStatusBuilder()
                    .withNewState()
                    .withNewWaiting("short name mode is enforcing", "ImageInspectError")
                    .endState()
                    .build()));
    assertThat(PodHealth.of(pod).orElseThrow().permanent()).isTrue();
    assertThat(difference(zookeeper(1, 2), objects).outdated()).containsExactly("orders-broker-1");

    pod.getSpec().getContainers().get(0).setImage("docker.io/apache/kafka:3.9.2");
    assertThat(difference(zookeeper(1, 2), objects).outdated()).isEmpty();
  }

  @Test
  void hasValidImageNameForWebhooksThatParseIt() {
    pod.setSpec(
        pod.getSpec()
            .edit()
            .editFirstContainer()
            .withImage("example.com:5000/kafka:4@sha256:" + "a".repeat(64))
            .endContainer()
            .build());
    assertThat(StoppedContainer.isIn(pod)).isFalse();

    String valid = StoppedContainer.images(pod).get(1);
    pod.getSpec().getContainers().get(0).setImage(valid);

    assertThat(valid).isEqualTo("example.com:5000/kafka:4@sha256:" + "0".repeat(64));
    assertThat(StoppedContainer.isIn(pod)).isTrue();
  }
}
