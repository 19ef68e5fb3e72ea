package dev.slipway.embedded.internal.folder;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import org.jspecify.annotations.Nullable;

/** Deletes a file, or a folder with its contents. */
public final class FileTree {

  /**
   * The suffix that a folder gets before it is deleted. Child JVMs and watchdogs use the same
   * suffix.
   */
  static final String DELETED_SUFFIX = ".gone";

  private static final int ATTEMPTS = 20;

  private FileTree() {}

  /**
   * Deletes a folder even if other processes are writing to it or deleting it. The folder is
   * renamed first, so that processes that create files by the old path fail, instead of creating
   * the folder again.
   */
  public static void delete(Path root) throws IOException {
    Path renamed = root.resolveSibling(root.getFileName() + DELETED_SUFFIX);
    IOException reason = null;
    for (int attempt = 0; attempt < ATTEMPTS && isThere(root, renamed); attempt++) {
      try {
        Files.move(root, renamed);
      } catch (IOException refused) {
        // The folder is already deleted, or the platform does not rename folders with open files.
        reason = tryDelete(root, reason);
      }
      reason = tryDelete(renamed, reason);
    }
    if (isThere(root, renamed)) {
      throw new IOException(
          "folder: "
              + root
              + " could not be deleted: "
              + (reason == null ? "a process is still writing to it" : IoErrorMessage.of(reason)),
          reason);
    }
  }

  private static boolean isThere(Path root, Path renamed) {
    return Files.exists(root, LinkOption.NOFOLLOW_LINKS)
        || Files.exists(renamed, LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Deletes a folder with its contents. Returns the exception if that fails, since other processes
   * may have created or deleted files at the same time.
   */
  private static @Nullable IOException tryDelete(Path root, @Nullable IOException before) {
    try {
      Files.walkFileTree(root, new Deletion());
      return before;
    } catch (IOException e) {
      return e;
    }
  }

  private static final class Deletion extends SimpleFileVisitor<Path> {

    @Override
    public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
      Files.deleteIfExists(file);
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFileFailed(Path file, IOException failure) {
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure)
        throws IOException {
      Files.deleteIfExists(folder);
      return FileVisitResult.CONTINUE;
    }
  }
}
