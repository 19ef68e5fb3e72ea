package dev.slipway.kubernetes.internal.pods;

import dev.slipway.core.plan.NodeRole;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Stops the container of a broker, while its sidecar runs. The container gets an invalid image
 * name. So the kubelet stops it within the grace period, pulls nothing, and can't start it again.
 *
 * <p>The same patch gives the pod a deadline. If nobody deletes the pod, it fails then, and its
 * StatefulSet replaces it.
 *
 * @see <a
 *     href="https://kubernetes.io/docs/concepts/workloads/pods/#pod-update-and-replacement">Kubernetes:
 *     fields of a pod that can change</a>
 */
public final class StoppedContainer {

  /** The end of the image name. Its beginning stays, since policies often allow only some. */
  private static final String STOPPED = "@stopped-by-slipway";

  /** The time in which a kubelet notices the patch, and reports the end of the container. */
  private static final Duration MARGIN = Duration.ofSeconds(15);

  private StoppedContainer() {}

  /** Checks whether a pod has the patch. */
  public static boolean isIn(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getContainers().stream()
            .anyMatch(container -> String.valueOf(container.getImage()).endsWith(STOPPED));
  }

  /** Checks whether the broker runs beside another one, in a pod that isn't deleted. */
  public static boolean runsBesideSidecar(Pod pod) {
    return !pod.isMarkedForDeletion()
        && pod.getSpec().getContainers().size() > 1
        && pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .anyMatch(
                status ->
                    status.getName().equals(container(pod).getName())
                        && status.getState() != null
                        && status.getState().getRunning() != null);
  }

  /** Returns the longest time from the patch to the reported end of the container. */
  public static Duration limit(Pod pod) {
    return MARGIN.plusSeconds(pod.getSpec().getTerminationGracePeriodSeconds());
  }

  /** Returns the strategic merge patch. It fails for a later pod of the same name. */
  public static Map<String, ?> patch(Pod pod, Instant now) {
    Instant start =
        Instant.parse(Objects.requireNonNullElse(pod.getStatus().getStartTime(), now.toString()));
    Container server = container(pod);
    return Map.of(
        "metadata",
        Map.of("uid", pod.getMetadata().getUid()),
        "spec",
        Map.of(
            "activeDeadlineSeconds",
            Math.max(0, Duration.between(start, now).toSeconds()) + limit(pod).toSeconds(),
            "containers",
            List.of(Map.of("name", server.getName(), "image", server.getImage() + STOPPED))));
  }

  /** Returns the container of the broker. Some meshes put their sidecar first. */
  private static Container container(Pod pod) {
    List<Container> all = pod.getSpec().getContainers();
    return all.stream()
        .filter(one -> one.getName().equals(NodeRole.BROKER.word()))
        .findFirst()
        .orElse(all.get(0));
  }
}
