package dev.slipway.kubernetes.mesh;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The properties of a pod that matter to a mesh.
 *
 * @param name namespace and name, such as {@code kafka/kafka-broker-0}
 * @param annotations the annotations of the pod
 * @param containers the names of its containers, including init containers
 * @param ready the names of the containers that are ready
 */
public record ObservedPod(
    String name, Map<String, String> annotations, Set<String> containers, Set<String> ready) {
  /** Copies the collections. */
  public ObservedPod {
    annotations = Map.copyOf(annotations);
    containers = Set.copyOf(containers);
    ready = Set.copyOf(ready);
  }

  /** Reads the pods of a cluster's nodes, by workload. Needs {@code list} of pods. */
  public static List<ObservedPod> of(RenderContext context, KubernetesClient client) {
    List<ObservedPod> pods = new ArrayList<>();
    for (WorkloadPlan workload : context.plan().workloads()) {
      client
          .pods()
          .inNamespace(context.namespace(workload.role()))
          .withLabels(context.selector(workload.role()))
          .list()
          .getItems()
          .stream()
          .map(ObservedPod::of)
          .forEach(pods::add);
    }
    return pods;
  }

  /** Reads the properties of one pod. */
  public static ObservedPod of(Pod pod) {
    return new ObservedPod(
        pod.getMetadata().getNamespace() + "/" + pod.getMetadata().getName(),
        Objects.requireNonNullElse(pod.getMetadata().getAnnotations(), Map.of()),
        Stream.concat(
                pod.getSpec().getContainers().stream(), pod.getSpec().getInitContainers().stream())
            .map(Container::getName)
            .collect(Collectors.toSet()),
        pod.getStatus() == null
            ? Set.of()
            : Stream.concat(
                    pod.getStatus().getContainerStatuses().stream(),
                    pod.getStatus().getInitContainerStatuses().stream())
                .filter(status -> Boolean.TRUE.equals(status.getReady()))
                .map(ContainerStatus::getName)
                .collect(Collectors.toSet()));
  }

  /**
   * Returns an error for each pod whose sidecar is missing or not ready. A single pod without a
   * sidecar behind a headless Service breaks the others: their sidecars either refuse its
   * connections or stop encrypting.
   *
   * @param pods the pods
   * @param sidecar the name of the sidecar's container
   * @param restart the fix that leads to the injection of a sidecar
   */
  public static Stream<MeshFinding> withoutSidecar(
      List<ObservedPod> pods, String sidecar, String restart) {
    return pods.stream()
        .flatMap(pod -> {
          if (!pod.containers().contains(sidecar)) {
            return Stream.of(
                MeshFinding.error(
                    MeshCode.NOT_INJECTED,
                    "Pod " + pod.name(),
                    "no container '" + sidecar + "'",
                    "The pod has no container '" + sidecar + "', so it runs outside the mesh.",
                    restart));
          }
          return pod.ready().contains(sidecar)
              ? Stream.<MeshFinding>of()
              : Stream.of(
                  MeshFinding.error(
                      MeshCode.SIDECAR_NOT_READY,
                      "Pod " + pod.name(),
                      "container '" + sidecar + "' is not ready",
                      "The sidecar container '"
                          + sidecar
                          + "' is not ready. It may have no configuration from the control plane yet.",
                      "check the logs of the sidecar and of the control plane"));
        });
  }
}
