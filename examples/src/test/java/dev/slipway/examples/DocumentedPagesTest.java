package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Tests the length of the pages, and their index. */
class DocumentedPagesTest {
  private static final Pattern WORD = Pattern.compile("\\S+");
  private static final String INDEX = "docs/README.md";

  /** The pages in which readers look up one entry. */
  private static final Set<String> REFERENCES =
      Set.of("docs/CHANGELOG.md", "docs/problems.md", "docs/properties.md");

  @Test
  void keepsEachPageShort() throws IOException {
    assertThat(DocumentedCode.documents())
        .filteredOn(page -> !REFERENCES.contains(page.name()))
        .filteredOn(page -> words(page) > (page.name().equals("README.md") ? 1_300 : 1_500))
        .extracting(page -> page.name() + ": " + words(page))
        .as("Pages with too many words. Split them by topic, and keep their sentences")
        .isEmpty();
  }

  @Test
  void listsEachPageInIndex() throws IOException {
    List<String> links =
        DocumentedCode.documents().stream()
            .map(Document::name)
            .filter(name -> name.matches("docs/[^/]+") && !name.equals(INDEX))
            .map(name -> "](" + name.substring("docs/".length()) + ")")
            .toList();

    assertThat(Files.readString(DocumentedCode.ROOT.resolve(INDEX))).contains(links);
  }

  private static long words(Document page) {
    return WORD.matcher(page.text()).results().count();
  }
}
