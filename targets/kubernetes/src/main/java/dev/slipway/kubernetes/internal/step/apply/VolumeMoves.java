package dev.slipway.kubernetes.internal.step.apply;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.observe.StorageClasses;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.VolumeGoal;
import dev.slipway.kubernetes.internal.step.planning.RenderedPlan;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The nodes that move to other volumes. A move begins with a change of the specified storage that
 * the claims can't follow: another class, a smaller size, or a larger size in a class that can't
 * expand. Claims that have differed from an unchanged template stay, such as kept ones.
 *
 * <p>The claim templates change first. From then on, only a record in the state shows the move.
 *
 * @param all the moves, in the order of the workloads. One that is complete may have no claims.
 * @param isRecorded whether the state records any move
 * @param givenUp the uids of the claims that a move has decided to delete
 */
public record VolumeMoves(List<VolumeMove> all, boolean isRecorded, Set<String> givenUp) {

  public static final VolumeMoves NONE = new VolumeMoves(List.of(), false, Set.of());

  /** The class and the size that a template or a specification has. */
  private record Storage(Optional<String> storageClass, long bytes) {

    static Storage of(PersistentVolumeClaim template) {
      return new Storage(
          Optional.ofNullable(template.getSpec().getStorageClassName()),
          VolumeMoves.bytes(template));
    }
  }

  /**
   * Finds the moves.
   *
   * @param classes is called only if some storage changes
   */
  public static VolumeMoves of(
      RenderedPlan rendered, ExistingObjects observed, Supplier<StorageClasses> classes) {
    Set<VolumeGoal> recorded = read(StateField.MOVING_VOLUMES, rendered.plan(), observed);
    Set<String> givenUp = read(StateField.GIVEN_UP_CLAIM, rendered.plan(), observed);
    List<VolumeMove> moves = new ArrayList<>();
    for (WorkloadPlan nodes : rendered.plan().workloads()) {
      StatefulSet set = rendered.set(nodes.role()).orElseThrow();
      Optional<VolumeGoal> begun = VolumeGoal.in(recorded, nodes.name());
      former(set, observed)
          .filter(former -> begun.isPresent() || !former.equals(Storage.of(template(set))))
          .flatMap(former ->
              new Comparison(nodes, set, observed, former, begun, classes.get()).move(givenUp))
          .ifPresent(moves::add);
    }
    return new VolumeMoves(moves, !recorded.isEmpty(), givenUp);
  }

  /** Checks whether the state records a move of a StatefulSet. */
  public static Predicate<StatefulSet> recorded(ClusterPlan plan, ExistingObjects observed) {
    Set<VolumeGoal> goals = read(StateField.MOVING_VOLUMES, plan, observed);
    return set -> VolumeGoal.in(goals, set.getMetadata().getName()).isPresent();
  }

  private static <T> T read(StateField<T> field, ClusterPlan plan, ExistingObjects observed) {
    return StateValues.of(observed.state(plan.name())).read(field);
  }

  /** Returns the storage so far; empty unless the nodes have exactly one volume, and keep it. */
  private static Optional<Storage> former(StatefulSet set, ExistingObjects observed) {
    // The StatefulSet is missing while its templates are replaced.
    return Optional.of(observed.like(set).map(StatefulSet.class::cast).orElse(set))
        .filter(there -> names(set).size() == 1 && names(there).equals(names(set)))
        .map(there -> Storage.of(template(there)));
  }

  private static List<String> names(StatefulSet set) {
    return VolumeExpansion.templates(set.getSpec()).stream()
        .map(template -> template.getMetadata().getName())
        .toList();
  }

  private static PersistentVolumeClaim template(StatefulSet set) {
    return VolumeExpansion.templates(set.getSpec()).get(0);
  }

  public static long bytes(PersistentVolumeClaim claim) {
    Quantity size = claim.getSpec().getResources().getRequests().get("storage");
    return size == null ? 0 : size.getNumericalAmount().longValue();
  }

  /** Returns the moves that have claims left. */
  public List<VolumeMove> open() {
    return all.stream().filter(move -> !move.claims().isEmpty()).toList();
  }

  /** Returns the move of the nodes of one workload. */
  public Optional<VolumeMove> of(WorkloadPlan workload) {
    return all.stream().filter(move -> move.workload().role() == workload.role()).findFirst();
  }

  /** Returns the claims that are still to be replaced. */
  public Stream<PersistentVolumeClaim> claims() {
    return all.stream().flatMap(move -> move.claims().values().stream());
  }

  /** Checks whether the claims of a StatefulSet follow its planned template by a move. */
  public boolean include(StatefulSet set) {
    return all.stream().anyMatch(move -> Ownership.named(move.set()).equals(Ownership.named(set)));
  }

  /** Checks whether a move has decided to delete a claim. */
  public boolean haveGivenUp(HasMetadata claim) {
    return givenUp.contains(String.valueOf(claim.getMetadata().getUid()));
  }

  /** Checks whether a claim isn't expanded: it is replaced, or belongs to no node of its move. */
  boolean leaveSizeOf(PersistentVolumeClaim claim) {
    return open().stream()
        .anyMatch(move ->
            move.claims().containsValue(claim)
                || VolumeExpansion.ordinal(move.set(), move.template(), claim).orElse(-1)
                    >= move.workload().replicas());
  }

  /** The comparison of the claims of one StatefulSet with its planned template. */
  private record Comparison(
      WorkloadPlan nodes,
      StatefulSet set,
      ExistingObjects observed,
      Storage former,
      Optional<VolumeGoal> begun,
      StorageClasses classes) {

    Optional<VolumeMove> move(Set<String> givenUp) {
      Storage planned = Storage.of(template(set));
      Optional<String> left = former.storageClass.or(() -> begun.flatMap(VolumeGoal::storageClass));
      boolean leavesClass =
          planned.storageClass.isEmpty() && left.isPresent() && !left.equals(classes.defaultName());
      if (leavesClass
          && classes.defaultName().isEmpty()
          && begun.filter(VolumeGoal::leavesClass).isEmpty()) {
        // Nobody can tell which class the new claims would get.
        return Optional.empty();
      }
      VolumeGoal goal =
          new VolumeGoal(
              nodes.name(), leavesClass ? left : planned.storageClass, leavesClass, planned.bytes);
      List<PersistentVolumeClaim> claims =
          VolumeExpansion.claimsOfPods(set, template(set), observed);
      boolean isChanged =
          (!former.storageClass.equals(planned.storageClass)
                  && !claims.stream().allMatch(goal::acceptsClassOf))
              || (planned.bytes < former.bytes
                  && !VolumeExpansion.exceedsVolumes(set, template(set), observed))
              || (planned.bytes > former.bytes
                  && claims.stream()
                      .anyMatch(claim ->
                          bytes(claim) < planned.bytes && classes.preventExpansion(claim)));
      if (!isChanged && begun.isEmpty()) {
        return Optional.empty();
      }
      Map<NodePlan, PersistentVolumeClaim> moving = new LinkedHashMap<>();
      claims.stream()
          .filter(claim ->
              (claim.isMarkedForDeletion() && givenUp.contains(claim.getMetadata().getUid()))
                  || differs(claim, goal))
          // A claim that is being deleted would end with any eviction of its pod.
          .sorted(
              Comparator.comparing((PersistentVolumeClaim claim) -> !claim.isMarkedForDeletion())
                  .thenComparingInt(this::ordinal))
          .forEach(claim -> moving.put(nodes.nodes().get(ordinal(claim)), claim));
      return Optional.of(
          new VolumeMove(nodes, set, moving, classes, goal, begun.equals(Optional.of(goal))));
    }

    private boolean differs(PersistentVolumeClaim claim, VolumeGoal goal) {
      boolean expands =
          bytes(claim) < goal.bytes()
              && former.bytes != goal.bytes()
              && observed.like(set).isPresent()
              && !classes.preventExpansion(claim);
      return !goal.acceptsClassOf(claim) || (bytes(claim) != goal.bytes() && !expands);
    }

    private int ordinal(PersistentVolumeClaim claim) {
      return VolumeExpansion.ordinal(set, template(set), claim).orElseThrow();
    }
  }
}
