package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.it.arch.Codebase.Source;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Tests that no code decides by a text that Slipway has written for people, which can change at any
 * time. It finds two forms: a search for words that another literal of the code has, and a search
 * in the result of an accessor such as {@code fix()}.
 */
class TextInspectionTest {
  private static final String LITERAL = "\"((?:[^\"\\\\\\n]++|\\\\.)*+)\"";
  private static final String SEARCH =
      "\\.(?:contains|startsWith|endsWith|equals|matches|indexOf|lastIndexOf"
          + "|replace|replaceAll|replaceFirst|split)\\(\\s*";
  private static final Pattern ANY_LITERAL = Pattern.compile(LITERAL);
  private static final Pattern SEARCH_FOR_LITERAL = Pattern.compile(SEARCH + LITERAL);
  private static final Pattern WORDS = Pattern.compile("[a-z] [a-z]|[a-z] $|^ [a-z]");
  private static final Pattern SEARCH_IN_TEXT =
      Pattern.compile(
          "\\b(?:(?:because|expectation|fix|why)(?:\\(\\))?"
              + "|(?:cause|description|detail|explain|message|reason|seen|title)\\(\\))\\s*"
              + SEARCH);

  /** The classes that may search texts, each with its reason. */
  private static final Map<String, String> EXCEPTIONS =
      Map.ofEntries(
          Map.entry("Expectations", "the final period is in the contract of public records"),
          Map.entry("Causes", "compares a public record with the constant that a probe put there"),
          Map.entry("LogErrorDiagnosis", "reads the log of a pod, which can be of any version"),
          Map.entry("TopologyTable", "the demo reads a result with only the public API"),
          Map.entry("StatusView", "compares the name of a probe"),
          Map.entry("Manifests", "finds an element of its own list"),
          Map.entry("ReleaseFindings", "fills in a template"),
          Map.entry("StartScript", "edits a script"),
          Map.entry("MetricsRules", "edits a file of rules"),
          Map.entry("Completion", "reads a reason of the Strimzi operator"),
          Map.entry("TopicValidation", "reads the name of an exception of Kafka"),
          Map.entry("PodCreationFailure", "reads an event of Kubernetes"),
          Map.entry("PortTakenException", "reads a message of the operating system"),
          Map.entry("QuorumWait", "reads a response of ZooKeeper"),
          Map.entry("ServerStatus", "reads a response of ZooKeeper"));

  @Test
  void decidesByDataAndNotByOwnTexts() {
    Map<String, List<String>> found = searches(Codebase.sources().toList());
    Set<String> listed = EXCEPTIONS.keySet();

    assertThat(found.keySet())
        .as("classes that search texts; remove the others from the exceptions")
        .containsAll(listed);
    listed.forEach(found::remove);
    assertThat(found)
        .as(
            "searches in Slipway's own texts (expected: none). Decide by a type, a code or an enum."
                + " If the text is another program's, add the class to EXCEPTIONS")
        .isEmpty();
  }

  @Test
  void findsBothForms() {
    List<Source> sources =
        List.of(
            new Source("a.Writer", "return \"topics, since no broker is ready\";"),
            new Source("a.Words", "return part.endsWith(\"no broker is ready\");"),
            new Source("a.Accessor", "return problem.fix()\n  .contains(CALL);"),
            new Source("a.OfKafka", "return e.getMessage().contains(\"marked for deletion\");"),
            new Source("a.Name", "return name.startsWith(\"topics\");"));

    assertThat(searches(sources)).containsOnlyKeys("Words", "Accessor");
  }

  /** Returns the searches, by the simple names of their classes. */
  private static Map<String, List<String>> searches(List<Source> sources) {
    String written =
        sources.stream()
            .map(source -> SEARCH_FOR_LITERAL.matcher(source.text()).replaceAll(""))
            .flatMap(text -> ANY_LITERAL.matcher(text).results())
            .map(literal -> literal.group(1))
            .collect(Collectors.joining("\n"));
    Map<String, List<String>> found = new TreeMap<>();
    for (Source source : sources) {
      List<String> searches =
          Stream.concat(
                  SEARCH_FOR_LITERAL
                      .matcher(source.text())
                      .results()
                      .filter(search -> WORDS.matcher(search.group(1)).find())
                      .filter(search -> written.contains(search.group(1))),
                  SEARCH_IN_TEXT.matcher(source.text()).results())
              .map(MatchResult::group)
              .toList();
      if (!searches.isEmpty()) {
        found.put(source.className().replaceFirst(".*\\.", ""), searches);
      }
    }
    return found;
  }
}
