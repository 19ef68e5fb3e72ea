package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.NotReadyException.NodeFailure;
import dev.slipway.kubernetes.internal.call.pods.LogErrorDiagnosis;
import dev.slipway.kubernetes.internal.call.pods.MissingStorageClass;
import dev.slipway.kubernetes.internal.call.pods.PodFailure;
import dev.slipway.kubernetes.internal.call.pods.PodHealth;
import dev.slipway.kubernetes.internal.call.pods.PodLog;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains from its status, Events and log why a pod isn't ready. */
record PodDiagnosis(KubernetesClient client, String namespace) {
  /** The number of restarts after which a container counts as failed. */
  private static final int RESTARTS = 3;

  /** The reasons for which a container waits for its image, a Secret or a ConfigMap. */
  private static final List<String> MISSING_INPUT =
      List.of("ImagePullBackOff", "ErrImagePull", "CreateContainerConfigError");

  /** Returns the failures of the planned nodes and of all other pods that aren't ready. */
  List<NodeFailure> ofAll(ClusterPlan plan, Map<String, Pod> pods) {
    Set<String> names = new LinkedHashSet<>(PodNames.nodes(plan));
    names.addAll(new TreeSet<>(pods.keySet()));
    List<NodeFailure> failures = new ArrayList<>();
    for (String name : names) {
      Pod pod = pods.get(name);
      if (pod == null) {
        failures.add(
            new NodeFailure(
                name, "its pod does not exist", "the log of the Strimzi operator", List.of()));
      } else if (!PodHealth.isReady(pod)) {
        failures.add(of(pod));
      }
    }
    return failures;
  }

  NodeFailure of(Pod pod) {
    String name = pod.getMetadata().getName();
    List<Event> events = events(pod);
    return PodFailure.of(
        name,
        Optional.of(pod),
        log(pod),
        "kubectl logs -n " + namespace + " " + name + " -c " + container(pod),
        pod.getSpec().getNodeName() == null
            ? events.stream()
                .flatMap(event -> MissingStorageClass.in(event).stream())
                .findFirst()
                .map(fix ->
                    fix
                        + ". The operator can't change the storage of a new cluster, so first delete that with its unbound claims")
            : Optional.empty(),
        events.stream().filter(event -> "Warning".equals(event.getType())).toList());
  }

  /** Checks whether a pod won't start without a change. */
  boolean hasFailed(Pod pod) {
    if (pod.getMetadata().getDeletionTimestamp() != null) {
      return false;
    }
    return PodHealth.of(pod).filter(PodHealth::permanent).isPresent()
        || (PodHealth.ended(pod).isPresent()
            && LogErrorDiagnosis.in(log(pod)).filter(LogErrorDiagnosis::permanent).isPresent())
        || containers(pod).anyMatch(PodDiagnosis::keepsCrashing);
  }

  /** Checks whether no node or volume fits a pod, and nothing has begun to provide one. */
  boolean isStuck(Pod pod) {
    return isStuck(pod, () -> events(pod));
  }

  static boolean isStuck(Pod pod, Supplier<List<Event>> ofPod) {
    if (pod.getStatus() == null || pod.getMetadata().getDeletionTimestamp() != null) {
      return false;
    }
    if (containers(pod)
        .flatMap(container -> Stream.ofNullable(container.getState()))
        .flatMap(state -> Stream.ofNullable(state.getWaiting()))
        .flatMap(waiting -> Stream.ofNullable(waiting.getReason()))
        .anyMatch(MISSING_INPUT::contains)) {
      return true;
    }
    Optional<PodCondition> unschedulable =
        pod.getStatus().getConditions().stream()
            .filter(condition -> "Unschedulable".equals(condition.getReason()))
            .findFirst();
    if (unschedulable.isEmpty()) {
      return false;
    }
    Set<String> events = ofPod.get().stream().map(Event::getReason).collect(Collectors.toSet());
    // Only the scheduler's message tells of an unbound claim. The last two Events are those of the
    // Cluster Autoscaler and of Karpenter.
    return String.valueOf(unschedulable.get().getMessage()).contains("unbound")
        ? events.contains("ProvisioningFailed")
        : !events.contains("TriggeredScaleUp") && !events.contains("Nominated");
  }

  private static boolean keepsCrashing(ContainerStatus container) {
    return Objects.requireNonNullElse(container.getRestartCount(), 0) >= RESTARTS
        && container.getState() != null
        && container.getState().getRunning() == null
        && !Boolean.TRUE.equals(container.getReady());
  }

  private static Stream<ContainerStatus> containers(Pod pod) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status ->
            Stream.concat(
                status.getInitContainerStatuses().stream(),
                status.getContainerStatuses().stream()));
  }

  /** Returns the name of the first container that isn't ready. */
  private static String container(Pod pod) {
    return containers(pod)
        .filter(container -> !Boolean.TRUE.equals(container.getReady()))
        .map(ContainerStatus::getName)
        .findFirst()
        .orElseGet(() -> pod.getSpec().getContainers().get(0).getName());
  }

  /** Returns the end of the log. */
  List<String> log(Pod pod) {
    return pod.getSpec().getNodeName() == null
        ? List.of()
        : PodLog.tail(
            client, namespace, pod.getMetadata().getName(), container(pod), PodFailure.LINES_READ);
  }

  /** Returns the Events of a pod and of its claims. */
  private List<Event> events(Pod pod) {
    Stream<Map<String, String>> claims =
        pod.getSpec().getVolumes().stream()
            .flatMap(volume -> Stream.ofNullable(volume.getPersistentVolumeClaim()))
            .map(claim -> Map.of("involvedObject.name", claim.getClaimName()));
    try {
      return Stream.concat(
              Stream.of(Map.of("involvedObject.uid", pod.getMetadata().getUid())), claims)
          .map(fields -> client.v1().events().inNamespace(namespace).withFields(fields).list())
          .flatMap(events -> events.getItems().stream())
          .toList();
    } catch (KubernetesClientException unreadable) {
      return List.of();
    }
  }
}
