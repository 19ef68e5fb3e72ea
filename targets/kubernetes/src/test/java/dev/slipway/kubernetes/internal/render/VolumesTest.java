package dev.slipway.kubernetes.internal.render;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.StorageSpec;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.utils.Serialization;
import org.junit.jupiter.api.Test;

class VolumesTest {
  /**
   * Tests storage classes. For Kubernetes an empty text means no class, and a missing one the
   * default class.
   */
  @Test
  void distinguishesEmptyAndDefaultStorageClass() {
    assertThat(claim(StorageSpec.persistent("1Gi", ""))).contains("storageClassName: \"\"");
    assertThat(claim(StorageSpec.persistent("1Gi", "fast"))).contains("storageClassName: \"fast\"");
    assertThat(claim(StorageSpec.persistent("1Gi"))).doesNotContain("storageClassName");
  }

  private static String claim(StorageSpec storage) {
    PersistentVolumeClaim claim =
        Rendering.find(
                Rendering.of(
                    ClusterSpec.builder()
                        .name("c")
                        .zookeeper(zookeeper -> zookeeper.servers(1))
                        .kafka(kafka -> kafka.brokers(1).storage(storage))),
                StatefulSet.class,
                "c-broker")
            .getSpec()
            .getVolumeClaimTemplates()
            .get(0);
    return Serialization.asYaml(claim);
  }
}
