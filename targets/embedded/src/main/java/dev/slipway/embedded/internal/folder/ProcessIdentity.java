package dev.slipway.embedded.internal.folder;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/**
 * A unique identity of a process. A process id alone can be used again later, or in another
 * container.
 *
 * @param started the start time: on Linux in ticks since the boot of the machine ({@code starttime}
 *     in proc(5)), elsewhere in milliseconds since 1970; -1 if it is unknown
 * @param space the scope of the process id: on Linux the process id namespace and the boot id of
 *     the machine, elsewhere {@code -}
 */
public record ProcessIdentity(long pid, long started, String space) {

  private static final String NO_SPACE = "-";

  /**
   * The indexes of fields of {@code /proc/<pid>/stat}, counted after the name of the program. The
   * name may have any characters, and ends with the last parenthesis.
   */
  private static final int STATE = 0;

  private static final int THREADS = 17;
  private static final int START_TIME = 19;

  /**
   * The accepted difference of start times. Each JVM calculates them anew from the boot time of the
   * machine.
   */
  private static final Duration TOLERANCE = Duration.ofSeconds(2);

  public static ProcessIdentity of(ProcessHandle process) {
    String space = currentPidNamespace();
    return new ProcessIdentity(process.pid(), started(process, space), space);
  }

  /**
   * Returns a name of this JVM for file names. It is unique among all JVMs, also those in
   * containers.
   */
  public static String nameOfThisJvm() {
    ProcessHandle self = ProcessHandle.current();
    long started = self.info().startInstant().map(Instant::toEpochMilli).orElse(0L);
    return self.pid() + "-" + Long.toHexString(started);
  }

  /**
   * Reads the text of {@link #line()}. An incomplete line results in an identity that no process
   * has.
   */
  static ProcessIdentity parsed(String line) {
    String[] fields = line.split(" ", -1);
    try {
      return new ProcessIdentity(Long.parseLong(fields[0]), Long.parseLong(fields[1]), fields[2]);
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException halfWritten) {
      return new ProcessIdentity(-1, -1, NO_SPACE);
    }
  }

  public String line() {
    return pid + " " + started + " " + space;
  }

  /** Checks whether a process has not ended. {@link ProcessHandle#isAlive()} accepts zombies. */
  public static boolean runs(ProcessHandle process) {
    return process.isAlive() && of(process).started() >= 0;
  }

  /** Checks whether the given process has this identity and has not ended. */
  boolean is(ProcessHandle process) {
    if (started < 0 || process.pid() != pid || !space.equals(currentPidNamespace())) {
      return false;
    }
    long now = started(process, space);
    return space.equals(NO_SPACE)
        ? now >= 0 && Math.abs(now - started) <= TOLERANCE.toMillis()
        : now == started;
  }

  private static String currentPidNamespace() {
    try {
      return Files.readSymbolicLink(Path.of("/proc/self/ns/pid"))
          + "/"
          + Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
    } catch (IOException | UnsupportedOperationException notLinux) {
      return NO_SPACE;
    }
  }

  private static long started(ProcessHandle process, String space) {
    if (space.equals(NO_SPACE)) {
      return process.info().startInstant().map(Instant::toEpochMilli).orElse(-1L);
    }
    try {
      return started(Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat")));
    } catch (IOException ended) {
      return -1;
    }
  }

  /**
   * Returns the start time of a process from its {@code /proc/<pid>/stat}, or -1 if it has ended.
   * An ended process stays in the list as a zombie until its parent, or process 1, reads its exit
   * status. Its first thread can end before others, which still hold ports and files.
   */
  static long started(String stat) {
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    boolean ended = "ZX".contains(fields[STATE]) && Integer.parseInt(fields[THREADS]) <= 1;
    return ended ? -1 : Long.parseLong(fields[START_TIME]);
  }
}
