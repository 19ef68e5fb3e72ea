package dev.slipway.kubernetes.internal.step.difference;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MeshMigrationTest {
  @Test
  void removesBlockingPoliciesAndPrefersNewMesh() {
    HasMetadata ofFormerMesh = policy("strict", "left");
    HasMetadata ofNewMesh = policy("strict", "joined");

    MeshMigration migration =
        MeshMigration.of(
            Stream.of(ofFormerMesh, ofNewMesh),
            List.of(policy("strict", "there"), policy("deny-all", "there")));

    assertThat(migration.temporaryPolicies()).containsExactly(ofNewMesh);
    assertThat(migration.suspendedPolicies()).containsExactly(policy("deny-all", "there"));
  }

  private static HasMetadata policy(String name, String owner) {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withNamespace("kafka")
        .withName(name)
        .endMetadata()
        .addToData("whose", owner)
        .build();
  }
}
