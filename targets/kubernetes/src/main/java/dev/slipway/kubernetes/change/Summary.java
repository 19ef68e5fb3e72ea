package dev.slipway.kubernetes.change;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.kubernetes.internal.change.detail.DetailedList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The overview of a change, for its approval.
 *
 * @param specification the options that differ from the deployed specification, with both values
 *     and without secrets; for a new cluster, its parts
 * @param restarts the number of pods that Slipway restarts at least once. Under Strimzi it is 0,
 *     since the operator decides.
 * @param risks the consequences that somebody should approve
 * @param approval a digest of the change and of the state that it begins with, for {@code
 *     KubernetesTarget.deployApproved}; empty if the change is not from its {@code diff}
 * @param notCompared the parts of the running cluster that couldn't be read, each with the reason.
 *     A deployment may change them without a step or a risk.
 * @param values the options, settings, permissions and fields that change, each with both values
 * @param kept the manual changes that stay, since undoing them would delete records or remove a
 *     denial. Each has the present value, and the specified one in place of the planned one.
 * @param unrequestedRisks the parts of the risks that follow neither from a change of the
 *     specification since the last finished change, nor from an option of the target. Accepting
 *     their kind doesn't cover them; the approval does.
 * @param approved whether the change is what remains of an interrupted {@code deployApproved},
 *     whose approval still holds for it
 */
public record Summary(
    List<String> specification,
    int restarts,
    List<Risk> risks,
    String approval,
    List<String> notCompared,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<ChangedValue> values,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<ChangedValue> kept,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<Risk> unrequestedRisks,
    boolean approved) {

  /** Creates the summary of a change that meets no manual changes. */
  public Summary(
      List<String> specification,
      int restarts,
      List<Risk> risks,
      String approval,
      List<String> notCompared,
      List<ChangedValue> values) {
    this(
        specification, restarts, risks, approval, notCompared, values, List.of(), List.of(), false);
  }

  /** Copies the lists. */
  public Summary {
    specification = DetailedList.copyOf(specification);
    risks = DetailedList.copyOf(risks);
    notCompared = List.copyOf(notCompared);
    values = List.copyOf(values);
    kept = List.copyOf(kept);
    unrequestedRisks = List.copyOf(unrequestedRisks);
  }

  /** Checks whether the change has a risk of this kind. */
  public boolean has(Risk.Kind kind) {
    return risks.stream().anyMatch(risk -> risk.kind() == kind);
  }

  /** Returns a line for each manual change that stays. */
  Stream<String> keptLines() {
    return kept.stream()
        .map(value ->
            PrintableText.escaped(
                value.object()
                    + " "
                    + value.path()
                    + ": "
                    + value.before().orElse("(none)")
                    + value
                        .after()
                        .map(specified -> " (specified: " + specified + ")")
                        .orElse("")));
  }

  List<String> lines() {
    return Stream.of(
            risks.stream().map(Risk::toString),
            specification.stream(),
            Stream.of("pods that restart: " + restarts).filter(line -> restarts > 0),
            notCompared.stream().map(part -> "not compared: " + part),
            keptLines().map(line -> "kept: " + line))
        .flatMap(lines -> lines)
        .toList();
  }

  /**
   * Returns a line for each risk and each option, one for the restarts, and one for each part that
   * wasn't compared or is kept.
   */
  @Override
  public String toString() {
    return String.join("\n", lines());
  }
}
