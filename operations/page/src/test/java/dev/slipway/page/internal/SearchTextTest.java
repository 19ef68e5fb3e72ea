package dev.slipway.page.internal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SearchTextTest {
  private static final String STORED = "{\"item\":\"Grüner  Tee\",\"sizes\":[1 ,2],\"count\":2}";
  private static final String INDENTED =
      """
      {
        "item": "Grüner  Tee",
        "sizes": [
          1,
          2
        ],
        "count": 2
      }\
      """;

  @Test
  void findsEveryPartOfOneFormInTheOther() {
    for (String copied : List.of(STORED, INDENTED, INDENTED.replace('\n', ' '))) {
      for (int from = 0; from < copied.length(); from++) {
        for (int to = from; to <= copied.length(); to++) {
          String part = copied.substring(from, to);
          assertThat(List.of(STORED, INDENTED)).as(part).allMatch(new SearchText(part)::isIn);
        }
      }
    }
  }

  @Test
  void ignoresCaseButNotTheSpaceBetweenWords() {
    assertThat(new SearchText("GRÜNER tee").isIn(STORED)).isTrue();
    assertThat(List.of("GrünerTee", "co unt", "\"count\": 3", ".*"))
        .noneMatch(text -> new SearchText(text).isIn(STORED));
  }
}
