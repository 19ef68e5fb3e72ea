package dev.slipway.it.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests that programs still compile and link if they use the names that a released manual shows. No
 * switch rewrites the texts with these names.
 */
class ReleasedApiTest {
  private static final Path RELEASED = Path.of("src/test/resources/released/api");

  @Test
  void hasNoBreakingChange() throws IOException {
    StringBuilder released = new StringBuilder();
    for (Path file : files()) {
      released.append(Files.readString(file));
    }

    assertThat(released.toString().lines()).hasSizeGreaterThan(2_000);
    assertThat(BreakingChanges.between(released.toString(), presentApi()))
        .as(
            "changes that break released programs (expected: none). Keep what was removed, and make"
                + " new methods of interfaces default methods. No name may be removed from %s",
            RELEASED)
        .isEmpty();
  }

  @ParameterizedTest
  @MethodSource("files")
  void keepsModuleWithItsTypes(Path file) throws IOException {
    List<PublishedModule> modules =
        PublishedModule.all().stream()
            .filter(module -> file.endsWith(module.name() + ".txt"))
            .toList();

    assertThat(modules).as("published module for %s", file).hasSize(1);
    assertThat(types(Files.readString(file))).isSubsetOf(types(modules.get(0).api()));
  }

  private static List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(RELEASED)) {
      return files.sorted().toList();
    }
  }

  private static List<String> types(String api) {
    return api.lines()
        .filter(line -> !line.startsWith(" "))
        .map(line -> line.substring(0, line.indexOf(':')))
        .toList();
  }

  private static String presentApi() throws IOException {
    StringBuilder text = new StringBuilder();
    for (PublishedModule module : PublishedModule.all()) {
      text.append(module.api());
    }
    return text.toString();
  }

  @Test
  void findsBreakingChanges() {
    String released =
        """
        a.Base: public abstract class
          public String moved()
        a.Gone: public class
        a.Shape: public record
          public <init>(int)
          public int size()
        a.Store: public interface<T> implements Comparable<a.Store<T>>
          public abstract T read(String)
          public default void close()
        """;
    String present =
        """
        a.Base: public abstract class
          public String moved()
        a.Shape: public final class
          public <init>(int, int)
          public long size()
        a.Store: public interface<T> implements a.Named
          public abstract T read(String) throws java.io.IOException
          public abstract void close()
        a.Named: public interface
          public abstract String name()
        """;

    assertThat(BreakingChanges.between(released, present))
        .containsExactly(
            "a.Gone: removed",
            "a.Shape: no longer record",
            "a.Shape: now final",
            "a.Shape: removed public <init>(int)",
            "a.Shape: removed public int size()",
            "a.Store: no longer Comparable<a.Store<T>>",
            "a.Store: removed public abstract T read(String)",
            "a.Store: removed public default void close()",
            "a.Store: implementations lack public abstract T read(String) throws"
                + " java.io.IOException",
            "a.Store: implementations lack public abstract void close()",
            "a.Store: implementations lack public abstract String name()");
  }

  @Test
  void ignoresCompatibleChanges() {
    String released =
        """
        a.Failure: public class extends IllegalStateException
        a.Mark: public annotation
          public abstract String value()
        a.Plan: public final class
          public String name()
          public static final String VERSION = 1
          public void add(String, int)
        a.Plan$Builder: public interface
          public abstract a.Plan build()
        a.Sealed: public sealed interface
        a.Store: public interface
          public abstract void close()
        """;
    String present =
        """
        a.Base: public abstract class extends IllegalStateException
        a.Failure: public class extends a.Base
        a.Mark: public annotation deprecated
          public abstract String value() default
          public abstract int size() default
        a.Named: public interface
          public String name()
        a.Plan: public class implements Comparable<a.Plan> implements a.Named
          deprecated public void add(@Nullable String, int)
          public static final String VERSION = 2
        a.Plan$Builder: public interface
          public abstract a.Plan build()
        a.Sealed: public sealed interface
          public abstract int size()
        a.Store: public interface
          public default void close()
          public default void flush()
        """;

    assertThat(BreakingChanges.between(released, present)).isEmpty();
  }
}
