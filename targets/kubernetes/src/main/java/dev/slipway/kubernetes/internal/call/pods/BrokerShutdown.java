package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TransientErrors;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.KubernetesClientTimeoutException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/**
 * Shuts brokers down before their pods are deleted, in a mesh whose sidecar ends with the pod.
 * Without its sidecar, a broker can't hand over its partitions.
 */
public record BrokerShutdown(KubernetesWriter writer, ClusterPlan plan, ProgressTracker tracker) {

  /** Deletes the pod of a node. */
  public void delete(Pod pod) {
    beforeDeletion(List.of(pod));
    writer.delete(pod);
  }

  /**
   * {@linkplain StoppedContainer Stops} the brokers among some pods at the same time, and returns
   * when they have ended or their time is over. The caller has to delete the pods.
   */
  public void beforeDeletion(Collection<Pod> pods) {
    if (plan.mesh().filter(mesh -> mesh.mesh().sidecarEndsWithPod()).isEmpty()) {
      return;
    }
    List<Pod> stopping =
        pods.stream()
            .filter(this::isOfBroker)
            .filter(StoppedContainer::runsBesideSidecar)
            .filter(pod ->
                stop(pod, "ends together with its sidecar, so its clients may wait for a minute"))
            .toList();
    Deadline limit =
        Deadline.exact(
            stopping.stream()
                .map(StoppedContainer::limit)
                .max(Duration::compareTo)
                .orElse(Duration.ZERO));
    stopping.forEach(pod -> await(pod, Collections.min(List.of(limit.left(), tracker.left()))));
  }

  /** Checks the name of a pod, since the plan lacks the brokers that are being removed. */
  private boolean isOfBroker(Pod pod) {
    String brokers = plan.workload(NodeRole.BROKER).orElseThrow().name();
    return pod.getMetadata().getNamespace().equals(PodNames.namespace(plan, NodeRole.BROKER))
        && pod.getMetadata().getName().matches(Pattern.quote(brokers) + "-\\d+");
  }

  /**
   * Begins to stop a broker while its pod stays, and returns whether that is possible.
   *
   * @param otherwise the consequence of a refusal, for a warning about the broker
   */
  public boolean stop(Pod pod, String otherwise) {
    if (StoppedContainer.isIn(pod)) {
      return true;
    }
    String refusal = "";
    for (String image : StoppedContainer.images(pod)) {
      try {
        writer.stopContainer(pod, now -> StoppedContainer.patch(pod, image, now));
        return true;
      } catch (KubernetesClientException e) {
        if (TransientErrors.isTransient(e)) {
          throw e;
        }
        if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND) {
          return false;
        }
        refusal = ApiServerError.reason(e);
      }
    }
    tracker.warn(
        "restart",
        pod.getMetadata().getName()
            + " "
            + otherwise
            + ". The API server refuses to stop the broker first: "
            + refusal);
    return false;
  }

  private void await(Pod pod, Duration limit) {
    try {
      writer
          .client()
          .resource(pod)
          .waitUntilCondition(
              there ->
                  there == null
                      || !there.getMetadata().getUid().equals(pod.getMetadata().getUid())
                      || !StoppedContainer.runs(there),
              Math.max(1, limit.toMillis()),
              TimeUnit.MILLISECONDS);
    } catch (KubernetesClientTimeoutException e) {
      tracker.report(
          "restart", pod.getMetadata().getName() + " is deleted, although its broker still runs");
    }
  }
}
