package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.detail.ResourceRef;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.observe.DeployedSpec;
import dev.slipway.kubernetes.internal.planning.DesiredState;
import dev.slipway.kubernetes.internal.review.Review;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.session.DeploymentAnnotations.AnnotationKey;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.Preconditions;
import dev.slipway.kubernetes.internal.write.Acceptance;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The check that the changes of a deployment must pass, until the first change is made. */
final class PendingApproval {
  private final DeployContext context;
  private final Preconditions preconditions;
  private final Set<Risk.Kind> acceptedRisks;
  private final boolean isRequired;
  private Optional<Consumer<ChangeSet>> check;
  private Optional<Consumer<ChangeSet>> beforeNamespaces = Optional.empty();

  PendingApproval(
      DeployContext context,
      Preconditions preconditions,
      Optional<Consumer<ChangeSet>> check,
      Set<Risk.Kind> acceptedRisks) {
    this.acceptedRisks = acceptedRisks;
    this.isRequired = check.isPresent();
    this.context = context;
    this.preconditions = preconditions;
    this.check = check;
  }

  /** Throws unless the changes are approved. The approval stays pending. */
  void require(DesiredState stage, Difference difference) {
    check.ifPresent(
        pending -> {
          ChangeSet changes = Review.of(context, preconditions, stage, difference);
          pending.accept(changes);
          context
              .target()
              .admission()
              .handChanges()
              .setListed(
                  changes.risks().stream()
                      .filter(risk -> risk.code() == RiskCode.DELETED_RECORDS)
                      .flatMap(risk -> risk.deltas().stream())
                      .toList(),
                  changes.notCompared().stream().noneMatch(part -> part.kind().hasValues()));
          context
              .target()
              .admission()
              .accept(
                  new ApprovedChanges(
                      changes, acceptedRisks, ApprovedChanges.Context.of(difference)));
        });
  }

  /** Throws unless the changes are approved. Later stages need no approval. */
  void consume(DesiredState stage, Difference difference) {
    require(stage, difference);
    check = Optional.empty();
  }

  /** Consumes the approval if namespaces are created, which is the only change before the Lease. */
  void consumeBeforeLease(DesiredState stage, Difference difference) {
    beforeNamespaces = check;
    if (!difference.of(Step.Kind.NAMESPACES).isEmpty()) {
      consume(stage, difference);
    }
  }

  /** Undoes {@link #consumeBeforeLease}, since another caller has come first. */
  void restore() {
    check = beforeNamespaces;
  }

  /** Consumes a pending approval with a new comparison, which no other caller can outdate. */
  void consumeUnderLease(DesiredState stage, Difference difference) {
    if (check.isPresent()) {
      consume(stage, context.reader().read(stage.rendered()));
    } else if (!isRequired) {
      context.target().admission().accept(ofSpecification(difference));
    }
  }

  /** Returns what a deployment without an approval accepts in one stage. */
  private Acceptance ofSpecification(Difference difference) {
    ClusterPlan plan = difference.rendered().plan();
    return new SpecifiedChanges(
        plan,
        new PlannedSettings(difference.rendered()).all(),
        difference.leftovers().stream().map(ResourceRef::of).collect(Collectors.toSet()),
        !difference.scaling().leaving().isEmpty()
            || DeployedSpec.owner(plan.name(), difference.observed().all(ConfigMap.class))
                .filter(state -> !AnnotationKey.LEAVING.of(state).isEmpty())
                .isPresent(),
        !context.target().options().transition().holdsBeforeFinalizing());
  }
}
