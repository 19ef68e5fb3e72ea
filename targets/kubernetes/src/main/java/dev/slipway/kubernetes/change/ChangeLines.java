package dev.slipway.kubernetes.change;

import dev.slipway.kubernetes.change.Changes.Action;
import dev.slipway.kubernetes.change.Changes.Change;
import dev.slipway.kubernetes.internal.detail.Cause;
import dev.slipway.kubernetes.internal.detail.ChangeDetails;
import dev.slipway.kubernetes.internal.detail.ChangeReason;
import dev.slipway.kubernetes.internal.detail.ChangeSubject;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Renders a line for each change, but only the first few of many similar changes. */
final class ChangeLines {
  private static final int MAX_SIMILAR = 5;
  private static final int MAX_WIDTH = 120;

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
        groups(changes, line -> line.action() == Action.PATCH ? line.causes() : line.change())
            .flatMap(this::merged),
        line -> isObvious(line) ? heading(line) : withCauses(heading(line), line.causes()));
  }

  /** Returns one change in place of many equal patches, such as those of a label. */
  private Stream<ChangeLine> merged(List<ChangeLine> equal) {
    if (equal.size() <= MAX_SIMILAR) {
      return equal.stream();
    }
    hasOmitted = true;
    ChangeLine first = equal.get(0);
    String objects = equal.size() + " objects (" + first.change().object() + ", …)";
    return Stream.of(
        new ChangeLine(
            first.step(),
            new Change(first.action(), objects, first.change().why()),
            new ChangeDetails(new ChangeSubject.Named("objects", objects), first.causes())));
  }

  /** Checks whether the sign says enough. */
  private static boolean isObvious(ChangeLine line) {
    return (line.action() == Action.CREATE || line.action() == Action.REMOVE)
        && !line.details().has(ChangeReason.DESCRIBED)
        && line.causes().stream().noneMatch(Cause::isConsequence);
  }

  private Stream<String> lines(Stream<ChangeLine> changes, Function<ChangeLine, String> text) {
    return groups(changes, line -> List.of(line.action(), line.subject().group()))
        .flatMap(similar -> first(similar, text));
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

  /** Appends the causes that fit into a line, at least one, and then the consequences. */
  String withCauses(String heading, List<Cause> causes) {
    List<String> texts =
        causes.stream()
            .filter(cause -> !cause.isConsequence())
            .map(Cause::brief)
            .distinct()
            .toList();
    StringBuilder line = new StringBuilder(heading);
    for (int i = 0; i < texts.size(); i++) {
      String next = (i == 0 ? ": " : ", ") + texts.get(i);
      if (i > 0 && line.length() + next.length() > MAX_WIDTH) {
        hasOmitted = true;
        line.append(", …");
        break;
      }
      line.append(next);
    }
    return line + Cause.consequences(causes);
  }

  /** Groups items by a key, in the order of the first item of each group. */
  static <T> Stream<List<T>> groups(Stream<T> items, Function<T, Object> key) {
    return items
        .collect(Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList()))
        .values()
        .stream();
  }

  /** Returns the lines of the first items and the number of the others, unless that saves none. */
  <T> Stream<String> first(List<T> items, Function<T, String> line) {
    if (items.size() <= MAX_SIMILAR + 1) {
      return items.stream().map(line);
    }
    hasOmitted = true;
    return Stream.concat(
        items.stream().limit(MAX_SIMILAR).map(line),
        Stream.of("  … and " + (items.size() - MAX_SIMILAR) + " more"));
  }
}
