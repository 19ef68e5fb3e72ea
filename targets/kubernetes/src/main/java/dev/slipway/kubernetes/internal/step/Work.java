package dev.slipway.kubernetes.internal.step;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The work of one or more steps, as a diff lists it.
 *
 * @param inKafka the changed values of topics, settings and users, whose risks follow from rules
 * @param risks the other risks
 */
public record Work(List<ChangeStep> steps, List<Delta> inKafka, List<ChangeRisk> risks) {
  static final Work NONE = of(List.of());

  static Work of(List<ChangeStep> steps) {
    return new Work(steps, List.of(), List.of());
  }

  /** Returns the work of one list of changes, which may be empty. */
  static Work of(Step.Kind kind, String subject, List<ChangeItem> changes) {
    return of(DeploymentSteps.step(kind, subject, changes));
  }

  Work and(Work other) {
    return new Work(
        concat(steps, other.steps), concat(inKafka, other.inKafka), concat(risks, other.risks));
  }

  /** Returns a copy whose steps have other subjects. An approval doesn't depend on these. */
  Work describing(UnaryOperator<String> subject) {
    return new Work(
        steps.stream()
            .map(step -> new ChangeStep(step.kind(), subject.apply(step.subject()), step.changes()))
            .toList(),
        inKafka,
        risks);
  }

  Work withValues(List<Delta> deltas) {
    return and(new Work(List.of(), deltas, List.of()));
  }

  Work withRisks(List<ChangeRisk> others) {
    return and(new Work(List.of(), List.of(), others));
  }

  /** Returns a copy in which the changes of one kind, if there are any, have a risk. */
  Work withRisk(Step.Kind kind, RiskCode code) {
    return withRisks(
        steps.stream()
            .filter(step -> step.kind() == kind)
            .map(step -> ChangeRisk.ofChanges(code, step.changes()))
            .toList());
  }

  private static <T> List<T> concat(List<T> some, List<T> others) {
    return Stream.concat(some.stream(), others.stream()).toList();
  }
}
