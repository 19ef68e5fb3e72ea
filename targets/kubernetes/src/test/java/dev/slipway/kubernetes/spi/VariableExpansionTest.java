package dev.slipway.kubernetes.spi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class VariableExpansionTest {
  private static final Pattern EXPANDED = Pattern.compile("\\$\\$|\\$\\(NAME\\)");

  /**
   * Expands a text by the documented rules of Kubernetes, in a container with the single variable
   * NAME.
   */
  private static String expand(String value) {
    return EXPANDED
        .matcher(value)
        .replaceAll(
            found -> Matcher.quoteReplacement(found.group().equals("$$") ? "$" : "its value"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"pa$$word", "$(NAME)", "$$(NAME)", "$$$", "$$$$x", "$(", "$(OTHER) $(NAME)$", ""})
  void restoresTextAfterExpansion(String text) {
    assertThat(expand(VariableExpansion.escape(text))).isEqualTo(text);
  }

  @Test
  void changesNoOtherText() {
    assertThat(VariableExpansion.escape("${HOME} US$ ^a$|b$ $x"))
        .isEqualTo("${HOME} US$ ^a$|b$ $x");
  }
}
