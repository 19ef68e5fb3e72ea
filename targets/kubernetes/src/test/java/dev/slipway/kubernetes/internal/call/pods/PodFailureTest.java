package dev.slipway.kubernetes.internal.call.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodFailureTest {

  private static String reasonAfter(String end) {
    Pod pod =
        new PodBuilder()
            .withNewMetadata()
            .endMetadata()
            .withNewSpec()
            .addNewContainer()
            .withName("kafka")
            .withNewResources()
            .addToLimits("memory", new Quantity("128Mi"))
            .endResources()
            .endContainer()
            .endSpec()
            .withNewStatus()
            .addNewContainerStatus()
            .withName("kafka")
            .withNewState()
            .withNewRunning()
            .endRunning()
            .endState()
            .withNewLastState()
            .withNewTerminated()
            .withExitCode(137)
            .withReason(end)
            .endTerminated()
            .endLastState()
            .endContainerStatus()
            .endStatus()
            .build();
    return PodFailure.of("node", Optional.of(pod), List.of(), "", Optional.empty(), List.of())
        .reason();
  }

  @Test
  void namesLackOfMemoryAlthoughContainerRunsAgain() {
    assertThat(reasonAfter("OOMKilled"))
        .contains("container kafka was killed for lack of memory, with a limit of 128Mi; fix: ");
    assertThat(reasonAfter("Error")).doesNotContain("memory");
  }
}
