package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TestGroupTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "none(); false",
        "thorough; false",
        "thorough,repeat; true",
        "cluster & !mesh, repeat; true",
        "thorough,soak; true",
        "cluster & ! repeat; false",
        "repeated; false"
      })
  void findsRepeats(String groups, boolean selected) {
    assertThat(TestGroup.REPEAT.isIn(groups)).isEqualTo(selected);
  }
}
