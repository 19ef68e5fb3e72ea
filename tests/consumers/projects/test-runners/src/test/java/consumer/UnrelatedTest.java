package consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

class UnrelatedTest {
  @Test
  void failsWithoutSlipway() {
    assertEquals(3, 1 + 1);
  }
}
