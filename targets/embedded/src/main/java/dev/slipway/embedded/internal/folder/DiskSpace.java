package dev.slipway.embedded.internal.folder;

import dev.slipway.core.model.DataSize;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Detects failures that a full disk has caused. Servers report them with other messages, such as
 * "all log dirs have failed", and a JVM crashes when it writes to a mapped file.
 */
public final class DiskSpace {
  /** The free space below which a disk counts as full. */
  private static final long FULL = DataSize.mebibytes(1).bytes();

  /**
   * The disk space that a new cluster can take on file systems without sparse files: ZooKeeper
   * reserves 64Mi for its log, and Kafka 20Mi for the indexes of each partition.
   */
  private static final DataSize NEEDED = DataSize.mebibytes(100);

  /**
   * The messages of Linux and macOS for a full disk and an exceeded quota, and the message of
   * Windows.
   */
  private static final List<String> SIGNS =
      List.of(
          "No space left on device",
          "Disk quota exceeded",
          "There is not enough space on the disk");

  private DiskSpace() {}

  /**
   * Adds a full disk as the cause to the message of a failure.
   *
   * @param failure the message of the failure
   * @param folder the folder that was written to
   * @param log the last lines of the log
   * @return the same message if the disk is not full
   */
  public static String explain(String failure, Path folder, List<String> log) {
    try {
      return explain(failure, folder, log, Files.getFileStore(existing(folder)).getUsableSpace());
    } catch (IOException unknown) {
      return failure;
    }
  }

  /** Returns the message of an exception, with a full disk as the cause if that is the case. */
  public static String explain(IOException failure, Path folder) {
    return explain(IoErrorMessage.of(failure), folder, List.of());
  }

  /** Returns the folder itself, or its nearest existing parent. */
  private static Path existing(Path folder) {
    Path existing = folder.toAbsolutePath();
    while (Files.notExists(existing) && existing.getParent() != null) {
      existing = existing.getParent();
    }
    return existing;
  }

  static String explain(String failure, Path folder, List<String> log, long free) {
    boolean isFull =
        free < FULL
            || SIGNS.stream()
                .anyMatch(sign ->
                    failure.contains(sign) || log.stream().anyMatch(line -> line.contains(sign)));
    return isFull
        ? "the disk is full: %s has %d KiB left (expected: at least %s); %s"
            .formatted(folder, free >> 10, NEEDED, failure)
        : failure;
  }
}
