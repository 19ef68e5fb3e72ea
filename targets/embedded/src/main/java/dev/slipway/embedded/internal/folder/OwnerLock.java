package dev.slipway.embedded.internal.folder;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;

/**
 * A file that is locked while its owner runs. The kernel releases the lock when the owner's JVM
 * ends, even if that is killed.
 *
 * <p>Beware: on POSIX systems a JVM loses its lock of a file when it closes <i>any</i> channel to
 * that file (fcntl(2), "record locks"). So a JVM must keep a list of its own locks, and must not
 * open the files to check them.
 */
public final class OwnerLock implements Closeable {

  private final Path file;
  private final FileChannel channel;

  private OwnerLock(Path file, FileChannel channel) {
    this.file = file;
    this.channel = channel;
  }

  /**
   * Creates and locks a file. Returns empty if the file exists already, or was deleted by another
   * JVM at once.
   */
  static Optional<OwnerLock> create(Path file) throws IOException {
    return lock(file, StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE);
  }

  /** Locks a file, which is created if it does not exist. Returns empty if its owner runs. */
  public static Optional<OwnerLock> createOrTake(Path file) throws IOException {
    return lock(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
  }

  /** Locks an existing file. Returns empty if its owner runs, or the file has been deleted. */
  static Optional<OwnerLock> takeOver(Path file) throws IOException {
    try {
      return lock(file, StandardOpenOption.WRITE);
    } catch (NoSuchFileException swept) {
      return Optional.empty();
    }
  }

  private static Optional<OwnerLock> lock(Path file, OpenOption... options) throws IOException {
    FileChannel channel = FileChannel.open(file, options);
    try {
      FileLock lock = channel.tryLock();
      // A file is deleted only while it is locked. So a file that exists after it was locked is not
      // deleted by others.
      if (lock != null && Files.exists(file)) {
        return Optional.of(new OwnerLock(file, channel));
      }
    } catch (OverlappingFileLockException heldByThisJvm) {
      // This JVM holds the lock itself. The result is the same as for another JVM.
    }
    channel.close();
    return Optional.empty();
  }

  /** Deletes the file and then releases the lock. */
  public void deleteAndRelease() throws IOException {
    Files.deleteIfExists(file);
    channel.close();
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
