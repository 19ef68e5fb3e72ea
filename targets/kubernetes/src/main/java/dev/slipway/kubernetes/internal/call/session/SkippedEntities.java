package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.PendingUpdate;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.write.HandChanges;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The topics, users and nodes that a call leaves as they are, since it doesn't have to change them.
 */
public final class SkippedEntities {

  private final Map<String, Problem> warnings = new LinkedHashMap<>();
  private final Set<Delta> kept = new LinkedHashSet<>();

  /** Returns the warning about a topic. The reason is a sentence. */
  public static Problem topic(String name, String reason, String fix) {
    return warning("kafka.topics", name, reason, fix);
  }

  /** Returns the warning about a user. The reason is a sentence. */
  public static Problem user(String name, String reason, String fix) {
    return warning("security.users", name, reason, fix);
  }

  /** Returns a warning about each topic and user of other updates that are unfinished. */
  public static List<Problem> of(PendingUpdate others) {
    String reason = "An earlier update of it is stored, but may not be applied.";
    String fix = "repeat that update, or complete all with " + Operation.COMPLETE_UPDATES;
    return Stream.concat(
            others.entities().topics().stream().map(topic -> topic(topic, reason, fix)),
            others.entities().users().stream().map(user -> user(user, reason, fix)))
        .toList();
  }

  /**
   * Returns the warning for a call that leaves the nodes alone, if their stored change is
   * unfinished.
   */
  public static List<Problem> ofNodes(ClusterState state) {
    return state.read(StateField.UNFINISHED).isEmpty()
        ? List.of()
        : List.of(
            new Problem(
                ProblemCode.PART_SKIPPED,
                Severity.WARNING,
                "kafka",
                "",
                "An earlier change of the nodes is stored but unfinished, and this call doesn't continue it.",
                "repeat that change alone; " + Operation.STATUS + " shows why it is unfinished"));
  }

  private static Problem warning(String list, String name, String reason, String fix) {
    return new Problem(
        ProblemCode.PART_SKIPPED, Severity.WARNING, list + "[" + name + "]", name, reason, fix);
  }

  /** Adds warnings, and reports those about a further topic or user. */
  public synchronized void addAll(Collection<Problem> found, ProgressTracker tracker) {
    for (Problem warning : found) {
      if (warnings.putIfAbsent(warning.place(), warning) == null) {
        tracker.warn("skipped", warning.toString());
      }
    }
  }

  /** Adds a change by hand that stays, and reports its warning. */
  public synchronized void add(HandChanges.Kept change, ProgressTracker tracker) {
    kept.add(change.change());
    addAll(List.of(change.warning()), tracker);
  }

  /** Returns the changes that would undo the changes by hand that stay. */
  public synchronized List<Delta> kept() {
    return kept.stream().sorted(Comparator.comparing(Delta::toString)).toList();
  }

  /** Returns other warnings, followed by these in the order of their places. */
  public synchronized List<Problem> after(List<Problem> others) {
    return Stream.concat(
            others.stream(),
            warnings.values().stream().sorted(Comparator.comparing(Problem::place)))
        .toList();
  }
}
