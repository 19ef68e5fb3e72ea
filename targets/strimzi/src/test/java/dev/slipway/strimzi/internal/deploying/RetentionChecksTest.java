package dev.slipway.strimzi.internal.deploying;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.strimzi.internal.resource.Names;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionChecksTest {
  private final RetentionChecks checks = new RetentionChecks(new Names("shop", "kafka"));

  @Test
  void refusesOnlyWithoutReadyBroker() {
    checks.requireReadyBroker(true);

    assertThatThrownBy(() -> checks.requireReadyBroker(false))
        .isInstanceOfSatisfying(
            ProvisioningException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.DATA_AT_RISK))
        .hasMessageContainingAll("shop", "no broker is ready");
  }

  @Test
  void acceptsTopicsThatOperatorHasChanged() {
    assertThatCode(() -> checks.requireSet(Completion.DONE)).doesNotThrowAnyException();
  }

  @ParameterizedTest
  @CsvSource({"REFUSED, DATA_AT_RISK", "WAITING, TIMED_OUT"})
  void refusesOtherTopics(Completion.State state, FailureCode code) {
    assertThatThrownBy(() -> checks.requireSet(new Completion(state, "KafkaTopic audit")))
        .isInstanceOfSatisfying(
            ProvisioningException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContainingAll("shop", "KafkaTopic audit", "fix: ");
  }
}
