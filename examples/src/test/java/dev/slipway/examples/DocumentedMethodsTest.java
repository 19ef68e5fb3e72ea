package dev.slipway.examples;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.PodSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.UserSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.dsl.Sentence;
import java.io.IOException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that the reference tables list every method with which a specification is written. */
class DocumentedMethodsTest {
  /** A call in a code span of a table, such as {@code `topic("payments")`}. */
  private static final Pattern CALL = Pattern.compile("\\b(\\w+)\\(");

  private static final String NODES = "node-options.md";
  private static final String PODS = "pod-options.md";
  private static final String LAYOUT = "layout.md";

  static Stream<Arguments> tables() {
    return Stream.of(
        Arguments.of(Sentence.class, "specification.md", "## Cluster"),
        Arguments.of(LayoutSpec.Builder.class, LAYOUT, "## Names, folders and ports"),
        Arguments.of(SaslSpec.Builder.class, LAYOUT, "## Existing SASL users"),
        Arguments.of(ZooKeeperSpec.Builder.class, NODES, "## Nodes"),
        Arguments.of(KraftSpec.Builder.class, NODES, "## Nodes"),
        Arguments.of(KafkaSpec.Builder.class, NODES, "## Nodes"),
        Arguments.of(TopicSpec.Builder.class, NODES, "## Topics"),
        Arguments.of(ResourcesSpec.Builder.class, NODES, "## Nodes"),
        Arguments.of(PlacementSpec.Builder.class, PODS, "## Placement"),
        Arguments.of(PodSpec.Builder.class, PODS, "## Pods"),
        Arguments.of(UserSpec.Builder.class, "users-and-acls.md", "## Options of a user"));
  }

  @ParameterizedTest
  @MethodSource("tables")
  void listEveryBuilderMethod(Class<?> type, String page, String heading) throws IOException {
    List<String> lines = Files.readAllLines(Path.of("../docs", page));
    int begin = lines.indexOf(heading) + 1;
    assertThat(begin).as("%s in %s", heading, page).isPositive();
    Set<String> documented =
        lines.subList(begin, lines.size()).stream()
            .takeWhile(line -> !line.startsWith("## ") && !line.startsWith("### "))
            .filter(line -> line.startsWith("| `"))
            .flatMap(line -> CALL.matcher(line).results().map(call -> call.group(1)))
            .collect(Collectors.toSet());

    assertThat(type.getMethods())
        .extracting(Method::getName)
        .isNotEmpty()
        // The names of topics and users are arguments of the methods that add them.
        .filteredOn(name -> !Set.of("build", "deployTo", "name").contains(name))
        .isSubsetOf(documented);
  }
}
