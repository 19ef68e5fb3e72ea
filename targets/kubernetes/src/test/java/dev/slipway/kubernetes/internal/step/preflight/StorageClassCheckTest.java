package dev.slipway.kubernetes.internal.step.preflight;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.render;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.storage.StorageClass;
import io.fabric8.kubernetes.api.model.storage.StorageClassBuilder;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class StorageClassCheckTest {

  private static PersistentVolumeClaim claim(@Nullable String storageClass) {
    return new PersistentVolumeClaimBuilder()
        .withNewSpec()
        .withStorageClassName(storageClass)
        .endSpec()
        .build();
  }

  private static StorageClass storageClass(String name, boolean isDefault) {
    return new StorageClassBuilder()
        .withNewMetadata()
        .withName(name)
        .addToAnnotations("storageclass.kubernetes.io/is-default-class", String.valueOf(isDefault))
        .endMetadata()
        .build();
  }

  @Test
  void namesMissingClassAndExistingOnes() {
    List<StorageClass> classes = List.of(storageClass("gp3", false), storageClass("gp2", false));

    assertThat(StorageClassCheck.whyNoClass(claim(null), classes))
        .contains(
            "it names no StorageClass, and the Kubernetes cluster has no default class; existing classes: gp2, gp3");
    assertThat(StorageClassCheck.whyNoClass(claim("gp4"), List.of()))
        .contains("the StorageClass 'gp4' does not exist; there is no StorageClass at all");
    assertThat(StorageClassCheck.whyNoClass(claim("gp3"), classes)).isEmpty();
    assertThat(StorageClassCheck.whyNoClass(claim(""), classes)).isEmpty();
    assertThat(StorageClassCheck.whyNoClass(claim(null), List.of(storageClass("gp3", true))))
        .isEmpty();
  }

  @Test
  void checksOnlyNewNodes() {
    StatefulSet two = render(zookeeper(1, 2)).set(NodeRole.BROKER).orElseThrow();
    StatefulSet three = render(zookeeper(1, 3)).set(NodeRole.BROKER).orElseThrow();

    assertThat(StorageClassCheck.addsNodes(two, ExistingObjects.of(List.of()))).isTrue();
    assertThat(StorageClassCheck.addsNodes(three, ExistingObjects.of(List.of(two)))).isTrue();
    assertThat(StorageClassCheck.addsNodes(two, ExistingObjects.of(List.of(two)))).isFalse();
  }

  @Test
  void needsNoClassForExistingClaims() {
    StatefulSet set = render(zookeeper(1, 2)).set(NodeRole.BROKER).orElseThrow();

    assertThat(StorageClassCheck.neededTemplates(set, List.of("data-orders-broker-0"))).hasSize(1);
    assertThat(
            StorageClassCheck.neededTemplates(
                set, List.of("data-orders-broker-0", "data-orders-broker-1")))
        .isEmpty();
  }

  @Test
  void needsNoClassForFreeVolume() {
    PersistentVolume volume =
        new PersistentVolumeBuilder()
            .withNewSpec()
            .withStorageClassName("manual")
            .endSpec()
            .build();

    assertThat(StorageClassCheck.fits(volume, claim("manual"))).isTrue();
    assertThat(StorageClassCheck.fits(volume, claim(null))).isFalse();
    volume.getSpec().setClaimRef(new ObjectReferenceBuilder().withName("reserved").build());
    assertThat(StorageClassCheck.fits(volume, claim("manual"))).isTrue();
    volume.getSpec().getClaimRef().setUid("bound");
    assertThat(StorageClassCheck.fits(volume, claim("manual"))).isFalse();
  }

  @Test
  void offersEphemeralStorageOnlyInPlaceOfDefaultClass() {
    assertThat(StorageClassCheck.whyNoClassForNewNodes(claim(null), List.of()))
        .get()
        .asString()
        .contains("has no default class", "Name a class", "if the data may be lost");
    assertThat(StorageClassCheck.whyNoClassForNewNodes(claim("gp4"), List.of()))
        .contains("the StorageClass 'gp4' does not exist; there is no StorageClass at all");
  }

  @Test
  void namesEachStatefulSetWithItsReason() {
    StatefulSet set = render(zookeeper(1, 2)).set(NodeRole.BROKER).orElseThrow();

    assertThat(StorageClassCheck.failure("orders", Map.of(set, "no class")))
        .hasMessageContainingAll("nothing was changed", "orders-broker: no class");
  }
}
