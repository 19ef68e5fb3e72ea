package dev.slipway.admin.internal.request;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BatchesTest {
  @Test
  void keepsOrderAndGivesLargeItemItsOwnBatch() {
    assertThat(Batches.of(List.of(600, 400, 1, 5_000, 2), records -> records))
        .containsExactly(List.of(600, 400), List.of(1), List.of(5_000), List.of(2));
    assertThat(Batches.of(List.of())).isEmpty();
  }
}
