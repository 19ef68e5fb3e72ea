package dev.slipway.kubernetes.internal.call.pods;

import dev.slipway.core.problem.NotReadyException.NodeFailure;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Describes a pod that doesn't serve, from its status, its log and its Events. */
public final class PodFailure {
  /** The number of lines at the end of a log in which an error is searched. */
  public static final int LINES_READ = 400;

  private static final int LINES = 20;
  private static final int MAX_LINE = 600;
  private static final int WARNINGS = 3;

  /** The lines in which Kafka's servers and clients list all their settings when they start. */
  private static final Pattern CLIENT_SETTINGS = Pattern.compile("^\\t[a-z][\\w.]* = ");

  private PodFailure() {}

  /**
   * Returns the failure of a node.
   *
   * @param command the command that shows the whole log
   * @param further a reason that the caller has found
   */
  public static NodeFailure of(
      String node,
      Optional<Pod> pod,
      List<String> log,
      String command,
      Optional<String> further,
      List<Event> warnings) {
    List<String> reasons = new ArrayList<>();
    reasons.add(pod.flatMap(PodHealth::of).map(PodHealth::reason).orElse("its pod does not exist"));
    pod.flatMap(PodFailure::lackOfMemory).ifPresent(reasons::add);
    LogErrorDiagnosis.in(log).map(LogErrorDiagnosis::toString).ifPresent(reasons::add);
    further.ifPresent(reasons::add);
    warnings.stream()
        .map(PodFailure::text)
        .distinct()
        .limit(WARNINGS)
        .map(PodCreationFailure::explained)
        .forEach(reasons::add);
    List<String> shown =
        log.stream()
            .filter(CLIENT_SETTINGS.asPredicate().negate())
            .map(line -> line.length() > MAX_LINE ? line.substring(0, MAX_LINE) + "…" : line)
            .toList();
    return new NodeFailure(
        node,
        String.join("; ", reasons),
        command,
        shown.subList(Math.max(0, shown.size() - LINES), shown.size()));
  }

  /** Explains the last end of a container if the kernel has killed it, which no log shows. */
  private static Optional<String> lackOfMemory(Pod pod) {
    return PodHealth.killedForMemory(pod)
        .map(name ->
            "container "
                + name
                + " was killed for lack of memory"
                + pod.getSpec().getContainers().stream()
                    .filter(container -> container.getName().equals(name))
                    .flatMap(container -> Stream.ofNullable(container.getResources()))
                    .flatMap(resources -> Stream.ofNullable(resources.getLimits().get("memory")))
                    .findFirst()
                    .map(limit -> ", with a limit of " + limit)
                    .orElse("")
                + "; fix: give it more memory. A server also needs memory beside its heap");
  }

  /** Returns an Event as one line. */
  public static String text(Event event) {
    String message = event.getMessage() == null ? "" : event.getMessage().strip();
    return event.getReason() + ": " + message.replaceAll("\\s*\\n\\s*", " / ");
  }
}
