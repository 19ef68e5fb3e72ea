package dev.slipway.node;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.jspecify.annotations.Nullable;

/** Files and folders that are deleted when the parent has ended. */
final class OwnedFiles {

  private static final int ATTEMPTS = 20;

  private final Set<Path> owned = new ConcurrentSkipListSet<>();
  private final Set<Path> ownedIfEmpty = new ConcurrentSkipListSet<>();

  void add(Path path) {
    owned.add(path);
  }

  void addIfEmpty(Path folder) {
    ownedIfEmpty.add(folder);
  }

  void delete() {
    for (Path path : owned) {
      if (!delete(path)) {
        // Some systems do not delete open files. Then the lock file stays too, and later JVMs find
        // the folder by it.
        return;
      }
    }
    for (Path folder : ownedIfEmpty) {
      try {
        Files.deleteIfExists(folder);
      } catch (IOException notEmpty) {
        // The folder has files of other clusters, and has to stay.
      }
    }
  }

  /**
   * Deletes a file or folder after renaming it. The nodes of this JVM and of its siblings are still
   * writing: when they create files by the old path, that fails, instead of creating the folder
   * again.
   */
  private static boolean delete(Path path) {
    Path renamed = path.resolveSibling(path.getFileName() + ".gone");
    for (int attempt = 0; attempt < ATTEMPTS && (isThere(path) || isThere(renamed)); attempt++) {
      try {
        Files.move(path, renamed);
      } catch (IOException refused) {
        // A sibling JVM has renamed the folder already, or the platform does not rename folders
        // with open files.
        deleteTree(path);
      }
      deleteTree(renamed);
    }
    return !isThere(path) && !isThere(renamed);
  }

  private static boolean isThere(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }

  private static void deleteTree(Path root) {
    try {
      Files.walkFileTree(
          root,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
                throws IOException {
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
          });
    } catch (IOException refilled) {
      // Other processes have created files meanwhile. The caller tries again.
    }
  }
}
