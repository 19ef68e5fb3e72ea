package dev.slipway.kubernetes.internal.render.image;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.user.ProviderTokens;
import dev.slipway.testing.Modules;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class NodeAgentTest {
  private static final String PACKAGE = "dev.slipway.kubernetes.internal.agent.";

  static List<String> classes() throws IOException {
    return NodeAgent.classes(List.of());
  }

  /** A JVM that can't load its agent doesn't start, and custom images may have Java 11. */
  @ParameterizedTest
  @MethodSource("classes")
  void isCompiledForJava11(String name) throws IOException {
    try (InputStream file = NodeAgent.class.getResourceAsStream("/" + AgentClasses.path(name))) {
      byte[] bytes = Objects.requireNonNull(file).readAllBytes();
      assertThat(Arrays.copyOf(bytes, 8)).endsWith(0, 55);
      assertThat(AgentClasses.read(name)).isEqualTo(bytes);
    }
  }

  /** A class that is loaded only by its name has to be an entry point. */
  @Test
  void packsEachClassOfAgent() throws IOException {
    Path sources =
        Modules.product().stream()
            .map(module -> module.resolve("src/main/java/" + PACKAGE.replace('.', '/')))
            .filter(Files::isDirectory)
            .findFirst()
            .orElseThrow();
    try (Stream<Path> files = Files.list(sources)) {
      assertThat(files.map(file -> PACKAGE + file.getFileName().toString().replace(".java", "")))
          .filteredOn(name -> !name.endsWith("package-info"))
          .containsExactlyInAnyOrderElementsOf(
              classes().stream().filter(name -> !name.contains("$")).toList());
    }
  }

  @Test
  void addsOnlyClassesThatHandlersOfTokensNeed() throws IOException {
    assertThat(NodeAgent.classes(NodeAgent.TOKEN_HANDLERS))
        .startsWith(classes().toArray(String[]::new))
        .containsAll(NodeAgent.TOKEN_HANDLERS)
        .contains(ProviderTokens.PACKAGE + "StaleKeysMetric")
        .doesNotContain(ProviderTokens.PACKAGE + "AllowedUrls")
        .doesNotHaveDuplicates();
  }
}
