package dev.slipway.kubernetes.internal.call.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import org.junit.jupiter.api.Test;

/** Tests whether a pod that isn't ready can become ready without another restart. */
class PodHealthTest {
  private static final String POD_STARTED = "2026-12-22T12:00:00Z";
  private static final String CONTAINER_STARTED = "2026-12-22T12:00:05Z";
  private static final String LATER = "2026-12-22T12:03:00Z";

  @Test
  void detectsPodThatWasReadyBefore() {
    assertThat(PodHealth.lapsed(pod("False", LATER))).isTrue();
    assertThat(PodHealth.lapsed(pod("Unknown", LATER))).isTrue();
  }

  /** Tests a pod after a restart of its Kubernetes node. Its data still exists. */
  @Test
  void detectsPodWithRestartedContainers() {
    Pod again =
        new PodBuilder(pod("False", LATER))
            .editStatus()
            .editFirstContainerStatus()
            .withNewState()
            .withNewRunning()
            .withStartedAt("2026-12-22T12:03:04Z")
            .endRunning()
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();

    assertThat(PodHealth.lapsed(again)).isTrue();
  }

  @Test
  void ignoresErrorOfPodThatIsBeingDeleted() {
    PodBuilder failed =
        new PodBuilder(pod("False", LATER))
            .withNewMetadata()
            .endMetadata()
            .editStatus()
            .addNewContainerStatus()
            .withNewState()
            .withNewTerminated()
            .withExitCode(1)
            .withContainerID("first")
            .endTerminated()
            .endState()
            .endContainerStatus()
            .endStatus();

    assertThat(PodHealth.ended(failed.build())).contains("first");
    assertThat(
            PodHealth.ended(
                failed.editMetadata().withDeletionTimestamp(LATER).endMetadata().build()))
        .isEmpty();
  }

  @Test
  void ignoresPodThatWasNeverReady() {
    assertThat(PodHealth.lapsed(pod("False", POD_STARTED))).isFalse();
  }

  @Test
  void ignoresPodWithTerminatedContainer() {
    Pod crashed =
        new PodBuilder(pod("False", LATER))
            .editStatus()
            .addNewContainerStatus()
            .withNewState()
            .withNewTerminated()
            .endTerminated()
            .endState()
            .endContainerStatus()
            .endStatus()
            .build();

    assertThat(PodHealth.lapsed(crashed)).isFalse();
  }

  @Test
  void ignoresReadyPod() {
    assertThat(PodHealth.lapsed(pod("True", LATER))).isFalse();
  }

  private static Pod pod(String ready, String since) {
    return new PodBuilder()
        .withNewMetadata()
        .withName("zookeeper-0")
        .endMetadata()
        .withNewStatus()
        .withStartTime(POD_STARTED)
        .addNewCondition()
        .withType("Ready")
        .withStatus(ready)
        .withLastTransitionTime(since)
        .endCondition()
        .addNewContainerStatus()
        .withNewState()
        .withNewRunning()
        .withStartedAt(CONTAINER_STARTED)
        .endRunning()
        .endState()
        .endContainerStatus()
        .endStatus()
        .build();
  }
}
