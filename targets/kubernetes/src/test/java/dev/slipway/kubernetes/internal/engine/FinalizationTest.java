package dev.slipway.kubernetes.internal.engine;

import static dev.slipway.kubernetes.internal.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.difference.TestClusters.kraft;
import static dev.slipway.kubernetes.internal.difference.TestClusters.with;
import static dev.slipway.kubernetes.internal.difference.TestClusters.zookeeper;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.MigrationSpec;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FinalizationTest {

  private static final Set<String> ASKED = Set.of("update-1", Finalization.REQUESTED);

  private static ClusterSpec version(String version) {
    return with(combined(1), kafka -> kafka.version(version));
  }

  private static boolean isRequested(ClusterSpec current, ClusterSpec next, Set<String> marker) {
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
        .map(
            spec ->
                Stream.of(ASKED, Set.of("update-1"), Set.<String>of())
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
        .map(next -> isRequested(before, next, Set.of()))
        .containsExactly(true, true, false);
    assertThat(isRequested(kraft(1, 1), kraft(1, 2), Set.of())).isFalse();
  }
}
