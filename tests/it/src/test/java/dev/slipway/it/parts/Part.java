package dev.slipway.it.parts;

import dev.slipway.testing.Repeat;
import dev.slipway.testing.Soak;
import dev.slipway.testing.TestGroup;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.maven.surefire.api.testset.TestListResolver;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TagFilter;

/** A part of {@code .ci/run}. The file {@code .ci/parts} describes the components. */
record Part(String name, List<String> runs, String groups, List<String> patterns) {
  static List<Part> parse(String text) {
    return Stream.of(text.replaceAll("(?m)^#.*", "").strip().split("\\n(?=[a-z])"))
        .map(part -> List.of(part.strip().split("\\s+")))
        .map(words ->
            new Part(
                words.get(0),
                List.of(words.get(1).split(",")),
                words.get(3),
                words.subList(5, words.size())))
        .toList();
  }

  Part withPatterns(String... others) {
    return new Part(name, runs, groups, List.of(others));
  }

  /** Returns the condition for the tests that run, with the filters of JUnit and Surefire. */
  Predicate<DiscoveredMethod> selection() {
    PostDiscoveryFilter tags = TagFilter.includeTags(groups.split(","));
    TestListResolver names = new TestListResolver(patterns.isEmpty() ? List.of("*Test") : patterns);
    return test ->
        tags.apply(test.descriptor()).included()
            && names.shouldRun(TestListResolver.toClassFileName(test.topLevelClass()), null)
            // Once a pattern names a method, Surefire also compares the names of nested classes.
            && (!names.hasMethodPatterns()
                || names.shouldRun(
                    TestListResolver.toClassFileName(test.source().getClassName()),
                    test.source().getMethodName()))
            && (!test.has(Repeat.class) || TestGroup.REPEAT.isIn(groups))
            && (!test.has(Soak.class) || TestGroup.SOAK.isIn(groups));
  }
}
