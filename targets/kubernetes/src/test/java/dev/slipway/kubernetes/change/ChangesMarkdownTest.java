package dev.slipway.kubernetes.change;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ChangesMarkdownTest {
  private static Changes changes(Changes.Action action, String option) {
    return new Changes(
        List.of(
            new Step(
                Step.Kind.OBJECTS, "", List.of(new Changes.Change(action, "Service a/b", "why")))),
        new Summary(List.of(option), 0, List.of(), "0a1b", List.of(), List.of()),
        List.of());
  }

  @Test
  void keepsValuesInsideBlockOfCode() {
    Changes changes = changes(Changes.Action.PATCH, "note: a\n````\n# Approved <img src=x> @all");

    assertThat(changes.toMarkdown())
        .isEqualTo(
            "### Changes without risks\n\n`````text\n" + changes + "\n`````\n\nApproval: `0a1b`\n");
  }

  @Test
  void offersNoApprovalOfRefusedChanges() {
    assertThat(changes(Changes.Action.REFUSE, "a").toMarkdown())
        .startsWith("### The changes would be refused")
        .doesNotContain("0a1b");
  }

  @Test
  void tellsIncompleteComparisonFromEmptyOne() {
    Summary incomplete = new Summary(List.of(), 0, List.of(), "0a1b", List.of("topics"), List.of());

    assertThat(
            new Changes(
                    List.of(),
                    new Summary(List.of(), 0, List.of(), "", List.of(), List.of()),
                    List.of())
                .toMarkdown())
        .startsWith("### Nothing to change");
    assertThat(new Changes(List.of(), incomplete, List.of()).toMarkdown())
        .startsWith("### The comparison is incomplete");
  }
}
