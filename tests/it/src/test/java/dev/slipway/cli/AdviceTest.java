package dev.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.json.SpecJson;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import picocli.CommandLine;

/** Checks that a user of the command can follow each advice of the modules in its jar. */
class AdviceTest {
  private static final Path ROOT = Path.of("../..");

  /** The modules of the jar. Of the module for Strimzi, the command uses only the reader. */
  private static final List<String> SOURCES =
      List.of(
          "core",
          "exposure",
          "mesh-istio",
          "mesh-osm",
          "operations/backup",
          "operations/monitoring",
          "operations/tls",
          "operations/verify",
          "targets/kubernetes",
          "targets/kubernetes-agent",
          "targets/strimzi/src/main/java/dev/slipway/strimzi/internal/reading");

  private static final Pattern TOKEN =
      Pattern.compile(
          "(?s)/\\*.*?\\*/|//[^\n]*+|'\\\\?.'|\"\"\".*?\"\"\"|\"(?:[^\"\\\\]++|\\\\.)*+\"");
  private static final Pattern CALL = Pattern.compile("(?<![\\w\\\\%])([a-z]\\w+)\\(");
  private static final Pattern TYPE =
      Pattern.compile(
          "\\b((?:Kubernetes|Embedded|Strimzi)Target|Risk\\.Kind|DSL|StrimziResources)\\b");

  @Test
  void namesJavaOnlyWhereCommandCannotReach() throws IOException {
    Set<String> api = new HashSet<>();
    try (Stream<Path> texts = Files.list(Path.of("src/test/resources/api"))) {
      texts.forEach(text -> groups(CALL, read(text)).forEach(api::add));
    }
    Map<String, Set<String>> found = new TreeMap<>();
    for (Path file : sources()) {
      String literals =
          TOKEN
              .matcher(read(file))
              .results()
              .map(MatchResult::group)
              .filter(token -> token.startsWith("\"") && !token.startsWith("\"\"\""))
              .collect(Collectors.joining());
      Stream.concat(groups(CALL, literals).filter(api::contains), groups(TYPE, literals))
          .forEach(name ->
              found
                  .computeIfAbsent(
                      file.getFileName().toString().replace(".java", ""), any -> new TreeSet<>())
                  .add(name));
    }

    assertThat(
            found.entrySet().stream()
                .map(one -> one.getKey() + " " + String.join(" ", one.getValue())))
        .as("Name an Option or an Operation in place of Java, or list the class in java-advice.txt")
        .containsExactlyInAnyOrderElementsOf(
            read(Path.of("src/test/resources/java-advice.txt"))
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList());
  }

  @Test
  void storesNoSpellingInConstant() throws IOException {
    Pattern constant =
        Pattern.compile(
            "static final [^;(=]+=[^;]*(\\+ (Option|Operation)\\.[A-Z]|(Option|Operation)\\.[A-Z_]+\\s*(\\+|\\.toString))");

    assertThat(sources())
        .as("A constant would keep the spelling of its first reader; use a method")
        .noneMatch(file -> constant.matcher(TOKEN.matcher(read(file)).replaceAll("")).find());
  }

  @Test
  void hasPropertyForEachOption() throws IOException {
    Set<String> properties = new HashSet<>();
    new ObjectMapper()
        .readTree(SpecJson.schema())
        .findValues("properties")
        .forEach(object -> object.fieldNames().forEachRemaining(properties::add));

    assertThat(
            Stream.of(Option.values())
                .flatMap(option ->
                    groups(
                        Pattern.compile("(\\w+): "),
                        option.form().template().replaceAll("\\$\\d", "…"))))
        .isSubsetOf(properties);
  }

  @ParameterizedTest
  @EnumSource
  void hasCommandOrFlagForEachOperation(Operation operation) {
    CommandSpelling spelling =
        new CommandSpelling(
            parser().parseArgs("diff", "a.yaml", "--context", "production").subcommand());
    spelling.setCluster("orders", "shop");
    spelling.setFile("a.yaml");

    String advice = spelling.toSpelling().applyTo(operation::toString);

    if (advice.startsWith("--")) {
      assertThat(parser().getSubcommands().values())
          .anyMatch(command -> command.getCommandSpec().findOption(advice) != null);
      return;
    }
    for (String line : advice.replace("`", "").split(" \\| ", -1)) {
      assertThat(line)
          .matches(
              "slipway (import PATH|list --context production|\\S+ (orders .*-n shop|a.yaml.*|-) --context production)");
      assertThat(
              parser()
                  .parseArgs(line.substring("slipway ".length()).split(" ", -1))
                  .hasSubcommand())
          .isTrue();
    }
  }

  private static CommandLine parser() {
    PrintWriter none = new PrintWriter(Writer.nullWriter());
    return new SlipwayCommand(
            new StandardStreams(InputStream.nullInputStream(), none, none, () -> false),
            new Cancellation())
        .commandLine(SlipwayCommand.NAMES);
  }

  private static Stream<String> groups(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(match -> match.group(1));
  }

  private static List<Path> sources() throws IOException {
    Set<Path> all = new TreeSet<>();
    for (String module : SOURCES) {
      try (Stream<Path> files =
          Files.walk(ROOT.resolve(module.contains("/src/") ? module : module + "/src/main/java"))) {
        files.filter(Files::isRegularFile).forEach(all::add);
      }
    }
    return List.copyOf(all);
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
