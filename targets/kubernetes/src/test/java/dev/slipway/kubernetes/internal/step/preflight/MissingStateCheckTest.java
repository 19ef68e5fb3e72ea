package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.difference;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.kubernetes.internal.render.OwnerObject;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import org.junit.jupiter.api.Test;

class MissingStateCheckTest {
  private static final String STATE = "ConfigMap " + OwnerObject.name("orders");

  private static String check(ClusterSpec next, List<HasMetadata> existing) {
    return refusal(() -> MissingStateCheck.run(difference(next, existing)));
  }

  @Test
  void acceptsSameQuorumAndId() {
    for (ClusterSpec spec : List.of(zookeeper(1, 1), kraft(1, 1), combined(1))) {
      assertThat(check(spec, without(STATE, running(spec)))).isEmpty();
      assertThat(check(spec, List.of())).isEmpty();
    }
    assertThat(check(combined(1), running(zookeeper(1, 1))))
        .as("a cluster with its state")
        .isEmpty();
  }

  @Test
  void refusesOtherQuorumThanFilesHave() {
    ClusterSpec below =
        zookeeper(1, 1).toBuilder().zookeeper(servers -> servers.chroot("/a/b")).build();

    assertThat(check(combined(1), without(STATE, running(kraft(1, 1)))))
        .startsWith("DATA_AT_RISK")
        .contains("have process.roles=broker, but");
    assertThat(check(zookeeper(1, 1), without(STATE, running(below))))
        .contains("ZooKeeper with the chroot /a/b, but");
  }

  @Test
  void refusesZooKeeperWithoutOwnBrokers() {
    ClusterSpec spec = zookeeper(1, 1);
    String files = "(ConfigMap|Secret) .*|StatefulSet .*broker";

    assertThat(check(spec, without(files + "|.*broker-0", running(spec))))
        .contains("StatefulSet orders/orders-zookeeper may serve brokers");
    assertThat(check(spec, without(files + "|Pod .*broker-0", running(spec)))).isEmpty();
    assertThat(check(spec, without(files + "|.* data-.*broker-0", running(spec)))).isEmpty();
    assertThat(
            check(spec, deleted("StatefulSet .*", without(files + "|.*broker-0", running(spec)))))
        .isEmpty();
    assertThat(
            check(
                spec,
                without("(ConfigMap|Secret) .*|StatefulSet .*zookeeper|.*broker-0", running(spec))))
        .isEmpty();
  }

  @Test
  void refusesRunningNodeWithAnotherClusterId() {
    List<HasMetadata> existing = without(STATE, running(combined(1)));
    find(Pod.class, "orders-broker-0", existing)
        .getSpec()
        .getContainers()
        .get(0)
        .setCommand(List.of("start.sh", "other"));

    assertThat(check(combined(1), existing))
        .contains("no PersistentVolumeClaim records the cluster id");
    assertThat(check(combined(1), deleted("Pod .*", existing))).isEmpty();
  }

  @Test
  void refusesNamespaceOfAnotherClusterOfThisName() {
    ClusterSpec spec =
        zookeeper(1, 1).toBuilder().namespaces(NamespacesSpec.of("zk", "kafka")).build();
    List<HasMetadata> existing = running(spec);
    assertThat(check(spec, existing)).isEmpty();

    existing.add(
        find(ConfigMap.class, OwnerObject.name("orders"), existing)
            .edit()
            .editMetadata()
            .withNamespace("zk")
            .endMetadata()
            .build());
    assertThat(check(spec, existing)).startsWith("NOT_OWNED").contains("ConfigMap zk/");
  }
}
