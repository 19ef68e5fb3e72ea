package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.internal.call.pods.WaitingBroker;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Tests that this module reads the lines that the agent logs. */
class VolumeStateTest {
  @Test
  void writesLinesThatDeploymentsRead() {
    String outdated = VolumeState.OUTDATED.line("waits: it lacks records of: a-0 b.c-12");
    WaitingBroker wait = WaitingBroker.in(List.of(outdated, "WARN other")).orElseThrow();

    assertThat(wait).isEqualTo(new WaitingBroker(false, Set.of("a-0", "b.c-12")));
    assertThat(wait.mayHaveLatest("a-0")).isFalse();
    assertThat(wait.mayHaveLatest("a-1")).isTrue();
    assertThat(
            WaitingBroker.in(List.of(VolumeState.OUTDATED.line("waits: no other broker responds"))))
        .contains(new WaitingBroker(false, Set.of()));
    assertThat(
            WaitingBroker.in(List.of(VolumeState.EMPTY.line("waits: any")))
                .orElseThrow()
                .mayHaveLatest("a-1"))
        .isFalse();
    assertThat(WaitingBroker.in(List.of(outdated, VolumeState.OUTDATED.line("starts")))).isEmpty();
    assertThat(WaitingBroker.in(List.of(VolumeState.NOT_SHUT_DOWN.line("waits: any")))).isEmpty();
  }
}
