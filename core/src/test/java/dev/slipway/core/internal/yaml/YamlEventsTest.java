package dev.slipway.core.internal.yaml;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.snakeyaml.engine.v2.events.ScalarEvent;

class YamlEventsTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      quoteCharacter = '`',
      textBlock =
          """
          a:→b                              ; a,b
          a:→¶  b:→→c→¶→                    ; a,b,c
          🚀: "b→c"→# it's¶d:→'→'→          ; 🚀,b→c,d,→
          a:→b→c                            ; a,b→c
          a: &x→!!str→b¶→¶→# c¶d: e         ; a,b,d,e
          {¶→"a": {¶→→"b":→1¶→}¶}           ; a,b,1
          a: |→# c¶  b:→c¶  →d→¶e:→f        ; a,b:→c¶→d→¶,e,f
          a: |¶  →b¶  c:→d                  ; a,→b¶c:→d
          """)
  void acceptsTabsBetweenTokensAndKeepsThoseOfValues(String text, String values) {
    for (String lineBreak : List.of("\n", "\r\n")) {
      assertThat(values(text.replace('→', '\t').replace("¶", lineBreak)))
          .isEqualTo(values.replace('→', '\t').replace('¶', '\n'));
    }
  }

  @Test
  void refusesTabAsIndentation() {
    for (String text : List.of("a:\n\tb: c", "a:\n b: c\n\td: e", "a:\n \t- b")) {
      assertThatThrownBy(() -> values(text)).hasMessageContaining("TAB");
    }
  }

  @Test
  void readsSurrogatePairsAtEachBorderOfTheBuffer() {
    for (String start : List.of("", "a")) {
      String text = start + "🚀".repeat(900_000);

      assertThat(values(text).equals(text)).isTrue();
    }
  }

  @Test
  void limitsLengthOfValue() {
    String longest = "a".repeat(ValueTooLongException.MAX_CHARACTERS);

    assertThat(values("a: " + longest + "\nb: c").length()).isEqualTo(longest.length() + 6);
    assertThatThrownBy(() -> values(longest + longest)).isInstanceOf(ValueTooLongException.class);
  }

  private static String values(String text) {
    List<String> values = new ArrayList<>();
    new YamlEvents(text)
        .forEachRemaining(event -> {
          if (event instanceof ScalarEvent scalar) {
            values.add(scalar.getValue());
          }
        });
    return String.join(",", values);
  }
}
