package dev.slipway.k3s;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIf;

@DisabledIf("dev.slipway.k3s.K3sTarget#isAvailable")
class WithoutDockerTest {
  @Test
  void reportsMissingDockerEngine() {
    assertThatThrownBy(K3sTarget::create)
        .isInstanceOfSatisfying(
            NotReadyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.TARGET_UNAVAILABLE))
        .hasMessageContaining("no Docker engine");
  }
}
