package dev.slipway.backup;

import dev.slipway.core.backup.BackupStore;
import dev.slipway.core.problem.BackupException;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A store for a backup in a directory, which is created with the first file, for its owner alone. A
 * file gets its final name when it is complete and written to the disk.
 *
 * <p>The files of a backup are uncompressed. {@code moment.json} is the snapshot of topics,
 * offsets, ACLs and settings. Each file {@code records-*.bin} has records of many partitions, and
 * its index is in a file {@code records-*.json}. A new record file begins after 64 MiB. {@code
 * backup.json} lists the files, and is written last.
 *
 * @param folder the path of the directory
 */
public record FolderStore(Path folder) implements BackupStore {
  private static final String UNFINISHED = ".part";
  private static final String LOCK = "lock";
  private static final String TAKEN = "another backup is being written there";
  private static final int BUFFER = 1 << 16;

  /** The directories to which this JVM is writing a backup. */
  private static final Set<Path> WRITTEN_HERE = ConcurrentHashMap.newKeySet();

  /**
   * Locks the directory. The lock file is never deleted, because another process could lock it at
   * the same time.
   */
  @Override
  public Closeable lock() throws IOException {
    Path real = create().toRealPath();
    // This check comes before the file is opened, because a process loses its lock when it closes
    // any other channel of the file.
    if (!WRITTEN_HERE.add(real)) {
      throw new IOException(TAKEN);
    }
    try {
      FileChannel file = openAndLock(real.resolve(LOCK));
      return () -> {
        try {
          file.close();
        } finally {
          WRITTEN_HERE.remove(real);
        }
      };
    } catch (IOException | RuntimeException e) {
      WRITTEN_HERE.remove(real);
      throw e;
    }
  }

  /** Creates a missing directory, which only its owner may read, since it gets all records. */
  private Path create() throws IOException {
    requireNoFile();
    if (Files.isDirectory(folder) || !hasPermissions()) {
      return Files.createDirectories(folder);
    }
    Files.createDirectories(folder.toAbsolutePath().resolve("..").normalize());
    return Files.createDirectories(
        folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
  }

  private void requireNoFile() {
    if (Files.isRegularFile(folder)) {
      throw new BackupException(
          folder + " is a file, but a backup is a directory\n  fix: pass a directory");
    }
  }

  private boolean hasPermissions() {
    return folder.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private static FileChannel openAndLock(Path path) throws IOException {
    FileChannel file = FileChannel.open(path, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    try {
      if (file.tryLock() == null) {
        throw new IOException(TAKEN);
      }
      return file;
    } catch (IOException | RuntimeException e) {
      file.close();
      throw e;
    }
  }

  @Override
  public Set<String> names() throws IOException {
    if (Files.notExists(folder)) {
      return Set.of();
    }
    requireNoFile();
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.endsWith(UNFINISHED) && !name.equals(LOCK))
          .collect(Collectors.toSet());
    }
  }

  @Override
  public void write(String name, Content content) throws IOException {
    Path unfinished = create().resolve(name + UNFINISHED);
    try (FileOutputStream file = new FileOutputStream(unfinished.toFile());
        OutputStream out = new BufferedOutputStream(file, BUFFER)) {
      content.writeTo(out);
      out.flush();
      file.getFD().sync();
    }
    Files.move(
        unfinished,
        folder.resolve(name),
        StandardCopyOption.ATOMIC_MOVE,
        StandardCopyOption.REPLACE_EXISTING);
    syncNames();
  }

  /**
   * Writes the directory entry to the disk, so that the file survives a crash of the machine. Some
   * operating systems can't open a directory for this.
   */
  private void syncNames() throws IOException {
    if (hasPermissions()) {
      try (FileChannel names = FileChannel.open(folder, StandardOpenOption.READ)) {
        names.force(true);
      }
    }
  }

  @Override
  public InputStream read(String name) throws IOException {
    return new BufferedInputStream(Files.newInputStream(folder.resolve(name)), BUFFER);
  }

  @Override
  public String toString() {
    return folder.toString();
  }
}
