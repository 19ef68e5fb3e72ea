package dev.slipway.kubernetes.internal.engine;

import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.change.ChangeSet;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.planning.DesiredState;
import dev.slipway.kubernetes.internal.planning.RenderedPlan;
import dev.slipway.kubernetes.internal.review.Review;
import dev.slipway.kubernetes.internal.risk.RiskCode;
import dev.slipway.kubernetes.internal.setting.PlannedSettings;
import dev.slipway.kubernetes.internal.step.ClusterInspection;
import dev.slipway.kubernetes.internal.step.Consent;
import dev.slipway.kubernetes.internal.step.DeployContext;
import dev.slipway.kubernetes.internal.step.DeploymentSteps;
import dev.slipway.kubernetes.internal.step.Preconditions;
import dev.slipway.kubernetes.internal.write.WriteAdmission;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** The check that the changes of a deployment must pass, until the first change is made. */
final class PendingApproval {
  private final DeployContext context;
  private final Set<Risk.Kind> acceptedRisks;
  private final boolean isRequired;
  private final boolean isUpdate;
  private Optional<Consumer<ChangeSet>> check;
  private Optional<Consumer<ChangeSet>> beforeNamespaces = Optional.empty();

  PendingApproval(
      DeployContext context,
      Optional<Consumer<ChangeSet>> check,
      Set<Risk.Kind> acceptedRisks,
      boolean isUpdate) {
    this.acceptedRisks = acceptedRisks;
    this.isRequired = check.isPresent();
    this.isUpdate = isUpdate;
    this.context = context;
    this.check = check;
  }

  /** Checks whether the caller has passed the approval of a diff. An update has none. */
  boolean isOfReviewer() {
    return isRequired && !isUpdate;
  }

  /** Throws unless the changes are approved. The approval stays pending. */
  void require(DesiredState stage, Difference difference) {
    try (ClusterInspection cluster = new ClusterInspection(context, stage, difference, isUpdate)) {
      require(cluster);
    }
  }

  private void require(ClusterInspection cluster) {
    if (check.isEmpty()) {
      return;
    }
    ChangeSet changes = Review.of(context.target(), new Preconditions(context), cluster);
    check.get().accept(changes);
    WriteAdmission admission = context.target().admission();
    admission
        .handChanges()
        .setListed(
            changes.risks().stream()
                .filter(risk -> risk.code() == RiskCode.DELETED_RECORDS)
                .flatMap(risk -> risk.deltas().stream())
                .toList(),
            changes.notCompared().stream().noneMatch(part -> part.kind().hasValues()));
    Difference difference = cluster.difference();
    admission.accept(
        new ApprovedChanges(changes, acceptedRisks, ApprovedChanges.Context.of(difference))
            .or(DeploymentSteps.acceptance(Consent.of(context, difference, Optional.of(changes)))));
  }

  /** Throws unless the changes are approved. Later stages need no approval. */
  void consume(ClusterInspection cluster) {
    require(cluster);
    check = Optional.empty();
  }

  private void consume(DesiredState stage, Difference difference) {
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
      RenderedPlan rendered = difference.rendered();
      context
          .target()
          .admission()
          .accept(
              new SpecifiedChanges(rendered.plan(), new PlannedSettings(rendered).all())
                  .or(
                      DeploymentSteps.acceptance(
                          Consent.of(context, difference, Optional.empty()))));
    }
  }
}
