package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that {@code .ci/run} doesn't succeed without the tests that it was asked for, and that it
 * selects the parts of changed files.
 */
@EnabledOnOs(value = OS.LINUX, disabledReason = "runs a script for Linux")
class CiScriptTest {
  @ParameterizedTest
  @CsvSource({
    "'', SLIPWAY_TEST_KUBECONFIG",
    "--release, SLIPWAY_TEST_KUBECONFIG",
    "--release migrations, SLIPWAY_TEST_KUBECONFIG",
    "journeys, SLIPWAY_TEST_KUBECONFIG",
    "fixtures, sudo apt-get install chromium chromium-driver",
    "api-server, set SLIPWAY_API_SERVER",
    "k3s, start Docker",
    "--release clusters, expected: some of readme",
    "--changed data, --changed alone",
    "journeys data, no cluster: .ci/run data"
  })
  void refusesAtOnce(String arguments, String message, @TempDir Path temp) throws Exception {
    // The PATH has a JDK and Maven, but no program that tests need. The user isn't root.
    Path programs = Files.createDirectory(temp.resolve("bin"));
    for (String program : List.of("bash", "dirname", "mkdir", "rm")) {
      Path real = Path.of("/usr/bin", program);
      Files.createSymbolicLink(
          programs.resolve(program), Files.exists(real) ? real : Path.of("/bin", program));
    }
    for (String program : List.of("id", "javac", "mvn", "apt-get")) {
      writeProgram(programs.resolve(program), "echo 1000");
    }
    ProcessBuilder builder = script(arguments, temp);
    builder.environment().clear();
    builder.environment().put("PATH", programs.toString());
    builder.environment().put("HOME", temp.toString());
    builder.environment().put("KUBECONFIG", Files.createFile(temp.resolve("config")).toString());

    Process run = builder.start();

    assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(message);
    assertThat(run.waitFor()).isEqualTo(2);
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 1", "kill $PPID", "echo no test has run"})
  void reportsPartThatHasNotPassed(String maven, @TempDir Path temp) throws Exception {
    Path programs = Files.createDirectory(temp.resolve("bin"));
    writeProgram(programs.resolve("mvn"), maven);

    Process run = scriptWith(programs, "data", temp).start();

    assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .endsWith("NOT PASSED: data\n");
    assertThat(run.waitFor()).isNotZero();
  }

  @Test
  void namesFailedTestsAtTheEnd(@TempDir Path temp) throws Exception {
    Path programs = Files.createDirectory(temp.resolve("bin"));
    Path report =
        Files.writeString(
            temp.resolve("report"),
            """
            <testsuite>
              <testcase name="passes" classname="a.SomeTest" time="1"/>
              <testcase name="fails" classname="a.SomeTest" time="1">
                <failure message="wrong"/>
              </testcase>
            </testsuite>
            """);
    // The times of files are coarse, so the report gets a later one.
    writeProgram(
        programs.resolve("mvn"),
        """
        mkdir -p target/projects
        for copy in TEST-a.xml target/projects/TEST-of-user.xml; do
          cp '%s' $copy; touch -d tomorrow $copy
        done
        exit 1\
        """
            .formatted(report));

    Process run = scriptWith(programs, "data", temp).start();

    assertThat(new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains("Failures:\n  a.SomeTest#fails  (data)\n\nParts");
    assertThat(run.waitFor()).isEqualTo(1);
  }

  @Test
  void goesOnAfterFailureAndRepeatsOnlyWhatHasNotPassed(@TempDir Path temp) throws Exception {
    Path programs = Files.createDirectory(temp.resolve("bin"));
    Path broken = Files.createFile(temp.resolve("broken"));
    // Only the part data has the tests of backups.
    Path maven = programs.resolve("mvn");
    writeProgram(maven, "case $* in *backup*) [ ! -f '" + broken + "' ];; esac");
    ProcessBuilder builder = scriptWith(programs, "--release data manual", temp);
    Path project = temp.resolve("project");
    writeProgram(project.resolve(".ci/test-times"), "echo 1 SomeTest");
    assertThat(new ProcessBuilder("git", "init", "-q", project.toString()).start().waitFor())
        .isZero();

    assertThat(results(builder)).containsExactly("data FAILED", "manual passed");
    Files.delete(broken);
    assertThat(results(builder)).containsExactly("data passed", "manual passed before");

    Path parts = project.resolve(".ci/parts");
    Files.writeString(
        parts, Files.readString(parts).replaceFirst("(?m)^(data +\\S+ +)\\S+", "$199"));
    assertThat(results(builder)).containsExactly("data passed before", "manual passed before");

    Files.createFile(project.resolve("Other.java"));
    assertThat(results(builder)).containsExactly("data passed", "manual passed");

    // A failure cancels an earlier result.
    Files.createFile(broken);
    List<String> release = builder.command();
    assertThat(results(builder.command("bash", "run", "data"))).containsExactly("data FAILED");
    assertThat(results(builder.command(release)))
        .containsExactly("data FAILED", "manual passed before");

    writeProgram(maven, "case $* in *backup*) echo edited > Other.java;; esac");
    assertThat(results(builder)).containsExactly("data files changed", "manual passed before");
  }

  @Test
  void runsPartsOfCommittedStagedUnstagedAndUntrackedFiles(@TempDir Path temp) throws Exception {
    ProcessBuilder script = scriptInClone(temp);
    shell(
        temp,
        """
        git checkout -qb topic
        git checkout -q main; echo 1 >e/of-main; git add -A; git commit -qm later
        git checkout -q topic; echo 1 >a/committed; git add -A; git commit -qm change
        echo 1 >b/staged; git add -A
        echo 1 >c/file
        mkdir -p d/deeper/restart; echo 1 >'d/deeper/restart/un tracked'
        echo 1 >notes
        """);

    assertThat(output(script, 0))
        .startsWith(
            """
            a/committed: one
            b/staged: one two
            c/file: three
            d/deeper/restart/un tracked: long
            notes: plain
            Parts to run: first one two three
            """)
        .contains("run only by name: .ci/run long\n");
    assertThat(results(script))
        .containsExactly("first passed", "one passed", "two passed", "three passed");
  }

  @Test
  void runsPlainRunWithoutChanges(@TempDir Path temp) throws Exception {
    assertThat(results(scriptInClone(temp))).containsExactly("first passed");
  }

  @Test
  void selectsPartsOfMovedAndDeletedFiles(@TempDir Path temp) throws Exception {
    ProcessBuilder script = scriptInClone(temp);
    shell(temp, "git mv a/file c/moved; git rm -q unknown");

    assertThat(output(script, 0)).startsWith("a/file: one\nc/moved: three\nunknown: plain\n");
  }

  @Test
  void selectsPartsOfTestsAndOfSafetyClasses(@TempDir Path temp) throws Exception {
    ProcessBuilder script = scriptInClone(temp);
    shell(
        temp,
        """
        mkdir -p a/src/main/java/dev/slipway/p a/src/test/java/dev/slipway/{p,q}
        cd a/src/test/java/dev/slipway
        echo '@Tag("slow") class TwoTest { Base base; }' >p/TwoTest.java
        printf 'import dev.slipway.p.Base;\\n@Tag("slow") class ThreeTest {}' >q/ThreeTest.java
        echo 'class Base { Data data; }' >p/Base.java
        git add -A; git commit -qm tests
        echo 'class Data {}' >p/Data.java
        echo >>p/TwoTest.java
        echo 'class Check {}' >../../../../main/java/dev/slipway/p/Check.java
        """);

    assertThat(output(script.command("bash", "changed"), 0))
        .isEqualTo(
            """
            a/src/main/java/dev/slipway/p/Check.java: one mutations
            a/src/test/java/dev/slipway/p/Data.java: two three
            a/src/test/java/dev/slipway/p/TwoTest.java: two
            """);
  }

  @Test
  void refusesFileWithoutRule(@TempDir Path temp) throws Exception {
    ProcessBuilder script = scriptInClone(temp);
    shell(temp, "echo 1 >a/file; echo 1 >unknown");

    assertThat(output(script, 2))
        .contains("No rule in .ci/paths matches these files:\n  - unknown\n  fix:");
  }

  @Test
  void comparesWithOriginWithoutOwnMainBranch(@TempDir Path temp) throws Exception {
    ProcessBuilder script = scriptInClone(temp);
    shell(temp, "git branch -m topic; echo 1 >a/file; git commit -qam change");
    assertThat(output(script, 2)).contains("no merge base with main");

    shell(temp, "git update-ref refs/remotes/origin/main HEAD~");
    assertThat(output(script, 0)).startsWith("a/file: one\n");
  }

  /** Returns a call with {@code --changed} in a repository whose parts only pretend to test. */
  private static ProcessBuilder scriptInClone(Path temp) throws Exception {
    Path programs = Files.createDirectory(temp.resolve("bin"));
    writeProgram(programs.resolve("mvn"), "true");
    ProcessBuilder script = scriptWith(programs, "--changed", temp);
    Path folder = temp.resolve("project/.ci");
    writeProgram(folder.resolve("test-times"), "echo 1 SomeTest");
    Files.writeString(
        folder.resolve("parts"),
        """
        first plain 1 none() -
        one release 1 slow -
          OneTest
        two release 1 slow -
          TwoTest
        three release 1 slow -
          q/**/*Test
        mutations release 1 - -
        unused release 1 other -
        long named 1 other -
        """);
    Files.writeString(
        folder.resolve("paths"),
        """
        plain
          notes
        # A comment.
        one
          a
        two one
          b
        three
          c
        long
          d/*/restart
        unused
          e
        """);
    shell(
        temp,
        """
        mkdir a b c e .ci/mutations
        echo 0 | tee a/file c/file unknown
        printf 'p\\n  Check\\n' >.ci/mutations/classes
        git init -qb main; git config user.name Test; git config user.email test@example.com
        git add -A; git commit -qm first
        """);
    return script;
  }

  /** Runs commands in the project, without the user's configuration of Git. */
  private static void shell(Path temp, String commands) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-ec", commands)
            .directory(temp.resolve("project").toFile())
            .redirectErrorStream(true);
    builder.environment().put("GIT_CONFIG_GLOBAL", "/dev/null");
    output(builder, 0);
  }

  private static String output(ProcessBuilder builder, int exitCode) throws Exception {
    Process run = builder.start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(run.waitFor()).as(output).isEqualTo(exitCode);
    return output;
  }

  /** Runs the script, and returns the parts and the results in its table. */
  private static List<String> results(ProcessBuilder script) throws Exception {
    Process run = script.start();
    String output = new String(run.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(run.waitFor()).as(output).isEqualTo(output.contains("NOT PASSED") ? 1 : 0);
    return Pattern.compile("(?m)^  (\\S+) +([A-Za-z]+(?: [a-z]+)?) +\\d+:")
        .matcher(output)
        .results()
        .map(row -> row.group(1) + " " + row.group(2))
        .toList();
  }

  /** Returns a call of the script that has a cache of its own, and prefers these programs. */
  private static ProcessBuilder scriptWith(Path programs, String arguments, Path temp)
      throws IOException {
    writeProgram(programs.resolve("javac"), "true");
    ProcessBuilder builder = script(arguments, temp);
    builder.environment().put("PATH", programs + ":" + System.getenv("PATH"));
    builder.environment().put("XDG_CACHE_HOME", temp.resolve("cache").toString());
    return builder;
  }

  /** Returns a call of the script in a project that has nothing else. */
  private static ProcessBuilder script(String arguments, Path temp) throws IOException {
    Path folder = Files.createDirectories(temp.resolve("project/.ci"));
    for (String file : List.of("run", "changed", "parts", "install", "test-times")) {
      Files.copy(Path.of("../../.ci", file), folder.resolve(file));
    }
    return new ProcessBuilder(("bash run " + arguments).split(" "))
        .directory(folder.toFile())
        .redirectErrorStream(true);
  }

  private static void writeProgram(Path file, String command) throws IOException {
    Files.writeString(file, "#!/bin/sh\n" + command + "\n");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
  }
}
