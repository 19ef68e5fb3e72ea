package dev.slipway.kubernetes.internal.engine.node;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import org.junit.jupiter.api.Test;

class TemplatePodTest {

  @Test
  void hasIdentityAndClaimThatStatefulSetGives() {
    StatefulSet set = find(StatefulSet.class, "orders-broker", running(zookeeper(1, 3)));
    set.setStatus(new StatefulSetStatusBuilder().withUpdateRevision("orders-broker-abc").build());

    Pod pod = TemplatePod.of(set, "orders-broker-2");

    assertThat(pod.getMetadata().getLabels())
        .containsAllEntriesOf(set.getSpec().getSelector().getMatchLabels())
        .containsEntry("statefulset.kubernetes.io/pod-name", "orders-broker-2")
        .containsEntry("apps.kubernetes.io/pod-index", "2")
        .containsEntry("controller-revision-hash", "orders-broker-abc");
    assertThat(pod.getMetadata().getAnnotations())
        .isEqualTo(set.getSpec().getTemplate().getMetadata().getAnnotations());
    assertThat(pod.getSpec().getHostname() + "." + pod.getSpec().getSubdomain())
        .isEqualTo("orders-broker-2.orders-broker");
    assertThat(pod.getSpec().getContainers())
        .isEqualTo(set.getSpec().getTemplate().getSpec().getContainers());
    assertThat(pod.getSpec().getVolumes())
        .containsAll(set.getSpec().getTemplate().getSpec().getVolumes());
    assertThat(pod.getSpec().getVolumes().get(0).getPersistentVolumeClaim().getClaimName())
        .isEqualTo("data-orders-broker-2");
  }
}
