package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.json.SpecJson;
import dev.slipway.core.model.ClusterSpec;
import java.io.IOException;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * Tests that the JSON specifications of the documentation can be read and have no unknown
 * properties.
 */
class DocumentedJsonTest {
  private static final Pattern SPECIFICATION =
      Pattern.compile("```json\\n(\\{\\s*\"apiVersion\".*?)```", Pattern.DOTALL);

  @Test
  void parsesEverySpecification() throws IOException {
    SpecJson json = SpecJson.create();
    List<String> documents =
        DocumentedCode.documents().stream()
            .flatMap(page -> SPECIFICATION.matcher(page.text()).results())
            .map(MatchResult::group)
            .map(block -> block.substring("```json\n".length(), block.length() - "```".length()))
            .toList();

    assertThat(documents)
        .isNotEmpty()
        .allSatisfy(document -> {
          ClusterSpec spec = json.read(document);
          assertThat(json.read(json.write(spec))).isEqualTo(spec);
        });
  }
}
