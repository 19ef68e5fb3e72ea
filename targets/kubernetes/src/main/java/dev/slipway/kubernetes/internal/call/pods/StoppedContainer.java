package dev.slipway.kubernetes.internal.call.pods;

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
 * Some admission webhooks parse each image name. For them, it gets a digest that no image has.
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

  /** A valid end of an image name. The kubelet asks the registry for it before it gives up. */
  private static final String UNKNOWN_DIGEST = "@sha256:" + "0".repeat(64);

  /** The time in which a kubelet notices the patch, and reports the end of the container. */
  private static final Duration MARGIN = Duration.ofSeconds(15);

  private StoppedContainer() {}

  /** Checks whether a pod has the patch. */
  public static boolean isIn(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getContainers().stream()
            .map(container -> String.valueOf(container.getImage()))
            .anyMatch(image -> image.endsWith(STOPPED) || image.endsWith(UNKNOWN_DIGEST));
  }

  /** Checks whether the broker runs beside another one, in a pod that isn't deleted. */
  public static boolean runsBesideSidecar(Pod pod) {
    return pod.getSpec().getContainers().size() > 1 && runs(pod);
  }

  /** Checks whether the broker runs, in a pod that isn't deleted. */
  static boolean runs(Pod pod) {
    return !pod.isMarkedForDeletion()
        && pod.getStatus() != null
        && pod.getStatus().getContainerStatuses().stream()
            .anyMatch(status ->
                status.getName().equals(container(pod).getName())
                    && status.getState() != null
                    && status.getState().getRunning() != null);
  }

  /** Returns the longest time from the patch to the reported end of the container. */
  public static Duration limit(Pod pod) {
    return MARGIN.plusSeconds(pod.getSpec().getTerminationGracePeriodSeconds());
  }

  /** Returns the image names that stop the broker, with the quickest one first. */
  public static List<String> images(Pod pod) {
    String image = container(pod).getImage();
    return List.of(image + STOPPED, image.replaceFirst("@.*", "") + UNKNOWN_DIGEST);
  }

  /** Returns the strategic merge patch. It fails for a later pod of the same name. */
  public static Map<String, ?> patch(Pod pod, String image, Instant now) {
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
            List.of(Map.of("name", server.getName(), "image", image))));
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
