package dev.slipway.kubernetes.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Browser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the HTML file of changes in a browser. */
@Tag("thorough")
class ChangesHtmlTest {
  private static final String MARKUP = "<img src=x onerror=alert(1)>";

  @Test
  void showsChangesAsFile(@TempDir Path folder) throws Exception {
    Changes changes =
        new Changes(
            List.of(
                new Step(
                    Step.Kind.RESTART,
                    "brokers",
                    List.of(
                        new Changes.Change(Changes.Action.RESTART, "Pod shop-broker-0", MARKUP)))),
            new Summary(List.of(), 0, List.of(), "", List.of(), List.of()),
            List.of());
    try (Browser browser = new Browser()) {
      browser.open(
          Files.writeString(folder.resolve("changes.html"), changes.toHtml()).toUri().toString());

      assertThat(browser.evaluate("document.body.innerText"))
          .containsSubsequence(
              "restart brokers", Step.Kind.RESTART.risk(), "restart Pod shop-broker-0: " + MARKUP);
      assertThat(browser.evaluate("document.querySelectorAll('[src], [href], script').length"))
          .isEqualTo("0");
    }
  }
}
