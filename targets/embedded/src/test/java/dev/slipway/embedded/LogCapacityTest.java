package dev.slipway.embedded;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;

class LogCapacityTest {
  @Test
  void blamesMachineForItsLimits() {
    assertThatCode(() -> LogCapacity.ofLocalHost().require(10)).doesNotThrowAnyException();
    assertThatThrownBy(() -> new LogCapacity(1_024, 65_530).require(1_500))
        .hasMessageContaining("1024 open files")
        .hasMessageContaining("ulimit -n");
    assertThatThrownBy(() -> new LogCapacity(1_000_000, 65_530).require(60_000))
        .hasMessageContaining("vm.max_map_count");
  }
}
