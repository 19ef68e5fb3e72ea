package dev.slipway.kubernetes.internal.step.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.settings.ProtocolSetting;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SecuritySpec;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StagedChangesTest {
  private static ClusterSpec cluster(int servers, String version) {
    return ClusterSpec.builder()
        .zookeeper(zookeeper -> zookeeper.servers(servers))
        .kafka(kafka -> kafka.brokers(3).version(version))
        .build();
  }

  private static ClusterSpec secured(int stage, ClusterSpec spec) {
    return spec.toBuilder().security(security -> security.migrationStage(stage)).build();
  }

  private static List<Stage> stages(ClusterSpec deployed, ClusterSpec goal, boolean isComplete) {
    KubernetesFacts facts = KubernetesFacts.builder().deployed(deployed).build();
    return Stage.together(
        Stream.of(new Upgrade(), new SecurityMigration(), new ZooKeeperResizer())
            .map(change ->
                change.remainingStages(
                    goal, facts, Optional.of(deployed).filter(spec -> isComplete)))
            .toList());
  }

  private static List<ClusterSpec> specs(
      ClusterSpec deployed, ClusterSpec goal, boolean isComplete) {
    return stages(deployed, goal, isComplete).stream()
        .map(stage -> stage.spec().apply(goal))
        .toList();
  }

  private static ClusterSpec withOldProtocol(ClusterSpec spec) {
    return spec.toBuilder().kafka(kafka -> kafka.setting(ProtocolSetting.NAME, "3.8")).build();
  }

  @Test
  void hasOneStageWithoutDescriptionForOtherChanges() {
    ClusterSpec goal = cluster(3, "3.9.2");

    assertThat(specs(cluster(3, "3.9.1"), goal, false)).containsExactly(goal);
    assertThat(stages(goal, goal, false).get(0).description()).isEmpty();
  }

  @Test
  void advancesEachChangeByOneInEachStage() {
    ClusterSpec goal = secured(0, cluster(5, "3.9.2"));

    assertThat(specs(cluster(3, "3.8.1"), goal, false))
        .containsExactly(
            withOldProtocol(secured(1, cluster(4, "3.9.2"))),
            secured(2, goal),
            secured(3, goal),
            secured(4, goal),
            goal);
    assertThat(stages(cluster(3, "3.8.1"), goal, false).get(0).completion())
        .containsOnlyKeys("upgrade", "security", "servers");
  }

  @Test
  void repeatsStoredStageUnlessThisDeploymentHasCompletedIt() {
    ClusterSpec plaintext = cluster(3, "3.9.2");
    ClusterSpec upgrading = withOldProtocol(plaintext);

    assertThat(specs(upgrading, plaintext, false)).containsExactly(upgrading, plaintext);
    assertThat(specs(upgrading, plaintext, true)).containsExactly(plaintext);
    assertThat(specs(secured(4, plaintext), secured(0, plaintext), false))
        .containsExactly(secured(4, plaintext), secured(0, plaintext));
    assertThat(specs(secured(4, plaintext), secured(0, plaintext), true))
        .containsExactly(secured(0, plaintext));
    assertThat(specs(secured(2, plaintext), plaintext, false))
        .extracting(spec -> spec.security().map(SecuritySpec::migrationStage))
        .containsExactly(Optional.of(2), Optional.of(1), Optional.empty());
  }
}
