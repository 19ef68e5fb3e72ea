package dev.slipway.kubernetes.change;

import java.util.List;
import java.util.stream.Stream;

/**
 * The overview of a change, for its approval.
 *
 * @param specification the options that differ from the deployed specification, with both values
 *     and without secrets
 * @param restarts the number of pods that Slipway restarts at least once. Under Strimzi it is 0,
 *     since the operator decides.
 * @param risks the consequences that somebody should approve
 * @param approval a digest of the change and of the state that it begins with, for {@code
 *     KubernetesTarget.deployApproved}; empty if the change is not from its {@code diff}
 */
public record Summary(List<String> specification, int restarts, List<Risk> risks, String approval) {
  static final Summary NONE = new Summary(List.of(), 0, List.of(), "");

  /** Copies the lists. */
  public Summary {
    specification = List.copyOf(specification);
    risks = List.copyOf(risks);
  }

  /** Checks whether the change has a risk of this kind. */
  public boolean has(Risk.Kind kind) {
    return risks.stream().anyMatch(risk -> risk.kind() == kind);
  }

  List<String> lines() {
    return Stream.of(
            specification.stream(),
            Stream.of("pods that restart: " + restarts).filter(line -> restarts > 0),
            risks.stream().map(Risk::toString))
        .flatMap(lines -> lines)
        .toList();
  }

  /** Returns a line for each option, one for the restarts, and one for each risk. */
  @Override
  public String toString() {
    return String.join("\n", lines());
  }
}
