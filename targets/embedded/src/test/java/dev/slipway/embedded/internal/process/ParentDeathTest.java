package dev.slipway.embedded.internal.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.slipway.embedded.OtherJvm;
import dev.slipway.embedded.TestBundle;
import dev.slipway.embedded.Until;
import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import dev.slipway.testing.Repeat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests that no process and no folder is left, however the user's JVM ends. */
@Tag("thorough")
class ParentDeathTest {

  @ParameterizedTest
  @CsvSource({"ONE_JVM, PAUSED", "JVM_PER_NODE, UP"})
  @Repeat
  void cleansUpAfterKill(TestCluster.Layout layout, ParentProgram.State state, @TempDir Path temp)
      throws Exception {
    assertCleanupAfterKill(layout, state, temp);
  }

  /** Tests the kill in other states. The tests of the module {@code it} cover the target itself. */
  @Repeat
  @ParameterizedTest
  @CsvSource({"ONE_JVM, UP", "ONE_JVM, STARTING", "JVM_PER_NODE, STARTING", "JVM_PER_NODE, PAUSED"})
  void cleansUpAfterKillInOtherStates(
      TestCluster.Layout layout, ParentProgram.State state, @TempDir Path temp) throws Exception {
    assertCleanupAfterKill(layout, state, temp);
  }

  private static void assertCleanupAfterKill(
      TestCluster.Layout layout, ParentProgram.State state, Path temp) throws Exception {
    assumeFalse(
        state == ParentProgram.State.PAUSED && OS.WINDOWS.isCurrentOs(), "Windows has no signals");
    try (OtherJvm parent = OtherJvm.running(ParentProgram.class, temp, layout, state)) {
      assertThat(parent.line()).isEqualTo("ready");
      List<ProcessHandle> processTree = parent.processTree();
      assertThat(processTree).hasSizeGreaterThan(1);

      parent.process().destroyForcibly();

      OtherJvm.awaitEndOf(processTree);
      awaitEmpty(temp);
    }
  }

  @Repeat
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "pause() needs signals")
  void cleansUpAfterTerminationWithPausedNode(@TempDir Path temp) throws Exception {
    try (OtherJvm parent =
        OtherJvm.running(
            ParentProgram.class,
            temp,
            TestCluster.Layout.JVM_PER_NODE,
            ParentProgram.State.PAUSED)) {
      assertThat(parent.line()).isEqualTo("ready");
      List<ProcessHandle> processTree = parent.processTree();

      parent.process().destroy();

      OtherJvm.awaitEndOf(processTree);
      awaitEmpty(temp);
    }
  }

  @Repeat
  @Test
  void cleansUpAfterExitWithoutClose(@TempDir Path temp) throws Exception {
    try (OtherJvm parent =
        OtherJvm.running(
            ParentProgram.class, temp, TestCluster.Layout.ONE_JVM, ParentProgram.State.EXITING)) {
      assertThat(parent.line()).isEqualTo("ready");
      List<ProcessHandle> processTree = parent.processTree();

      parent.process().getOutputStream().write('\n');
      parent.process().getOutputStream().flush();

      OtherJvm.awaitEndOf(processTree);
      assertThat(parent.process().waitFor()).isZero();
      awaitEmpty(temp);
    }
  }

  @Repeat
  @Test
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "children end after their parent there")
  void endsChildWithoutWaitingForEndOfExitingParent(@TempDir Path temp) throws Exception {
    ClusterDirectory folder = ClusterDirectory.temporary("test", UserTempFolder.in(temp, "tester"));
    try (folder) {
      Process child =
          new ChildLaunch("all", TestBundle.get(), folder, "64m", List.of(), failure -> {}).start();
      Path file = Files.createFile(folder.childTemp().resolve("exiting"));

      ExitNotice.send(child, file);
      Until.met(() -> child.children().findAny().isPresent());
      assertThat(folder.path()).exists();
      Files.delete(file);

      // The pipe is still open.
      Until.met(() -> !child.isAlive());
      assertThat(folder.path()).doesNotExist();
    }
  }

  private static void awaitEmpty(Path folder) throws Exception {
    Until.met(() -> {
      try (Stream<Path> left = Files.list(folder)) {
        return left.findAny().isEmpty();
      } catch (IOException e) {
        return false;
      }
    });
  }
}
