package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.target.Deployment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the code of the documentation and of javadoc behaves as described. */
@Tag("thorough")
class DocumentedCodeExecutionTest {
  @TempDir static Path folder;

  @BeforeAll
  static void deploy() {
    SnippetContext.deployment = SnippetContext.target.deploy(SnippetContext.spec);
  }

  @AfterAll
  static void close() {
    Deployment deployed = SnippetContext.deployment;
    SnippetContext.deployment = new NotDeployed();
    deployed.close();
  }

  @TestFactory
  Stream<DynamicTest> runsCodeOfDocuments() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Document.Block block : DocumentedCode.blocks()) {
      Path classes = folder.resolve("document-" + tests.size());
      tests.add(
          DynamicTest.dynamicTest(
              block.snippet().place() + " (" + block.mode() + ")", () -> run(block, classes)));
    }
    assertThat(tests).hasSizeGreaterThan(14);
    return tests.stream();
  }

  private static void run(Document.Block block, Path classes) throws Throwable {
    Snippet snippet = block.snippet();
    switch (block.mode()) {
      case "run" -> snippet.run(classes);
      case "tested" -> snippet.test(classes);
      case "fails" ->
          assertThatThrownBy(() -> snippet.run(classes)).hasMessage(block.message().orElseThrow());
      default -> {
        // Nothing to run: DocumentedCodeTest compiles the block, or its source file is compiled
        // elsewhere.
      }
    }
  }

  @TestFactory
  Stream<DynamicTest> runsCodeOfJavadoc() throws IOException {
    List<Snippet> snippets =
        DocumentedCode.javadoc().stream()
            .filter(snippet -> snippet.hasTests() || !snippet.callsKubernetes())
            .toList();
    assertThat(snippets).hasSizeGreaterThan(14);
    return snippets.stream()
        .map(snippet ->
            DynamicTest.dynamicTest(
                snippet.place(),
                () -> {
                  Path classes = folder.resolve("javadoc-" + snippets.indexOf(snippet));
                  if (snippet.hasTests()) {
                    snippet.test(classes);
                  } else {
                    snippet.run(classes);
                  }
                }));
  }
}
