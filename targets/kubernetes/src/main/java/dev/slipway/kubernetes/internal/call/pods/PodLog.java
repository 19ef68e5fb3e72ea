package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.session.ApiServerError;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.ContainerResource;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the logs of the servers in pods. */
public final class PodLog {
  private PodLog() {}

  /** Returns the lines of the last {@code time}; the list is empty if the log can't be read. */
  public static List<String> latest(
      KubernetesClient client, String namespace, String pod, NodeRole role, Duration time) {
    return lines(() ->
        container(client, namespace, pod, role)
            .sinceSeconds(Math.toIntExact(time.toSeconds()))
            .getLog());
  }

  /**
   * Returns the beginning of the log, as far as Kubernetes has kept it; the list is empty if the
   * log can't be read.
   */
  public static List<String> head(
      KubernetesClient client, String namespace, String pod, NodeRole role, int bytes) {
    return lines(() -> container(client, namespace, pod, role).limitBytes(bytes).getLog());
  }

  private static ContainerResource container(
      KubernetesClient client, String namespace, String pod, NodeRole role) {
    return client.pods().inNamespace(namespace).withName(pod).inContainer(role.word());
  }

  private static List<String> lines(Supplier<@Nullable String> log) {
    try {
      String text = log.get();
      return text == null ? List.of() : text.lines().toList();
    } catch (KubernetesClientException unreadable) {
      return List.of();
    }
  }

  /**
   * Returns the last lines, or one line with the reason why the log can't be read. The container is
   * given by name, because a mesh may have added others to the pod.
   */
  public static List<String> tail(
      KubernetesClient client, String namespace, String pod, NodeRole role, int lines) {
    return tail(client, namespace, pod, role.word(), lines);
  }

  /**
   * Returns the last lines of any container, or one line with the reason why they can't be read.
   */
  public static List<String> tail(
      KubernetesClient client, String namespace, String pod, String container, int lines) {
    try {
      String log =
          client
              .pods()
              .inNamespace(namespace)
              .withName(pod)
              .inContainer(container)
              .withReadyWaitTimeout(0)
              .tailingLines(lines)
              .getLog();
      return log == null ? List.of() : log.lines().toList();
    } catch (KubernetesClientException e) {
      return List.of("(no log: " + ApiServerError.message(e) + ")");
    }
  }
}
