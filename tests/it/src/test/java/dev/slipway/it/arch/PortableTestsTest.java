package dev.slipway.it.arch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.Modules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that no test assumes Linux or POSIX without a condition. */
class PortableTestsTest {
  private static final Pattern ASSUMPTION =
      Pattern.compile(
          "\"/proc\\b|\"127\\.0\\.0\\.(?!1\\b)\\d+|\"(#!)?/bin/(ba)?sh|\\.pause\\(\\)|::pause\\b"
              + "|ProcessBuilder\\(\\s*\"(kill|sh|bash)\"|\\.destroy\\(\\)|etPosixFilePermissions\\(");
  private static final Pattern CONDITION =
      Pattern.compile("abledOnOs\\([^)]*disabledReason|\\.isCurrentOs\\(\\)");
  private static final Pattern CONDITION_OF_CLASS =
      Pattern.compile("(?m)^@\\w+abledOnOs\\([^)]*disabledReason");
  private static final Pattern END_OF_MEMBER = Pattern.compile("(?m)^  }$");
  private static final Pattern TEST = Pattern.compile("@\\w*Test\\b");

  private static final Set<String> EXEMPT =
      Set.of(
          // The tests that use these classes have the conditions.
          "ManualShell.java",
          "ParentProgram.java",
          "PodProcesses.java",
          "Program.java",
          "Shell.java",
          "WarmServerRuns.java",
          // These classes work on all systems.
          "ApplicationReportTest.java",
          "Browser.java",
          "PortableTestsTest.java",
          "StoppedNodesClusterTest.java");

  @Test
  void hasConditionForEachAssumption() throws IOException {
    List<String> found = new ArrayList<>();
    List<Path> sources = sources();
    for (Path file : sources) {
      unconditional(Files.readString(file)).forEach(text -> found.add(file + ": " + text));
    }

    assertThat(sources).hasSizeGreaterThan(100);
    assertThat(found)
        .as("Tests that need @EnabledOnOs or @DisabledOnOs with a disabledReason")
        .isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Path.of(\"/proc/1\")",
        "bind(\"127.0.0.12\")",
        "node.pause()",
        "new ProcessBuilder(\"kill\")"
      })
  void acceptsNoConditionOfAnotherTest(String code) {
    String test = "  @Test void a() {\n" + code + ";\n  }\n";
    String condition = "@EnabledOnOs(value = OS.LINUX, disabledReason = \"why\")\n";

    assertThat(unconditional("  " + condition + test + test)).hasSize(1);
    assertThat(unconditional(condition + "class A {\n" + test + test)).isEmpty();
  }

  /**
   * Returns the assumptions without a condition. For a helper, any condition in its file counts.
   */
  private static List<String> unconditional(String source) {
    if (CONDITION_OF_CLASS.matcher(source).find()) {
      return List.of();
    }
    return END_OF_MEMBER
        .splitAsStream(source)
        .filter(member -> !CONDITION.matcher(TEST.matcher(member).find() ? member : source).find())
        .flatMap(member -> ASSUMPTION.matcher(member).results())
        .map(MatchResult::group)
        .toList();
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path module : Modules.all()) {
      Path folder = module.resolve(module.endsWith("support") ? "src" : "src/test/java");
      if (Files.isDirectory(folder)) {
        try (Stream<Path> files = Files.walk(folder)) {
          files
              .filter(file -> file.toString().endsWith(".java"))
              .filter(file -> !EXEMPT.contains(String.valueOf(file.getFileName())))
              .forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
