package dev.slipway.core.internal.warning;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Formats warnings, so that thousands of one kind don't hide the others. */
public final class WarningTexts {
  private static final Pattern TOPIC =
      Pattern.compile("^(?:line \\d+, )?kafka\\.topics\\[([^]]*)]");
  private static final int MAX_TOPICS = 5;
  private static final int MAX_PER_CODE = 20;

  private WarningTexts() {}

  /**
   * Returns a text for each warning. Topics with the same warning share a text, and the texts of a
   * code are limited in number.
   */
  public static List<String> of(List<Problem> warnings) {
    Map<ProblemCode, Map<List<String>, List<Problem>>> codes = new LinkedHashMap<>();
    for (Problem warning : warnings) {
      codes
          .computeIfAbsent(warning.code(), code -> new LinkedHashMap<>())
          .computeIfAbsent(withoutTopic(warning), key -> new ArrayList<>())
          .add(warning);
    }
    List<String> texts = new ArrayList<>();
    codes.forEach((code, groups) -> {
      groups.values().stream().limit(MAX_PER_CODE).map(WarningTexts::text).forEach(texts::add);
      int more = groups.values().stream().skip(MAX_PER_CODE).mapToInt(List::size).sum();
      if (more > 0) {
        texts.add(
            "["
                + code.id()
                + "] and "
                + more
                + " more with this code; "
                + Operation.WARNINGS
                + " returns all");
      }
    });
    return texts;
  }

  /** Returns what is equal if several topics have the same warning, possibly with other values. */
  private static List<String> withoutTopic(Problem warning) {
    Matcher topic = TOPIC.matcher(warning.place());
    return topic.find()
        ? List.of(warning.place().substring(topic.end()), warning.expectation(), warning.fix())
        : List.of(warning.toString());
  }

  private static String text(List<Problem> same) {
    List<String> others =
        same.stream()
            .skip(1)
            .flatMap(warning -> TOPIC.matcher(warning.place()).results())
            .map(topic -> topic.group(1))
            .toList();
    return same.get(0)
        + (others.isEmpty() ? "" : "\n      also in topics: " + ShortList.of(others, MAX_TOPICS));
  }
}
