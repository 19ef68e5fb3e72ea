package dev.slipway.it.parts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.slipway.testing.Modules;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Compares {@code .ci/parts} with the tests that JUnit discovers in all modules, and {@code
 * .ci/paths} with the files of the project.
 */
class PartsTest {
  private static final Path ROOT = Path.of("../..");
  private static final String TESTS = "/src/test/java/dev/slipway/";
  private static final Set<String> TAGS =
      Set.of("thorough", "api-server", "cluster", "mesh", "docker", "strimzi", "osm", "hosts-file");
  private static final Map<Path, List<DiscoveredMethod>> BY_MODULE = new TreeMap<>();

  private static List<Part> parts;
  private static List<PathRule> rules;
  private static List<DiscoveredMethod> tests;

  @BeforeAll
  static void discover() throws Exception {
    parts = Part.parse(Files.readString(ROOT.resolve(".ci/parts")));
    rules = PathRule.parse(Files.readString(ROOT.resolve(".ci/paths")));
    for (Path module : Modules.all()) {
      BY_MODULE.put(module, Discovery.ofModule(module));
    }
    tests = BY_MODULE.values().stream().flatMap(List::stream).toList();
  }

  @Test
  void selectsEveryTest() {
    assertThat(unselected(tests, parts))
        .as(
            "Tests that no part of the release selects. Correct their tags, or add them to .ci/parts")
        .isEmpty();
  }

  @Test
  void selectsTaggedTestOnceInRelease() {
    List<Predicate<DiscoveredMethod>> release = selections(parts, "release");

    assertThat(tests)
        .filteredOn(test -> !test.tags().isEmpty() && count(release, test) > 1)
        .as("Tests that several parts of the release select in .ci/parts")
        .isEmpty();
  }

  @Test
  void selectsTestsOfApiServerInPlainRun() {
    List<Predicate<DiscoveredMethod>> plain = selections(parts, "plain");

    assertThat(tests)
        .filteredOn(test -> test.tags().contains("api-server") && !test.has(Repeat.class))
        .isNotEmpty()
        .filteredOn(test -> count(plain, test) == 0)
        .as("Tests that the part api-server in .ci/parts lacks")
        .isEmpty();
  }

  @Test
  void hasNoPatternWithoutTests() {
    for (Part part : parts) {
      assertThat(part.patterns())
          .filteredOn(pattern ->
              tests.stream().noneMatch(part.withPatterns(pattern.replace("!", "")).selection()))
          .as("Patterns of the part %s in .ci/parts that match none of its tests", part.name())
          .isEmpty();
    }
  }

  @Test
  void usesTagsOnlyForNeeds() {
    assertThat(tests)
        .filteredOn(test -> !TAGS.containsAll(test.tags()))
        .as("Tests with other tags than %s", TAGS)
        .isEmpty();
  }

  @Test
  void testsEachPublishedModuleWithoutTag() {
    Predicate<DiscoveredMethod> byDefault =
        new Part("default", List.of(), "none()", List.of()).selection();

    assertThat(Modules.product())
        .filteredOn(module -> Files.exists(module.resolve("src/main/java/dev")))
        .filteredOn(
            module -> BY_MODULE.getOrDefault(module, List.of()).stream().noneMatch(byDefault))
        .extracting(module -> module.getFileName().toString())
        .as("Modules that have no test in 'mvn verify'")
        .containsExactly("quickstart");
  }

  @ParameterizedTest
  @CsvSource({"plain, For each change", "release, Before a release", "named, On request"})
  void tellsUsersWhenEachPartRuns(String run, String heading) throws IOException {
    assertThat(
            Files.readAllLines(ROOT.resolve("docs/what-is-tested.md")).stream()
                .dropWhile(line -> !line.equals("## " + heading))
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .map(line -> line.split("`", -1)[1]))
        .as("The parts below '%s' in docs/what-is-tested.md", heading)
        .containsExactlyElementsOf(
            parts.stream().filter(part -> part.runs().get(0).equals(run)).map(Part::name).toList());
  }

  @Test
  void hasRuleForEachPart() {
    assertThat(rules.stream().flatMap(rule -> rule.parts().stream()).distinct())
        .as("Parts in .ci/paths")
        .containsExactlyInAnyOrderElementsOf(
            parts.stream()
                .map(part -> part.runs().contains("plain") ? "plain" : part.name())
                // No path shows that code has a rare race.
                .filter(name -> !name.equals("soak"))
                .distinct()
                .toList());
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "runs Git as the scripts for Linux do")
  void hasNoRuleWithoutFiles() throws Exception {
    List<String> files = filesForRules("--cached", "--others", "--exclude-standard");

    assertThat(rules)
        .flatExtracting(PathRule::patterns)
        .filteredOn(pattern -> files.stream().noneMatch(PathRule.matcher(pattern)))
        .as("Patterns in .ci/paths that match no file")
        .isEmpty();
  }

  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "runs a script for Linux")
  void hasRuleForEachFile() throws Exception {
    List<String> files = filesForRules("--cached");

    assertThat(selected(files)).hasSameSizeAs(files);
  }

  /** Tests the script, which reads tags from the sources, against JUnit and Surefire. */
  @Test
  @EnabledOnOs(value = OS.LINUX, disabledReason = "runs a script for Linux")
  void selectsPartsOfChangedTest() throws Exception {
    // A changed test needs no second run on JDK 17. The script doesn't read @Soak.
    Set<String> ignored = Set.of("plain", "jdk17", "mutations", "soak");
    Map<String, Predicate<DiscoveredMethod>> selections = new TreeMap<>();
    parts.stream()
        .filter(part -> !part.runs().contains("plain") && !part.groups().equals("-"))
        .filter(part -> !ignored.contains(part.name()))
        .forEach(part -> selections.put(part.name(), part.selection()));
    Map<String, Set<String>> expected = new TreeMap<>();
    BY_MODULE.forEach((module, methods) -> {
      Path folder =
          ROOT.toAbsolutePath().normalize().relativize(module.toAbsolutePath().normalize());
      for (DiscoveredMethod test : methods.stream().filter(one -> !one.has(Soak.class)).toList()) {
        String file = folder + "/src/test/java/" + test.topLevelClass().replace('.', '/') + ".java";
        Set<String> names = expected.computeIfAbsent(file, any -> new TreeSet<>());
        selections.entrySet().stream()
            .filter(selection -> selection.getValue().test(test))
            .forEach(selection -> names.add(selection.getKey()));
      }
    });

    Map<String, Set<String>> selected = selected(expected.keySet());

    selected.values().forEach(names -> names.removeAll(ignored));
    assertThat(expected)
        .isNotEmpty()
        .allSatisfy((file, names) -> assertThat(selected.get(file)).as(file).isEqualTo(names));
  }

  /** Returns the existing files that Git lists, without the classes of tests. */
  private static List<String> filesForRules(String... options) throws Exception {
    assumeTrue(Files.exists(ROOT.resolve(".git")), "needs a clone");
    return Stream.of(run(List.of("git", "ls-files", "-z"), List.of(options)).split("\0"))
        .filter(file -> Files.exists(ROOT.resolve(file)))
        .filter(file -> !(file.contains(TESTS) && file.endsWith(".java")))
        .distinct()
        .toList();
  }

  /** Returns the parts that {@code .ci/changed} selects for each file. */
  private static Map<String, Set<String>> selected(Collection<String> files) throws Exception {
    return run(List.of("bash", ".ci/changed"), files)
        .lines()
        .map(line -> line.split(": ", 2))
        .collect(
            Collectors.toMap(line -> line[0], line -> new TreeSet<>(List.of(line[1].split(" ")))));
  }

  private static String run(List<String> command, Collection<String> arguments) throws Exception {
    Process process =
        new ProcessBuilder(Stream.concat(command.stream(), arguments.stream()).toList())
            .directory(ROOT.toFile())
            .start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    String errors = new String(process.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(errors).isZero();
    return output;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "release 1 none(),thorough,soak - *Sample; misspelled",
        "release 1 none(),thorough - *Sample; misspelled repeated soaked",
        "release 1 any(),repeat - *Sample; nested soaked untagged",
        "release 1 none(),any(),soak - *Sample#*ed; nested",
        "release 1 none(),any(),soak - other/*Sample; misspelled nested repeated soaked untagged",
        "release 1 none(),any(),soak -; misspelled nested repeated soaked untagged",
        "named 1 none(),any(),soak - *Sample; misspelled nested repeated untagged"
      })
  void findsUnselectedTests(String part, String expected) {
    assertThat(unselected(Discovery.ofClasses(List.of(Sample.class)), Part.parse("part " + part)))
        .extracting(test -> test.source().getMethodName())
        .containsExactlyInAnyOrder(expected.split(" "));
  }

  /**
   * Returns the tests that don't run. Only those that take hours or need an operator or OSM may be
   * left out of the release.
   */
  private static List<DiscoveredMethod> unselected(List<DiscoveredMethod> tests, List<Part> parts) {
    List<Predicate<DiscoveredMethod>> release = selections(parts, "release");
    List<Predicate<DiscoveredMethod>> named = selections(parts, "named");
    return tests.stream()
        .filter(test -> count(release, test) == 0)
        .filter(test ->
            !(test.has(Soak.class)
                    || test.tags().contains("strimzi")
                    || test.tags().contains("osm"))
                || count(named, test) == 0)
        .toList();
  }

  private static List<Predicate<DiscoveredMethod>> selections(List<Part> parts, String run) {
    return parts.stream().filter(part -> part.runs().contains(run)).map(Part::selection).toList();
  }

  private static long count(List<Predicate<DiscoveredMethod>> selections, DiscoveredMethod test) {
    return selections.stream().filter(selection -> selection.test(test)).count();
  }

  /** The input of {@link #findsUnselectedTests}, which never runs. */
  static class Sample {
    @Test
    void untagged() {}

    @Test
    @Tag("thorogh")
    void misspelled() {}

    @Test
    @Tag("thorough")
    @Repeat
    void repeated() {}

    @Test
    @Tag("thorough")
    @Soak
    void soaked() {}

    @Nested
    class Inner {
      @Test
      void nested() {}
    }
  }
}
