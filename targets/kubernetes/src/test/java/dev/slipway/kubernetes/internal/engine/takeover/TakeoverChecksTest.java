package dev.slipway.kubernetes.internal.engine.takeover;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.kubernetes.internal.engine.takeover.TakeoverState.Phase;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TakeoverChecksTest {
  @ParameterizedTest
  @CsvSource({
    "REPLACING, UNSUPPORTED_CHANGE",
    "ROLLING_BACK, UNSUPPORTED_CHANGE",
    ", NOT_FOUND",
    "REPLACED, ''",
    "FINISHING, ''"
  })
  void finishesOnlyAfterAllPodsAreReplaced(@Nullable Phase phase, String code) {
    assertThat(
            refusal(() -> TakeoverChecks.requireReplaced("old", Optional.ofNullable(phase)))
                .split(":", -1)[0])
        .isEqualTo(code);
  }

  @ParameterizedTest
  @CsvSource({
    "ROLLING_BACK, FINISHING, true",
    "REPLACING, FINISHING, true",
    "FINISHING, FINISHING, false",
    "ROLLING_BACK, REPLACED, false",
    "REPLACING, , false"
  })
  void closesWayBack(Phase next, @Nullable Phase present, boolean isRefused) {
    assertThat(
            refusal(() ->
                    TakeoverChecks.requireNotFinishing("old", next, Optional.ofNullable(present)))
                .startsWith("UNSUPPORTED_CHANGE"))
        .isEqualTo(isRefused);
  }

  @Test
  void refusesObstacles() {
    assertThat(refusal(() -> TakeoverChecks.requireNoObstacles("old", List.of("a sidecar"))))
        .contains("a sidecar", "--reuse-values");
  }
}
