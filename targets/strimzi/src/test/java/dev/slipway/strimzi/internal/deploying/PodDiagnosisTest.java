package dev.slipway.strimzi.internal.deploying;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodDiagnosisTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          containerStatuses: [{state: {waiting: {reason: ErrImagePull}}}] | Failed | true
          initContainerStatuses: [{state: {waiting: {reason: ImagePullBackOff}}}] | Failed | true
          containerStatuses: [{state: {waiting: {reason: ContainerCreating}}}] | Pulling | false
          conditions: [{reason: Unschedulable}] | FailedScheduling | true
          conditions: [{reason: Unschedulable}] | TriggeredScaleUp | false
          conditions: [{reason: Unschedulable, message: unbound claims}] | FailedScheduling | false
          conditions: [{reason: Unschedulable, message: unbound claims}] | ProvisioningFailed | true
          """)
  void findsStuckPodByStatusAndEvents(String status, String reason, boolean isStuck) {
    Pod pod =
        new KubernetesSerialization()
            .unmarshal("kind: Pod\nmetadata: {name: a}\nstatus: {" + status + "}", Pod.class);
    Event event = new Event();
    event.setReason(reason);

    assertThat(PodDiagnosis.isStuck(pod, () -> List.of(event))).isEqualTo(isStuck);
  }
}
