package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.internal.call.changeset.ChangeDigest;
import dev.slipway.kubernetes.internal.call.changeset.ChangeSet;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.changeset.NotCompared;
import dev.slipway.kubernetes.internal.call.changeset.OptionChanges;
import dev.slipway.kubernetes.internal.call.consent.StoredApprovals;
import dev.slipway.kubernetes.internal.call.session.NameList;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.RestartRequest;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.step.ClusterInspection;
import dev.slipway.kubernetes.internal.step.RestartSteps;
import dev.slipway.kubernetes.internal.step.Work;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Describes a restart without a change before it begins. */
public final class RestartReview {
  private RestartReview() {}

  /** Returns the restarts with their risks and their approval, or throws if they are impossible. */
  public static ChangeSet of(ClusterInspection cluster) {
    Difference difference = cluster.difference();
    RestartRequest request = difference.request().orElseThrow();
    ClusterState state = cluster.state().orElseThrow();
    Work work = RestartSteps.inspect(cluster);
    List<ChangeStep> steps =
        work.steps().isEmpty() && !restarted(difference).isEmpty()
            ? List.of(Review.completionOf(state))
            : work.steps();
    // The values of single brokers are no part of a restart.
    List<NotCompared> notCompared =
        cluster.notCompared().stream()
            .filter(part -> part.kind() != NotCompared.Kind.SINGLE_BROKERS)
            .toList();
    StoredApproval stored =
        StoredApprovals.of(
            List.of(state.digest()), cluster.state(), request.approval(), work.risks(), List.of());
    return new ChangeSet(
        steps,
        OptionChanges.NONE,
        List.of(),
        ChangeSet.of(steps).objects().getOrDefault(Action.RESTART, Set.of()),
        work.risks(),
        notCompared,
        stored.digests().stream()
            .min(Comparator.naturalOrder())
            .orElseGet(() ->
                ChangeDigest.of(
                        Stream.concat(Stream.of(state.digest()), request.pods().values().stream()),
                        steps)
                    + (notCompared.stream().anyMatch(NotCompared::isFailure)
                        ? Review.PARTIAL
                        : "")),
        warnings(difference),
        new ChangeSet.Consent(List.of(), List.of(), Optional.of(stored)));
  }

  /** Returns the nodes that an interrupted call has restarted. */
  private static List<String> restarted(Difference difference) {
    return difference.request().orElseThrow().pods().keySet().stream()
        .filter(node -> difference.isReady(node) && !difference.restarts().containsKey(node))
        .toList();
  }

  private static List<Problem> warnings(Difference difference) {
    List<String> awaited =
        PodNames.nodes(difference.rendered().plan()).stream()
            .filter(node -> !difference.isReady(node) && !difference.restarts().containsKey(node))
            .toList();
    return Stream.concat(
            warning(
                restarted(difference),
                "This call continues an interrupted restart, and leaves out the nodes that have restarted since its beginning: ",
                "to restart these nodes once more, repeat the call after its end"),
            warning(
                awaited,
                "The call waits for other nodes that aren't ready, and fails if they don't become ready: ",
                "repair these nodes first, or restart them too; "
                    + Operation.STATUS
                    + " shows why they aren't ready"))
        .toList();
  }

  private static Stream<Problem> warning(List<String> nodes, String finding, String fix) {
    String names = NameList.of(nodes);
    return nodes.isEmpty()
        ? Stream.empty()
        : Stream.of(
            new Problem(
                ProblemCode.PART_SKIPPED,
                Severity.WARNING,
                "kafka",
                names,
                finding + names + ".",
                fix));
  }
}
