package dev.slipway.node;

import dev.slipway.core.internal.system.FileTree;
import dev.slipway.core.internal.system.OperatingSystem;
import dev.slipway.node.internal.line.Line;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.stream.Stream;

/** Files and folders that are deleted when the parent has ended. */
final class OwnedFiles {

  private final Set<Path> owned = new ConcurrentSkipListSet<>();
  private final Set<Path> ownedIfEmpty = new ConcurrentSkipListSet<>();

  void add(Path path) {
    owned.add(path);
  }

  /** Adds the file of a line {@code own} or {@code own-empty}. */
  void add(List<String> line) {
    (line.get(0).equals("own") ? owned : ownedIfEmpty).add(Path.of(line.get(1)));
  }

  /** Deletes the files, or has them deleted after this JVM, which must end next. */
  void deleteAtExit() {
    if (!OperatingSystem.isWindows()) {
      delete();
    } else if (!ownedIfEmpty.isEmpty()) {
      // Only temporary clusters have such a folder. A user's folder can have its next cluster at
      // once, which deletes the temporary files itself.
      ExitCleaner.launch(
          Stream.concat(
                  owned.stream().map(path -> Line.of("own", path.toString())),
                  ownedIfEmpty.stream().map(path -> Line.of("own-empty", path.toString())))
              .toList());
    }
  }

  void delete() {
    Set<Path> keptLocks = new HashSet<>();
    for (Path path : owned) {
      try {
        if (!keptLocks.contains(path)) {
          FileTree.delete(path);
        }
      } catch (IOException refused) {
        // The lock file, which is sorted after its folder, stays too. Later JVMs find the folder by
        // it.
        keptLocks.add(path.resolveSibling(path.getFileName() + ".lock"));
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
}
