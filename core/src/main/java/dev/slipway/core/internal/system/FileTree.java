package dev.slipway.core.internal.system;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Deletes a file, or a folder with its contents. */
public final class FileTree {
  /** The suffix that a folder gets before it is deleted. Watchdogs use the same suffix. */
  private static final String DELETED_SUFFIX = ".gone";

  private static final int MAX_ATTEMPTS = 20;

  private FileTree() {}

  /**
   * Deletes a folder even if other processes are writing to it or deleting it. The folder is
   * renamed first, so that processes that create files by the old path fail, instead of creating
   * the folder again.
   *
   * @throws IOException for the first file that stays. All other files are deleted.
   */
  public static void delete(Path root) throws IOException {
    FileRetry.call(() -> {
      renameAndDelete(root);
      return root;
    });
  }

  private static void renameAndDelete(Path root) throws IOException {
    Path renamed = root.resolveSibling(root.getFileName() + DELETED_SUFFIX);
    for (int attempt = 1; exists(root) || exists(renamed); attempt++) {
      Deletion deletion = new Deletion();
      try {
        Files.move(root, renamed);
      } catch (IOException refused) {
        // The folder is already deleted, or the platform does not rename folders with open files.
        Files.walkFileTree(root, deletion);
      }
      Files.walkFileTree(renamed, deletion);
      if (attempt == MAX_ATTEMPTS && (exists(root) || exists(renamed))) {
        throw new FileSystemException(
            root.toString(),
            null,
            "could not be deleted: "
                + Objects.requireNonNullElse(deletion.firstFailure, "a process is still using it"));
      }
    }
  }

  private static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static final class Deletion extends SimpleFileVisitor<Path> {
    private @Nullable IOException firstFailure;

    /** Deletes a junction of Windows without its target. Java takes it for a folder. */
    @Override
    public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
      if (!attributes.isOther()) {
        return FileVisitResult.CONTINUE;
      }
      delete(folder);
      return FileVisitResult.SKIP_SUBTREE;
    }

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
      if (OperatingSystem.isWindows() && attributes.isRegularFile()) {
        // Windows deletes no read-only file, such as a snapshot of KRaft.
        file.toFile().setWritable(true);
      }
      delete(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure) {
      delete(folder);
      return FileVisitResult.CONTINUE;
    }

    private void delete(Path path) {
      try {
        Files.deleteIfExists(path);
      } catch (IOException e) {
        firstFailure = Objects.requireNonNullElse(firstFailure, e);
      }
    }
  }
}
