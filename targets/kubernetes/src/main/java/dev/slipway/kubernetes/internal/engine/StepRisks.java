package dev.slipway.kubernetes.internal.engine;

import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.model.MigrationSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.kubernetes.internal.difference.Difference;
import dev.slipway.kubernetes.internal.difference.OutdatedPods;
import dev.slipway.kubernetes.internal.image.PatchRecord;
import dev.slipway.kubernetes.internal.session.Ownership;
import dev.slipway.kubernetes.internal.session.PodNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the risks that follow from the steps of a deployment and from the existing objects. */
record StepRisks(Difference difference, List<Step> steps) {
  private static final int MOST_NAMES = 10;

  List<Risk> all() {
    return Stream.of(
            steps.stream().flatMap(step -> of(step).stream()),
            ofRestarts().stream(),
            ofPatches(difference).stream())
        .flatMap(risks -> risks)
        .distinct()
        .toList();
  }

  private static Optional<Risk> of(Step step) {
    List<String> objects = step.changes().stream().map(Change::object).toList();
    List<String> claims =
        step.changes().stream()
            .filter(change -> change.action() == Action.REMOVE)
            .map(Change::object)
            .filter(object -> object.startsWith("PersistentVolumeClaim"))
            .toList();
    if (!claims.isEmpty()) {
      return Optional.of(
          new Risk(
              Risk.Kind.DELETES_DATA, "volumes are deleted: " + ShortList.of(claims, MOST_NAMES)));
    }
    return Optional.ofNullable(
            switch (step.kind()) {
              case FINISH, FINALIZE ->
                  "the upgrade is finalized, so the former version of Kafka can't run again";
              case MIGRATE ->
                  step.subject().equals(MigrationSpec.Phase.FINALIZATION.name())
                      ? "the migration to KRaft is finalized, so there is no way back to ZooKeeper"
                      : null;
              case VOLUMES -> "volumes can't shrink again: " + ShortList.of(objects, MOST_NAMES);
              default -> null;
            })
        .map(text -> new Risk(Risk.Kind.IRREVERSIBLE, text));
  }

  private List<Risk> ofRestarts() {
    List<Risk> risks = new ArrayList<>();
    if (difference.losesRecords()) {
      risks.add(new Risk(Risk.Kind.DELETES_DATA, "the only broker restarts and has no volume"));
    }
    if (OutdatedPods.losesMetadata(
        difference.rendered(), difference.pods(), difference.observed())) {
      String text =
          "the only "
              + OutdatedPods.quorumNode(difference.rendered())
              + " restarts and has no volume, so the cluster begins anew";
      risks.addAll(
          List.of(
              new Risk(Risk.Kind.DELETES_DATA, text),
              new Risk(Risk.Kind.INTERRUPTS_CLIENTS, text)));
    }
    List<String> brokers = PodNames.nodes(difference.rendered().plan(), NodeRole.BROKER);
    boolean restartsInStages =
        steps.stream()
            .flatMap(step -> step.changes().stream())
            .anyMatch(
                change -> change.action() == Action.RESTART && !change.object().startsWith("Pod "));
    if (brokers.size() == 1 && (restartsInStages || difference.outdated().containsAll(brokers))) {
      risks.add(new Risk(Risk.Kind.INTERRUPTS_CLIENTS, "the only broker restarts"));
    }
    return risks;
  }

  /** Returns the patches of earlier deployments that this one lacks. */
  static List<Risk> ofPatches(Difference difference) {
    return difference.objects().keySet().stream()
        .flatMap(
            wanted ->
                difference
                    .observed()
                    .like(wanted)
                    .map(there -> PatchRecord.undone(there, wanted))
                    .filter(paths -> !paths.isEmpty())
                    .map(
                        paths ->
                            new Risk(
                                Risk.Kind.UNDOES_PATCH,
                                Ownership.named(wanted) + ": " + ShortList.of(paths, MOST_NAMES)))
                    .stream())
        .toList();
  }
}
