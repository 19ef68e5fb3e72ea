package dev.slipway.junit5.internal.sharing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.problem.MissingProviderException;
import dev.slipway.core.target.Deployment;
import dev.slipway.core.target.TestTargetProvider;
import dev.slipway.junit5.JupiterRunner;
import dev.slipway.junit5.RecordingTarget;
import dev.slipway.junit5.SlipwayCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;

class TargetSelectorTest {
  @Test
  void findsTheEmbeddedTarget() {
    assertThat(TargetSelector.provider("embedded").getClass().getSimpleName())
        .isEqualTo("EmbeddedTestTargets");
  }

  @Test
  void namesArtifactOfMissingTarget() {
    assertThat(
            JupiterRunner.failures(
                JupiterRunner.run(Map.of(TargetSelector.SETTING, "kubernetes"), UsesCluster.class)))
        .singleElement()
        .isInstanceOfSatisfying(
            MissingProviderException.class,
            missing ->
                assertThat(missing)
                    .hasMessage(
                        "slipway.target kubernetes: not on the class path (expected: the artifact"
                            + " dev.slipway:slipway-kubernetes)"));
  }

  @SlipwayCluster
  static class UsesCluster {
    @Test
    void one(Deployment kafka) {}
  }

  @Test
  void refusesUnknownAndDuplicateNames() {
    TestTargetProvider one = new RecordingTarget.Provider();

    assertThatThrownBy(() -> TargetSelector.provider("moon", List.of(one)))
        .isInstanceOf(ExtensionConfigurationException.class)
        .hasMessage(
            "slipway.target: moon (expected: one of [embedded, k3s, kubernetes, strimzi, watched])");
    assertThatThrownBy(() -> TargetSelector.provider("watched", List.of(one, one)))
        .isInstanceOf(ExtensionConfigurationException.class)
        .hasMessageEndingWith("(expected: by one)");
  }
}
