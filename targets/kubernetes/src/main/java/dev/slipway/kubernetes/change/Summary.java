package dev.slipway.kubernetes.change;

import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import dev.slipway.kubernetes.internal.detail.DetailedList;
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
 */
public record Summary(
    List<String> specification,
    int restarts,
    List<Risk> risks,
    String approval,
    List<String> notCompared,
    @JsonSetter(nulls = Nulls.AS_EMPTY) List<ChangedValue> values) {
  static final Summary NONE = new Summary(List.of(), 0, List.of(), "");

  /** Creates the summary of a change for which everything was compared. */
  public Summary(List<String> specification, int restarts, List<Risk> risks, String approval) {
    this(specification, restarts, risks, approval, List.of());
  }

  /** Creates a summary without values. */
  public Summary(
      List<String> specification,
      int restarts,
      List<Risk> risks,
      String approval,
      List<String> notCompared) {
    this(specification, restarts, risks, approval, notCompared, List.of());
  }

  /** Copies the lists. */
  public Summary {
    specification = DetailedList.copyOf(specification);
    risks = DetailedList.copyOf(risks);
    notCompared = List.copyOf(notCompared);
    values = List.copyOf(values);
  }

  /** Checks whether the change has a risk of this kind. */
  public boolean has(Risk.Kind kind) {
    return risks.stream().anyMatch(risk -> risk.kind() == kind);
  }

  List<String> lines() {
    return Stream.of(
            risks.stream().map(Risk::toString),
            specification.stream(),
            Stream.of("pods that restart: " + restarts).filter(line -> restarts > 0),
            notCompared.stream().map(part -> "not compared: " + part))
        .flatMap(lines -> lines)
        .toList();
  }

  /**
   * Returns a line for each risk and each option, one for the restarts, and one for each part that
   * wasn't compared.
   */
  @Override
  public String toString() {
    return String.join("\n", lines());
  }
}
