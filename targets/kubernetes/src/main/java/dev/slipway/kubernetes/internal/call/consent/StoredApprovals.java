package dev.slipway.kubernetes.internal.call.consent;

import dev.slipway.core.internal.change.Delta;
import dev.slipway.core.internal.change.Subject;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.call.changeset.ChangeRisk;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import dev.slipway.kubernetes.internal.call.state.StoredApproval;
import dev.slipway.kubernetes.internal.call.state.Unfinished;
import dev.slipway.kubernetes.internal.change.risk.RiskCode;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides whether the approval of an interrupted deployment holds for the changes that remain. It
 * holds for the same goal, as long as no other caller has changed the specification, and no risk
 * has appeared that would have stopped the deployment or that undoes a later change by hand.
 */
public final class StoredApprovals {
  /** The kinds of risks at which a deployment stops, unless its caller has accepted them. */
  public static final Set<Risk.Kind> STOPPING =
      Set.of(Risk.Kind.DELETES_DATA, Risk.Kind.IRREVERSIBLE, Risk.Kind.UNDOES_PATCH);

  private StoredApprovals() {}

  /**
   * Returns what a deployment of some changes stores. It has digests only if a stored approval
   * holds for these changes.
   *
   * @param goalParts identify the specification after all stages, and the patches
   * @param unspecified the parts of the risks that don't follow from the specification
   */
  public static StoredApproval of(
      List<String> goalParts,
      Optional<ClusterState> state,
      List<ChangeRisk> risks,
      List<ChangeRisk> unspecified) {
    return of(
        goalParts,
        state,
        StateValues.of(state).read(StateField.UNFINISHED).flatMap(Unfinished::approval),
        risks,
        unspecified);
  }

  /**
   * Returns what a call stores.
   *
   * @param interrupted the approval that the state has for an interrupted call of the same kind
   */
  public static StoredApproval of(
      List<String> goalParts,
      Optional<ClusterState> state,
      Optional<StoredApproval> interrupted,
      List<ChangeRisk> risks,
      List<ChangeRisk> unspecified) {
    String goal = ValueDigests.digest(goalParts);
    Set<String> listed =
        risks.stream()
            .flatMap(risk -> Stream.concat(Stream.of(risk.code().name()), parts(risk, any -> true)))
            .collect(Collectors.toCollection(TreeSet::new));
    Optional<StoredApproval> begun =
        interrupted
            .filter(stored ->
                stored.goal().equals(goal)
                    && stored.states().contains(state.orElseThrow().digest()))
            .filter(stored -> stored.risks().containsAll(needed(risks, unspecified)));
    begun.ifPresent(stored -> listed.addAll(stored.risks()));
    return new StoredApproval(
        begun.map(StoredApproval::digests).orElse(Set.of()), goal, Set.of(), listed);
  }

  /** Returns the digests that a stored approval must have. */
  private static Set<String> needed(List<ChangeRisk> risks, List<ChangeRisk> unspecified) {
    Set<String> needed = new HashSet<>();
    for (ChangeRisk risk : risks) {
      if (STOPPING.contains(risk.kind())) {
        needed.add(risk.code().name());
        // A deployment itself gives topics values of their own, which it deletes at its end.
        parts(
                risk,
                delta ->
                    risk.code() == RiskCode.DELETED_RECORDS
                        && delta.subject() instanceof Subject.Topic
                        && delta.after().isPresent())
            .forEach(needed::add);
      }
    }
    for (ChangeRisk risk : unspecified) {
      needed.add(risk.code().name());
      parts(risk, any -> true).forEach(needed::add);
    }
    return needed;
  }

  /** Returns a digest of each of some values in Kafka that cause a risk. */
  private static Stream<String> parts(ChangeRisk risk, Predicate<Delta> which) {
    return risk.deltas().stream()
        .filter(which.and(delta -> !(delta.subject() instanceof Subject.Options)))
        .map(delta ->
            ValueDigests.digest(
                risk.code(),
                ValueDigests.of(delta.subject(), delta.path()),
                risk.code() == RiskCode.DELETED_RECORDS ? delta.before().orElse("") : ""));
  }

  /** Returns the kinds of the risks that an approval has. */
  public static Set<Risk.Kind> kinds(StoredApproval approval) {
    return Stream.of(RiskCode.values())
        .filter(code -> approval.risks().contains(code.name()))
        .map(RiskCode::kind)
        .collect(Collectors.toSet());
  }
}
