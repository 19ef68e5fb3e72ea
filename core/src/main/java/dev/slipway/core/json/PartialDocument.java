package dev.slipway.core.json;

import dev.slipway.core.internal.advice.Spelling;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The part of a document with mistakes that could be read.
 *
 * @param tree the tree from which the specification was read
 * @param lines returns the lines of paths of the document
 */
record PartialDocument(
    ClusterSpec spec, EditedTree tree, Function<Collection<String>, Map<String, Integer>> lines) {

  /** A variable with a masked value, because of which every target refuses the specification. */
  private static final String GUARD = "DOCUMENT_HAS_MISTAKES";

  /** Returns the problems that remain when the mistakes are corrected, with their lines. */
  List<Problem> problems(Function<ClusterSpec, List<Problem>> check) {
    List<Problem> found;
    try {
      found = Spelling.withProperties(() -> check.apply(guarded()));
    } catch (InvalidPlanException e) {
      found = e.problems();
    }
    UnknownValues unknown = tree.unknownValues();
    return new SpecDocument(spec, tree.root(), paths -> tree.lines(paths, lines))
        .locate(
            found.stream()
                .filter(problem -> !problem.place().contains(GUARD) && !unknown.affect(problem))
                .toList());
  }

  private ClusterSpec guarded() {
    PodSpec pod = spec.kafka().pod().toBuilder().environment(GUARD, Secrets.MASK).build();
    KafkaSpec kafka = spec.kafka().toBuilder().pod(pod).build();
    return spec.toBuilder().kafka(kafka).build();
  }
}
