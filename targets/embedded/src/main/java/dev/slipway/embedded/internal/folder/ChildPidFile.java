package dev.slipway.embedded.internal.folder;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.slf4j.Logger;

/**
 * The file in the folder of a cluster that lists the child processes, so that a later JVM can kill
 * them.
 */
final class ChildPidFile {

  private static final Logger LOG = Loggers.of(ChildPidFile.class);

  private static final String FILE = ".slipway-processes";

  private static final String FOLDER = "folder ";
  private static final Duration DEATH_LIMIT = Duration.ofSeconds(10);

  private final Path folder;
  private final Path file;

  ChildPidFile(Path folder) {
    this.folder = folder;
    this.file = folder.resolve(FILE);
  }

  synchronized void add(ProcessHandle child) throws IOException {
    Files.writeString(
        file,
        ProcessIdentity.of(child).line() + "\n" + folderLine() + "\n",
        StandardOpenOption.CREATE,
        StandardOpenOption.APPEND);
  }

  /** Kills all recorded processes that still run, and waits for their end. */
  void killAll() throws IOException {
    List<ProcessIdentity> killed =
        lines().stream()
            .map(ProcessIdentity::parsed)
            .filter(child -> running(child).filter(ProcessHandle::destroyForcibly).isPresent())
            .toList();
    killed.forEach(ChildPidFile::awaitEnd);
  }

  /**
   * Checks whether a recorded process exists, running or paused. Returns false if the file can't be
   * read.
   */
  boolean anyAlive() {
    try {
      return lines().stream()
          .map(ProcessIdentity::parsed)
          .anyMatch(child -> running(child).isPresent());
    } catch (IOException unreadable) {
      return false;
    }
  }

  void delete() throws IOException {
    Files.deleteIfExists(file);
  }

  /** Returns a line that identifies the folder, on most file systems also after a move. */
  private String folderLine() throws IOException {
    return FOLDER
        + Objects.requireNonNullElse(
            Files.readAttributes(folder, BasicFileAttributes.class).fileKey(), folder.toRealPath());
  }

  private List<String> lines() throws IOException {
    try {
      List<String> lines = new ArrayList<>(Files.readAllLines(file));
      lines.removeAll(List.of(folderLine()));
      // A copy of the folder lists the processes of the original.
      return lines.stream().anyMatch(line -> line.startsWith(FOLDER)) ? List.of() : lines;
    } catch (NoSuchFileException noneStarted) {
      return List.of();
    }
  }

  private static Optional<ProcessHandle> running(ProcessIdentity child) {
    return ProcessHandle.of(child.pid()).filter(child::is);
  }

  /**
   * Waits until a killed process has ended. {@link ProcessHandle#onExit()} would also wait for
   * zombies, which may stay for ever.
   */
  private static void awaitEnd(ProcessIdentity child) {
    Deadline limit = Deadline.adaptive(DEATH_LIMIT);
    if (!limit.until(Duration.ofMillis(5), () -> running(child).isEmpty()) && limit.passed()) {
      LOG.warn("Process {} was killed but is still running", child.pid());
    }
  }
}
