package dev.slipway.kubernetes.internal.step.apply;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ObjectReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProvisionedVolumesTest {

  @ParameterizedTest
  @CsvSource({
    "pv.kubernetes.io/provisioned-by, own, 2026-01-01T10:00:00Z, true",
    "pv.kubernetes.io/provisioned-by, own, 2026-01-01T10:00:07Z, true",
    "pv.kubernetes.io/provisioned-by, own, 2026-01-01T09:59:59Z, false",
    "pv.kubernetes.io/provisioned-by, other, 2026-01-01T10:00:07Z, false",
    "pv.kubernetes.io/provisioned-by, , 2026-01-01T10:00:07Z, false",
    "pv.kubernetes.io/bound-by-controller, own, 2026-01-01T10:00:07Z, false"
  })
  void acceptsOnlyNewVolumeOfTheClaim(
      String annotation, @Nullable String uid, String created, boolean expected) {
    PersistentVolumeClaim claim =
        new PersistentVolumeClaimBuilder()
            .withNewMetadata()
            .withUid("own")
            .withCreationTimestamp("2026-01-01T10:00:00Z")
            .endMetadata()
            .build();
    PersistentVolume volume =
        new PersistentVolumeBuilder()
            .withNewMetadata()
            .addToAnnotations(annotation, "yes")
            .withCreationTimestamp(created)
            .endMetadata()
            .withNewSpec()
            .withClaimRef(uid == null ? null : new ObjectReferenceBuilder().withUid(uid).build())
            .endSpec()
            .build();

    assertThat(ProvisionedVolumes.wasCreatedFor(claim, volume)).isEqualTo(expected);
  }
}
