package dev.slipway.kubernetes.internal.step.planning;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One pass through the steps of a deployment.
 *
 * @param spec returns the specification of this stage for that of the goal
 * @param description the steps that {@code diff} lists for this stage; equal ones of several stages
 *     are listed once
 * @param completion the messages that report its end, by the phase of the progress
 * @param restartsTimeLimit whether the next stage has the whole time limit again
 * @param restarts the roles whose nodes all restart because of this stage
 * @param risks the risks that this stage has for any cluster
 */
public record Stage(
    UnaryOperator<ClusterSpec> spec,
    List<ChangeStep> description,
    Map<String, String> completion,
    boolean restartsTimeLimit,
    Set<NodeRole> restarts,
    List<ChangeRisk> risks) {

  /** The stage that deploys the goal itself. */
  static Stage last() {
    return new Stage(UnaryOperator.identity(), List.of(), Map.of(), false, Set.of(), List.of());
  }

  /** Returns the stages of changes that run together: each advances by one in each stage. */
  static List<Stage> together(List<List<Stage>> changes) {
    int maxStages = changes.stream().mapToInt(List::size).max().orElse(0);
    return IntStream.range(0, Math.max(1, maxStages))
        .mapToObj(index ->
            changes.stream()
                .filter(stages -> index < stages.size())
                .map(stages -> stages.get(index))
                .reduce(last(), Stage::and))
        .toList();
  }

  private Stage and(Stage other) {
    Map<String, String> both = new LinkedHashMap<>(completion);
    both.putAll(other.completion);
    return new Stage(
        goal -> other.spec.apply(spec.apply(goal)),
        Stream.concat(description.stream(), other.description.stream()).toList(),
        both,
        restartsTimeLimit || other.restartsTimeLimit,
        Stream.concat(restarts.stream(), other.restarts.stream()).collect(Collectors.toSet()),
        Stream.concat(risks.stream(), other.risks.stream()).toList());
  }
}
