package dev.slipway.kubernetes.internal.engine.review;

import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.call.changeset.ChangeItem;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeStep;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.ResourceRef;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import dev.slipway.kubernetes.internal.render.image.CredentialSecrets;
import dev.slipway.kubernetes.internal.render.image.PatchRecord;
import dev.slipway.kubernetes.internal.step.difference.Difference;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** Finds the risks of undone patches, and those of the steps that delete a cluster. */
public final class StepRisks {
  private StepRisks() {}

  /** Returns the patches of earlier deployments that this one lacks. */
  public static List<ChangeRisk> ofPatches(Difference difference) {
    return ofPatches(difference.objects().keySet(), difference.observed());
  }

  public static List<ChangeRisk> ofPatches(
      Collection<HasMetadata> changed, ExistingObjects observed) {
    return changed.stream()
        .flatMap(wanted ->
            observed
                .like(wanted)
                .map(there -> PatchRecord.undone(there, wanted))
                .filter(paths -> !paths.isEmpty())
                .map(paths -> ofPatch(wanted, paths))
                .stream())
        .toList();
  }

  private static ChangeRisk ofPatch(HasMetadata object, List<String> paths) {
    ChangeItem cause =
        new ChangeItem(
            Action.PATCH,
            ChangeSubject.of(object),
            paths.stream().<Cause>map(ChangeReason.OTHER_VALUES::of).toList());
    return ChangeRisk.ofChanges(RiskCode.UNDONE_PATCH, List.of(cause), ResourceRef.of(object))
        .naming(paths.stream().map(PrintableText::escaped).toList());
  }

  /** Returns the risks of the steps that delete a cluster. */
  public static List<ChangeRisk> ofDeletion(ClusterPlan plan, List<ChangeStep> steps) {
    List<ChangeRisk> risks = new ArrayList<>();
    for (ChangeStep step : steps) {
      if (step.kind() == Step.Kind.DISCARD) {
        risks.add(ChangeRisk.ofChanges(RiskCode.DELETED_VOLUMES, step.changes()));
      } else if (step.kind() == Step.Kind.VACATE) {
        risks.add(ChangeRisk.ofChanges(RiskCode.DELETED_NAMESPACES, step.changes()));
      } else if (step.kind() == Step.Kind.REMOVE) {
        risks.addAll(ofCa(plan, step));
      } else if (step.kind() == Step.Kind.STOP) {
        plan.workloads().stream()
            .filter(nodes -> nodes.name().equals(step.subject()))
            .forEach(nodes -> risks.addAll(ofStop(nodes, step)));
      }
    }
    return risks;
  }

  private static List<ChangeRisk> ofStop(WorkloadPlan nodes, ChangeStep step) {
    boolean hasVolumes = nodes.spec().storage() instanceof StorageSpec.Persistent;
    List<RiskCode> codes = new ArrayList<>();
    if (nodes.role() == NodeRole.BROKER) {
      codes.add(RiskCode.STOPPED_BROKERS);
    }
    if (!hasVolumes) {
      codes.add(
          nodes.role() == NodeRole.BROKER
              ? RiskCode.RECORDS_LOST_BY_STOP
              : RiskCode.METADATA_LOST_BY_STOP);
    }
    return codes.stream().map(code -> ChangeRisk.ofChanges(code, step.changes())).toList();
  }

  private static List<ChangeRisk> ofCa(ClusterPlan plan, ChangeStep removal) {
    return SecurityPlan.of(plan).stream()
        .map(security -> new CredentialSecrets(security).ofCas())
        .flatMap(name ->
            removal.changes().stream()
                .filter(change ->
                    change
                        .subject()
                        .resource()
                        .filter(
                            object -> object.kind().equals("Secret") && object.name().equals(name))
                        .isPresent()))
        .map(secret -> ChangeRisk.ofChanges(RiskCode.DELETED_CA, List.of(secret)))
        .toList();
  }
}
