package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that javadoc begins with a verb or a noun, so that its first sentence can be understood
 * alone.
 */
class CommentsTest {
  private static final Pattern REFUSED =
      Pattern.compile(
          "/\\*\\*\\s*(?:\\*\\s*)?(?:All that|As (?:above|in)|How|Of|One (?:of|that)|Same|Such|That"
              + "|The same|Those|What|When|Where|Whether|Which|Who|Why)\\b.*");

  @Test
  void beginsWithVerbOrNoun() {
    List<Codebase.Source> sources = Codebase.sources().toList();

    assertThat(sources).hasSizeGreaterThan(500);
    assertThat(
            sources.stream()
                .flatMap(source ->
                    REFUSED
                        .matcher(source.text())
                        .results()
                        .map(comment -> source.className() + ": " + comment.group())))
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"/** Of a broker. */", "/**\n   * Whether it is ready.\n   */"})
  void findsOtherBeginnings(String comment) {
    assertThat(comment).containsPattern(REFUSED);
  }
}
