package dev.slipway.kubernetes.internal.step.await;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.advice.Diagnosis.Loss;
import dev.slipway.kubernetes.internal.render.image.DataValidation;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Finds KRaft controllers that have lost the metadata, and with it their membership in the quorum.
 * If the others have no majority, no controller leads.
 *
 * @see DataValidation
 */
final class EmptyControllers {
  /**
   * The line with the voters, which Kafka logs when a controller starts and when the voters change.
   */
  private static final Pattern VOTERS =
      Pattern.compile("(Starting voters are|Latest set of voters is) VoterSet\\(voters=\\{(.*)");

  private static final String VOTER = "ReplicaKey\\(id=%d, directoryId=(?:Optional\\[)?([\\w-]+)";

  /**
   * The message with which the last leader ends again and again, until another controller leads.
   */
  private static final String ENDED = "Encountered fatal fault";

  private EmptyControllers() {}

  /**
   * Returns the lost data and the way to recover the quorum.
   *
   * @param waits checks by name whether the controller of a pod doesn't serve
   * @param log returns the beginning of a pod's log
   * @return empty if the other controllers have a majority
   */
  static Optional<Loss> of(
      ClusterPlan plan, Predicate<String> waits, Function<String, List<String>> log) {
    return DataValidation.of(plan).stream()
        .filter(nodes -> nodes.roles().contains(NodeRole.CONTROLLER))
        .findFirst()
        .flatMap(controllers -> of(controllers, waits, log));
  }

  private static Optional<Loss> of(
      WorkloadPlan controllers, Predicate<String> waits, Function<String, List<String>> log) {
    int all = controllers.replicas();
    int majority = controllers.minAvailable();
    List<NodePlan> waiting =
        controllers.nodes().stream().filter(node -> waits.test(node.name())).toList();
    if (all - waiting.size() >= majority) {
      return Optional.empty();
    }
    List<NodePlan> empty =
        waiting.stream()
            .filter(node -> voters(log.apply(node.name())).filter("})"::equals).isPresent())
            .toList();
    if (all - empty.size() >= majority) {
      return Optional.empty();
    }
    List<String> names = empty.stream().map(NodePlan::name).toList();
    List<String> others =
        controllers.nodes().stream()
            .map(NodePlan::name)
            .filter(node -> !names.contains(node))
            .toList();
    if (others.isEmpty()) {
      return Optional.of(
          new Loss(
              names,
              "no controller has the metadata, so the quorum has no leader",
              LostVolumes.FROM_BACKUP));
    }
    String known =
        others.stream().flatMap(node -> voters(log.apply(node)).stream()).findFirst().orElse("");
    return Optional.of(
        new Loss(
            names,
            "most controllers have no metadata and don't vote, so the quorum has no leader; the metadata is on "
                + String.join(", ", others),
            "metadata changes that only the lost volumes had will be lost. Make sure that all controllers with metadata run, then run "
                + empty.stream()
                    .sorted(
                        Comparator.comparing(node ->
                            log.apply(node.name()).stream().anyMatch(line -> line.contains(ENDED))))
                    .limit(majority - others.size())
                    .map(node -> readmit(controllers, node, known))
                    .collect(Collectors.joining("; "))
                + "; then deploy again"));
  }

  /** Returns the voters that a log contains last, without the text before them. */
  private static Optional<String> voters(List<String> log) {
    return log.stream()
        .map(VOTERS::matcher)
        .filter(Matcher::find)
        .map(line -> line.group(2).replaceAll(" \\(org\\.apache.*", ""))
        .reduce((before, last) -> last);
  }

  /**
   * Returns a command that restarts a controller with its former directory id, which the other
   * controllers expect.
   */
  private static String readmit(WorkloadPlan controllers, NodePlan node, String voters) {
    Matcher former = Pattern.compile(VOTER.formatted(node.id())).matcher(voters);
    return "kubectl exec -n %s %s -- bash -c 'sed -i s/^directory.id=.*/directory.id=%s/ %s; kill 1'"
        .formatted(
            controllers.identity().namespace(),
            node.name(),
            former.find()
                ? former.group(1)
                : "<its former directory id, from kubectl logs of another controller>",
            node.folder() + "/meta.properties");
  }
}
