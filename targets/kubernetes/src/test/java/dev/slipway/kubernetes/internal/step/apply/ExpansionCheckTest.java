package dev.slipway.kubernetes.internal.step.apply;

import static dev.slipway.kubernetes.internal.step.difference.TestClusters.claim;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.combined;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.refusal;
import static dev.slipway.kubernetes.internal.step.difference.TestClusters.running;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ExpansionCheckTest {
  @ParameterizedTest
  @CsvSource({
    "422, is immutable, UNSUPPORTED_CHANGE",
    "403, only dynamic claims grow, UNSUPPORTED_CHANGE",
    "403, User cannot patch resource claims, PERMISSION_DENIED",
    "500, failed, API_SERVER_ERROR",
    "400, does not support dry run, ''"
  })
  void refusesOnlySizeThatApiServerRefuses(int status, String message, String code) {
    PersistentVolumeClaim claim = claim("orders-broker-0", running(combined(1)));

    assertThat(
            refusal(() ->
                    ExpansionCheck.requireAccepted(
                        "orders",
                        Map.of(claim, new KubernetesClientException(message, status, null))))
                .split(":", -1)[0])
        .isEqualTo(code);
  }
}
