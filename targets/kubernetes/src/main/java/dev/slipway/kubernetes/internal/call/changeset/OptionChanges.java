package dev.slipway.kubernetes.internal.call.changeset;

import dev.slipway.kubernetes.internal.change.detail.Essentials;
import dev.slipway.kubernetes.internal.change.detail.FieldPath;
import dev.slipway.kubernetes.internal.change.detail.OptionChange;
import dev.slipway.kubernetes.internal.change.detail.ValueChange;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The differences between two specifications.
 *
 * @param lines the entries of the summary, in which an added or removed part is one entry
 * @param values each option that differs
 */
public record OptionChanges(List<OptionChange> lines, List<ValueChange> values) {
  public static final OptionChanges NONE = new OptionChanges(List.of(), List.of());

  /** Adds the permissions of each new user or listener to its line. */
  public OptionChanges {
    lines = withPermissions(lines, values);
  }

  private static List<OptionChange> withPermissions(
      List<OptionChange> lines, List<ValueChange> values) {
    Map<FieldPath, List<ValueChange>> byElement =
        values.stream()
            .filter(value -> Essentials.concernsAccess(value.path()) && isSet(value))
            .collect(Collectors.groupingBy(value -> element(value.path())));
    return lines.stream()
        .map(line ->
            line instanceof OptionChange.OfPart part && part.isAdded()
                ? part.with(withoutName(part, byElement.getOrDefault(part.path(), List.of())))
                : line)
        .toList();
  }

  private static boolean isSet(ValueChange option) {
    return option.after().filter(value -> !value.text().equals("false")).isPresent();
  }

  /** Returns the outermost element of a list that has an option; the root if there is none. */
  private static FieldPath element(FieldPath option) {
    return option.first(
        IntStream.range(0, option.size()).filter(option::isElement).findFirst().orElse(-1) + 1);
  }

  private static List<ValueChange> withoutName(
      OptionChange.OfPart part, List<ValueChange> options) {
    return options.stream()
        .filter(option -> !option.path().equals(part.path().property("name")))
        .toList();
  }
}
