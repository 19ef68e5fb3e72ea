package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalizationTest {

  private static final Optional<Unfinished> ASKED = update(true);

  private static Optional<Unfinished> update(boolean finalizes) {
    return Optional.of(Unfinished.ofUpdate("1", finalizes, Optional.empty(), Set.of()));
  }

  private static ClusterSpec version(String version) {
    return with(combined(1), kafka -> kafka.version(version));
  }

  private static boolean isRequested(
      ClusterSpec current, ClusterSpec next, Optional<Unfinished> marker) {
    return Finalization.isRequested(current, current, next, marker);
  }

  @ParameterizedTest
  @CsvSource({"4.3.1, true", "3.9.2, false", "3.8.1, false"})
  void isRequestedOnlyByLaterRelease(String next, boolean expected) {
    assertThat(isRequested(version("3.9.1"), version(next), ASKED)).isEqualTo(expected);
  }

  @Test
  void isContinuedOnlyForUpdateThatHasRequestedIt() {
    assertThat(List.of(combined(1), kraft(1, 1), zookeeper(1, 1)))
        .map(spec ->
            Stream.of(ASKED, update(false), Optional.<Unfinished>empty())
                .map(marker -> isRequested(spec, spec, marker))
                .toList())
        .containsExactly(
            List.of(true, false, false), List.of(true, false, false), List.of(true, true, false));
  }

  @Test
  void isRequestedByChangeOfQuorum() {
    ClusterSpec before = zookeeper(1, 1);
    MigrationSpec last =
        new MigrationSpec(
            KraftSpec.builder().controllers(1).build(), MigrationSpec.Phase.FINALIZATION);

    assertThat(List.of(kraft(1, 1), before.toBuilder().migration(last).build(), zookeeper(1, 2)))
        .map(next -> isRequested(before, next, Optional.empty()))
        .containsExactly(true, true, false);
    assertThat(isRequested(kraft(1, 1), kraft(1, 2), Optional.empty())).isFalse();
  }
}
