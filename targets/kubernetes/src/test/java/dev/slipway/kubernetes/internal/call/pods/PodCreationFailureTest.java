package dev.slipway.kubernetes.internal.call.pods;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PodCreationFailureTest {
  private static final String EVENT_PREFIX =
      "FailedCreate: create Pod kafka-broker-0 in StatefulSet kafka-broker failed error: ";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "admission webhook \"validate.kyverno.svc-fail\" denied the request: no latest",
        "admission webhook \"x.example.com\" denied the request without explanation",
        "pods \"kafka-broker-0\" is forbidden: ValidatingAdmissionPolicy 'p' with binding 'b'"
            + " denied request: no",
        "pods \"kafka-broker-0\" is forbidden: exceeded quota: one-pod, requested: pods=1",
        "pods \"kafka-broker-0\" is forbidden: maximum memory usage per Container is 64Mi",
        "pods \"kafka-broker-0\" is forbidden: violates PodSecurity \"restricted:latest\":"
            + " runAsNonRoot != true",
        "Pod \"kafka-broker-0\" is invalid: spec.containers[0].image: Required value"
      })
  void isPermanentAfterRejection(String message) {
    assertThat(PodCreationFailure.of(EVENT_PREFIX + message).lasting()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Internal error occurred: failed calling webhook \"inject.istio.io\": failed to call"
            + " webhook: Post \"https://istiod.istio-system.svc\": connection refused",
        "Internal error occurred: failed calling webhook \"x\": denied the request by a proxy,"
            + " forbidden",
        "etcdserver: request timed out",
        "The POST operation against Pod could not be completed at this time, please try again."
      })
  void isTransientAfterServerError(String message) {
    assertThat(PodCreationFailure.of(EVENT_PREFIX + message).lasting()).isFalse();
  }

  @Test
  void ignoresOtherWarnings() {
    assertThat(PodCreationFailure.of("Unhealthy: Readiness probe failed: 403 forbidden"))
        .isEqualTo(new PodCreationFailure("", false));
  }

  @Test
  void explainsPodSecurityViolationOfMesh() {
    String warning =
        EVENT_PREFIX
            + "pods \"kafka-broker-0\" is forbidden: violates PodSecurity \"restricted:latest\":"
            + " unrestricted capabilities (container \"istio-init\" must not include \"NET_ADMIN\","
            + " \"NET_RAW\" in securityContext.capabilities.add)";

    assertThat(PodCreationFailure.explained(warning))
        .startsWith(warning + " (")
        .contains("istio-cni")
        .contains("pod-security.kubernetes.io/enforce=privileged");
    assertThat(PodCreationFailure.explained(EVENT_PREFIX + "etcdserver: request timed out"))
        .isEqualTo(EVENT_PREFIX + "etcdserver: request timed out");
  }

  @Test
  void namesOptionForOpenShiftOnlyIfIdsAreRefused() {
    String refusal =
        EVENT_PREFIX
            + "pods \"kafka-broker-0\" is forbidden: unable to validate against any security context"
            + " constraint: [provider restricted-v2: ";
    for (String ids :
        List.of(
            ".containers[0].runAsUser: Invalid value: 1000: must be in the ranges: [5000, 5999]]",
            ".spec.securityContext.fsGroup: Invalid value: 1000 is not an allowed group]")) {
      assertThat(PodCreationFailure.of(refusal + ids).lasting()).isTrue();
      assertThat(PodCreationFailure.explained(refusal + ids))
          .contains("OpenShift", "withoutIds(true)");
    }
    assertThat(PodCreationFailure.explained(refusal + "Host ports are not allowed to be used]"))
        .doesNotContain("withoutIds");
  }
}
