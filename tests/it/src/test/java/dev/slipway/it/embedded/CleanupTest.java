package dev.slipway.it.embedded;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import dev.slipway.testing.OtherJvm;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests that no process, folder or port stays in use, however the user's program ends. */
@Tag("thorough")
class CleanupTest {
  private final Path temp;

  CleanupTest(@TempDir Path temp) {
    this.temp = temp;
  }

  @ParameterizedTest
  @CsvSource({
    "ONE_PROCESS, CLOSED, 0",
    "PROCESS_PER_NODE, ENDING, 0",
    "ONE_PROCESS, EXITING, 7",
  })
  @Repeat
  void cleansUpWhenProgramExits(Layout layout, Program.State state, int code) throws Exception {
    try (OtherJvm program = Program.start(temp, layout, state, FreePorts.base(1))) {
      String addresses = program.line();
      List<ProcessHandle> processes = program.processes();

      assertThat(program.process().waitFor()).isEqualTo(code);

      awaitCleanup(processes, addresses);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "ONE_PROCESS, UP, TERM",
    "PROCESS_PER_NODE, PAUSED, TERM",
    "ONE_PROCESS, UP, KILL",
    "PROCESS_PER_NODE, PAUSED, KILL",
  })
  void cleansUpAfterSignal(Layout layout, Program.State state, String signal) throws Exception {
    assumeFalse(
        (state == Program.State.PAUSED || signal.equals("TERM")) && OS.WINDOWS.isCurrentOs(),
        "Windows has no signals");
    try (OtherJvm program = Program.start(temp, layout, state, FreePorts.base(1))) {
      String addresses = program.line();
      List<ProcessHandle> processes = program.processes();
      assertThat(processes).hasSizeGreaterThan(layout == Layout.ONE_PROCESS ? 1 : 2);

      sendSignal(program, signal);

      awaitCleanup(processes, addresses);
    }
  }

  @ParameterizedTest
  @EnumSource(Layout.class)
  void cleansUpWhenKilledDuringStart(Layout layout) throws Exception {
    int base = FreePorts.base(1);
    int nodes = layout == Layout.ONE_PROCESS ? 1 : 2;
    try (OtherJvm program = Program.start(temp, layout, Program.State.UP, base)) {
      Until.met(() -> program.jvms() > nodes);
      List<ProcessHandle> processes = program.processes();

      sendSignal(program, "KILL");

      awaitCleanup(processes, "127.0.0.1:" + base);
    }
  }

  private static void sendSignal(OtherJvm program, String signal) {
    if (signal.equals("KILL")) {
      program.process().destroyForcibly();
    } else {
      program.process().destroy();
    }
  }

  private void awaitCleanup(List<ProcessHandle> processes, String addresses) throws Exception {
    Until.met(() -> processes.stream().noneMatch(OtherJvm::isRunning));
    Until.met(() -> files().isEmpty());
    // The last threads of a process may close its sockets shortly after it is reported as ended.
    Until.met(() ->
        Arrays.stream(addresses.split(",", -1))
            .map(address -> Integer.parseInt(address.replace("127.0.0.1:", "")))
            .allMatch(FreePorts::isFree));
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(temp)) {
      return files.toList();
    }
  }
}
