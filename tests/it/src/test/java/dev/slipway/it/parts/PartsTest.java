package dev.slipway.it.parts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Modules;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares {@code .ci/parts} with the tests that JUnit discovers in all modules. */
class PartsTest {
  private static final Set<String> TAGS =
      Set.of("thorough", "api-server", "cluster", "mesh", "docker", "strimzi", "osm", "hosts-file");
  private static final Map<Path, List<DiscoveredMethod>> BY_MODULE = new TreeMap<>();

  private static List<Part> parts;
  private static List<DiscoveredMethod> tests;

  @BeforeAll
  static void discover() throws Exception {
    parts = Part.parse(Files.readString(Path.of("../../.ci/parts")));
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

  @Test
  void documentsEachPart() throws IOException {
    String manual = Files.readString(Path.of("../../docs/CONTRIBUTING.md"));

    assertThat(parts)
        .extracting(Part::name)
        .filteredOn(name -> !manual.contains("`" + name + "`"))
        .as("Parts that docs/CONTRIBUTING.md doesn't name")
        .isEmpty();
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
