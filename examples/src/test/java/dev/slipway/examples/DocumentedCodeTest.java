package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that all code in the README, in the guides and in javadoc compiles. */
class DocumentedCodeTest {
  @TestFactory
  Stream<DynamicTest> compiles(@TempDir Path folder) throws IOException {
    List<Snippet> snippets = new ArrayList<>(DocumentedCode.javadoc());
    for (Document.Block block : DocumentedCode.blocks()) {
      if (block.file().isEmpty()) {
        snippets.add(block.snippet());
      }
    }
    assertThat(snippets).hasSizeGreaterThan(28);
    return snippets.stream()
        .map(snippet ->
            DynamicTest.dynamicTest(
                snippet.place(),
                () -> snippet.compile(folder.resolve("of-" + snippets.indexOf(snippet)))));
  }

  @TestFactory
  Stream<DynamicTest> matchesSourceFile() throws IOException {
    List<DynamicTest> tests = new ArrayList<>();
    for (Document.Block block : DocumentedCode.blocks()) {
      block
          .file()
          .ifPresent(file ->
              tests.add(
                  DynamicTest.dynamicTest(
                      block.snippet().place(),
                      () ->
                          assertThat(
                                  unindented(Files.readString(DocumentedCode.ROOT.resolve(file))))
                              .contains(unindented(block.snippet().code())))));
    }
    assertThat(tests).isNotEmpty();
    return tests.stream();
  }

  private static String unindented(String code) {
    return code.strip().lines().map(String::strip).collect(Collectors.joining("\n"));
  }

  @Test
  void findsNoUnmarkedCodeInDocuments() throws IOException {
    assertThat(DocumentedCode.documents()).flatMap(Document::unmarked).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "As in\n\n    int brokers = 3;\n",
        "As in\n\n    void launch() {\n    }\n",
        "As in\n\n```java\nint brokers = 3;\n```\n",
        "As in\n\n```\nint brokers = 3;\n```\n",
        "<!-- seen -->\n```java\nint brokers = 3;\n```\n",
        "```text\nthree\n```\n\n```java\nint brokers = 3;\n```\n"
      })
  void detectsUnmarkedCode(String text) {
    assertThat(new Document("page", text).unmarked()).isNotEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"cluster().kraft().kafka(1).build();", "System.out.println(spec);"})
  void suppliesNothingToCodeOfPages(String code, @TempDir Path folder) throws IOException {
    new Snippet("javadoc", code, true).compile(folder);

    assertThatThrownBy(() -> new Snippet("page", code, false).compile(folder))
        .isInstanceOf(AssertionError.class);
  }

  @Test
  void findsNoUnsupportedJavadocBlock() throws IOException {
    assertThat(DocumentedCode.withOtherBlocks()).isEmpty();
  }
}
