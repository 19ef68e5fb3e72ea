package dev.slipway.kubernetes.internal.call.pods;

import io.fabric8.kubernetes.api.model.ContainerState;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStateWaiting;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The reason why a pod isn't ready, as far as its status shows it.
 *
 * @param reason the reason as text
 * @param permanent true if waiting can't solve the problem
 */
public record PodHealth(String reason, boolean permanent) {
  private static final String STOPPING = "the pod is being deleted";
  private static final String STOPPED =
      "the broker is stopped for a restart; if that call was interrupted, deploy again to replace the pod";
  private static final String STARTING = "the pod runs, but is not ready yet";
  private static final String IN_PHASE = "the pod's phase is ";
  private static final Set<String> PERMANENT_REASONS =
      Set.of("InvalidImageName", "ErrImageNeverPull");

  /**
   * The tolerance for comparing times. Times in a status are whole seconds, and the first
   * conditions are set when the pod starts.
   */
  private static final Duration BEGINNING = Duration.ofSeconds(2);

  /** Returns the reason as a sentence about a node, for the progress of a change. */
  public String describe(String node) {
    return node
        + switch (reason) {
          case STOPPING, STOPPED -> " is stopping";
          case STARTING -> " is starting";
          case IN_PHASE + "Pending" -> " is pending";
          default -> " is not ready: " + reason;
        };
  }

  /** Checks whether a pod is being deleted, or its broker is stopped before the deletion. */
  public static boolean isStopping(Pod pod) {
    return pod.isMarkedForDeletion() || StoppedContainer.isIn(pod);
  }

  /** Checks whether the container runtime refuses the name of an image, as CRI-O can. */
  public static boolean hasRefusedImageName(Pod pod) {
    return containers(pod).stream()
        .map(ContainerStatus::getState)
        .anyMatch(state -> state != null && isRefusedName(state.getWaiting()));
  }

  private static boolean isRefusedName(@Nullable ContainerStateWaiting waiting) {
    return waiting != null
        && "ImageInspectError".equals(waiting.getReason())
        && String.valueOf(waiting.getMessage()).matches("(?s).*short[ -]name.*");
  }

  public static boolean isReady(Pod pod) {
    return !isStopping(pod)
        && conditions(pod).stream()
            .anyMatch(condition ->
                condition.getType().equals("Ready") && condition.getStatus().equals("True"));
  }

  /** Returns the reason why the pod isn't ready; empty if it is ready. */
  public static Optional<PodHealth> of(Pod pod) {
    if (isReady(pod)) {
      return Optional.empty();
    }
    if (isStopping(pod)) {
      return Optional.of(new PodHealth(pod.isMarkedForDeletion() ? STOPPING : STOPPED, false));
    }
    Optional<PodHealth> container =
        containers(pod).stream().map(PodHealth::of).flatMap(Optional::stream).findFirst();
    if (container.isPresent()) {
      return container;
    }
    return Optional.of(
        conditions(pod).stream()
            .filter(condition -> condition.getStatus().equals("False"))
            .filter(condition -> condition.getType().equals("PodScheduled"))
            .map(condition ->
                new PodHealth(condition.getReason() + ": " + condition.getMessage(), false))
            .findFirst()
            .orElseGet(() -> new PodHealth(phase(pod), false)));
  }

  private static Optional<PodHealth> of(ContainerStatus container) {
    ContainerState state = container.getState();
    if (state == null) {
      return Optional.empty();
    }
    if (state.getWaiting() != null && state.getWaiting().getReason() != null) {
      String reason = state.getWaiting().getReason();
      if (reason.equals("ContainerCreating") || reason.equals("PodInitializing")) {
        return Optional.empty();
      }
      String message = state.getWaiting().getMessage();
      return Optional.of(
          new PodHealth(
              reason + (message == null ? "" : ": " + message) + exit(container),
              PERMANENT_REASONS.contains(reason) || isRefusedName(state.getWaiting())));
    }
    if (state.getTerminated() != null) {
      return Optional.of(
          new PodHealth("its container ended with " + end(state.getTerminated()), false));
    }
    return Optional.empty();
  }

  private static String exit(ContainerStatus container) {
    ContainerState last = container.getLastState();
    return last == null || last.getTerminated() == null
        ? ""
        : "; the container last ended with " + end(last.getTerminated());
  }

  private static String end(ContainerStateTerminated end) {
    String reason = end.getReason();
    return "exit code "
        + end.getExitCode()
        + (reason == null || reason.equals("Error") ? "" : " (" + reason + ")");
  }

  private static String phase(Pod pod) {
    return runs(pod)
        ? STARTING
        : IN_PHASE + (pod.getStatus() == null ? "unknown" : pod.getStatus().getPhase());
  }

  /** Checks whether a container of the pod is running, ready or not. */
  public static boolean runs(Pod pod) {
    return containers(pod).stream()
        .anyMatch(
            container -> container.getState() != null && container.getState().getRunning() != null);
  }

  /**
   * Checks whether the pod is running and was ready before, but isn't at the moment. Such a pod may
   * recover without help, also after a restart of its Kubernetes node.
   */
  public static boolean lapsed(Pod pod) {
    return !isStopping(pod)
        && wasReady(pod)
        && !containers(pod).isEmpty()
        && containers(pod).stream()
            .map(ContainerStatus::getState)
            .allMatch(state -> state != null && state.getRunning() != null);
  }

  /**
   * Checks whether the pod was ready before. A pod starts in the state "not ready", so it was ready
   * if it entered that state again later.
   */
  private static boolean wasReady(Pod pod) {
    if (pod.getStatus() == null || pod.getStatus().getStartTime() == null) {
      return false;
    }
    Instant begun = Instant.parse(pod.getStatus().getStartTime()).plus(BEGINNING);
    return conditions(pod).stream()
        .filter(condition -> condition.getType().equals("Ready"))
        .filter(condition -> !condition.getStatus().equals("True"))
        .flatMap(condition -> Stream.ofNullable(condition.getLastTransitionTime()))
        .anyMatch(since -> Instant.parse(since).isAfter(begun));
  }

  /** Returns the id of a container of the pod that ended with an error; empty if there is none. */
  public static Optional<String> ended(Pod pod) {
    if (isStopping(pod)) {
      // An error during the shutdown says nothing about the pod that replaces this one.
      return Optional.empty();
    }
    return containers(pod).stream()
        .flatMap(container -> Stream.of(container.getState(), container.getLastState()))
        .filter(state -> state != null && state.getTerminated() != null)
        .map(ContainerState::getTerminated)
        .filter(end -> end.getExitCode() != 0 && end.getContainerID() != null)
        .map(ContainerStateTerminated::getContainerID)
        .findFirst();
  }

  /** Returns the name of a container whose last end was a kill for its memory. */
  static Optional<String> killedForMemory(Pod pod) {
    return containers(pod).stream()
        .filter(container ->
            Stream.of(container.getState(), container.getLastState())
                .filter(state -> state != null && state.getTerminated() != null)
                .limit(1)
                .anyMatch(state -> "OOMKilled".equals(state.getTerminated().getReason())))
        .map(ContainerStatus::getName)
        .findFirst();
  }

  private static List<PodCondition> conditions(Pod pod) {
    return pod.getStatus() == null || pod.getStatus().getConditions() == null
        ? List.of()
        : pod.getStatus().getConditions();
  }

  private static List<ContainerStatus> containers(Pod pod) {
    return pod.getStatus() == null || pod.getStatus().getContainerStatuses() == null
        ? List.of()
        : pod.getStatus().getContainerStatuses();
  }

  /** Returns the highest number of restarts among the containers of the pod. */
  public static int restarts(Pod pod) {
    return containers(pod).stream()
        .map(ContainerStatus::getRestartCount)
        .filter(Objects::nonNull)
        .max(Integer::compare)
        .orElse(0);
  }

  /** Checks whether a container of the pod has ended, and waits for its next start. */
  public static boolean backsOff(Pod pod) {
    return containers(pod).stream()
        .map(ContainerStatus::getState)
        .anyMatch(state ->
            state != null
                && (state.getTerminated() != null
                    || (state.getWaiting() != null
                        && "CrashLoopBackOff".equals(state.getWaiting().getReason()))));
  }
}
