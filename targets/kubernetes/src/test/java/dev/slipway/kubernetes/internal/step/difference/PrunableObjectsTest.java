package dev.slipway.kubernetes.internal.step.difference;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.deleted;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.find;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.plan;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.without;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.step.apply.UnusedVolumes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import org.junit.jupiter.api.Test;

class PrunableObjectsTest {
  @Test
  void findsOnlyOwnObjectsThatPlanLacks() {
    ClusterSpec spec = zookeeper(1, 1);
    List<HasMetadata> existing = running(zookeeper(1, 3));
    ConfigMap files = find(ConfigMap.class, "orders-broker", existing);
    ConfigMap former = files.edit().editMetadata().withName("former").endMetadata().build();
    existing.add(former);
    existing.add(files.edit().editMetadata().withName("ending").endMetadata().build());
    existing.add(
        files
            .edit()
            .editMetadata()
            .withName("copy")
            .addNewManagedField()
            .withManager("kubectl-expose")
            .endManagedField()
            .endMetadata()
            .build());
    existing.add(
        claim("orders-broker-1", existing)
            .edit()
            .editMetadata()
            .withName("copy-orders-broker-5")
            .endMetadata()
            .editSpec()
            .withNewDataSource(null, "PersistentVolumeClaim", "old")
            .endSpec()
            .build());
    ExistingObjects observed =
        ExistingObjects.of(
            deleted(".* ending|.*broker-2", without("PodDisruptionBudget .*", existing)));

    assertThat(UnusedVolumes.of(plan(spec), observed)).hasSize(1);
    assertThat(
            PrunableObjects.of(
                render(spec), observed, List.of(), UnusedVolumes.of(plan(spec), observed)))
        .containsExactly(former, claim("orders-broker-1", existing));
  }
}
