package dev.slipway.kubernetes.internal.change;

import dev.slipway.kubernetes.internal.detail.OptionChange;
import dev.slipway.kubernetes.internal.detail.ValueChange;
import java.util.List;

/**
 * The differences between two specifications.
 *
 * @param lines the entries of the summary, in which an added or removed part is one entry
 * @param values each option that differs
 */
public record OptionChanges(List<OptionChange> lines, List<ValueChange> values) {
  public static final OptionChanges NONE = new OptionChanges(List.of(), List.of());
}
