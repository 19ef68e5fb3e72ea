package dev.slipway.kubernetes.change;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.change.detail.Cause;
import dev.slipway.kubernetes.internal.change.detail.ChangeDetails;
import dev.slipway.kubernetes.internal.change.detail.ChangeReason;
import dev.slipway.kubernetes.internal.change.detail.ChangeSubject;
import dev.slipway.kubernetes.internal.change.detail.Essentials;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a line for each change. Of many similar ones, only the first few and the {@link
 * Essentials}.
 */
final class ChangeLines {
  private static final int MAX_SIMILAR = 5;
  static final int MAX_WIDTH = 120;

  private boolean hasOmitted;

  /** Checks whether the lines so far have left out changes or causes. */
  boolean hasOmitted() {
    return hasOmitted;
  }

  /** Returns lines with the whole reasons. */
  Stream<String> withReasons(Stream<ChangeLine> changes) {
    return lines(
        changes,
        line ->
            heading(line)
                + (line.action() == Action.CREATE && isOfMissingObject(line)
                    ? ""
                    : ": " + line.change().why()));
  }

  private static boolean isOfMissingObject(ChangeLine line) {
    return line.details().has(ChangeReason.MISSING)
        || line.details().has(ChangeReason.RESOURCE_MISSING);
  }

  /** Returns lines for Kubernetes objects, each with the first fields that change. */
  Stream<String> ofObjects(Stream<ChangeLine> changes) {
    return lines(
        groups(changes, ChangeLines::mergeKey).flatMap(this::merged),
        line -> {
          if (isObvious(line)) {
            return heading(line);
          }
          return line.details().isEssential()
              ? heading(line)
                  + (line.causes().isEmpty() ? "" : ": " + Cause.fullText(line.causes()))
              : withCauses(heading(line), line.causes());
        });
  }

  private static Object mergeKey(ChangeLine line) {
    return line.action() == Action.PATCH && !line.hasEssentials() ? line.causes() : line.change();
  }

  /** Returns one change in place of many equal patches, such as those of a label. */
  private Stream<ChangeLine> merged(List<ChangeLine> equal) {
    if (equal.size() <= MAX_SIMILAR || equal.get(0).hasEssentials()) {
      return equal.stream();
    }
    hasOmitted = true;
    ChangeLine first = equal.get(0);
    String objects = equal.size() + " objects (" + first.change().object() + ", …)";
    return Stream.of(
        new ChangeLine(
            first.step(),
            new Change(first.action(), objects, first.change().why()),
            new ChangeDetails(new ChangeSubject.Named("objects", objects), first.causes(), false)));
  }

  /** Checks whether the sign says enough. */
  private static boolean isObvious(ChangeLine line) {
    return (line.action() == Action.CREATE || line.action() == Action.REMOVE)
        && !line.details().has(ChangeReason.DESCRIBED)
        && line.causes().stream().noneMatch(Cause::isConsequence);
  }

  private Stream<String> lines(Stream<ChangeLine> changes, Function<ChangeLine, String> text) {
    return groups(changes, line -> List.of(line.action(), line.subject().group()))
        .flatMap(similar -> first(similar, ChangeLine::hasEssentials, text));
  }

  private static String heading(ChangeLine line) {
    return switch (line.action()) {
          case CREATE -> "+ ";
          case PATCH -> "~ ";
          case REMOVE -> "- ";
          case REFUSE -> "! ";
          case RESTART -> "restart ";
          case KEEP -> "keep ";
        }
        + line.change().object();
  }

  /**
   * Appends the causes that fit into a line, at least one, and all essential ones. The consequences
   * follow.
   */
  String withCauses(String heading, List<Cause> causes) {
    Map<String, Boolean> isEssential = new LinkedHashMap<>();
    causes.stream()
        .filter(cause -> !cause.isConsequence())
        .forEach(cause ->
            isEssential.merge(cause.brief(), Essentials.include(cause), Boolean::logicalOr));
    StringBuilder line = new StringBuilder(heading);
    boolean isCut = false;
    for (Map.Entry<String, Boolean> text : isEssential.entrySet()) {
      boolean isFirst = line.length() == heading.length();
      String next = (isFirst ? ": " : ", ") + text.getKey();
      if (isFirst || text.getValue() || (!isCut && line.length() + next.length() <= MAX_WIDTH)) {
        line.append(next);
      } else {
        isCut = true;
      }
    }
    hasOmitted |= isCut;
    return line + (isCut ? ", …" : "") + Cause.consequences(causes);
  }

  /** Groups items by a key, in the order of the first item of each group. */
  static <T> Stream<List<T>> groups(Stream<T> items, Function<T, Object> key) {
    return items
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  /**
   * Returns the lines of the essential items and of the first other ones, and then the number of
   * the rest, unless that saves no line.
   */
  <T> Stream<String> first(List<T> items, Predicate<T> isEssential, Function<T, String> line) {
    long others = items.stream().filter(isEssential.negate()).count();
    if (others <= MAX_SIMILAR + 1) {
      return items.stream().map(line);
    }
    hasOmitted = true;
    List<String> lines = new ArrayList<>();
    int seen = 0;
    for (T item : items) {
      if (isEssential.test(item) || seen++ < MAX_SIMILAR) {
        lines.add(line.apply(item));
      }
    }
    lines.add("  … and " + (others - MAX_SIMILAR) + " more");
    return lines.stream();
  }
}
