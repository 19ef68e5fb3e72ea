package dev.slipway.embedded.internal.folder;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.system.FileTree;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;

/**
 * Deletes temporary cluster folders of this user whose owners ended without doing so, for example
 * in a crash of the machine. Folders of running owners and of other users stay.
 */
final class StaleDirectoryCleaner {

  private static final Logger LOG = Loggers.of(StaleDirectoryCleaner.class);

  private static final Pattern LOCK =
      Pattern.compile(
          "(?<run>.+-(?<jvm>[0-9]+-[0-9a-f]+)-[0-9a-f]+)"
              + Pattern.quote(ClusterDirectory.LOCK_SUFFIX));

  private final UserTempFolder parent;

  StaleDirectoryCleaner(UserTempFolder parent) {
    this.parent = parent;
  }

  void sweep() {
    if (!Files.isDirectory(parent.path(), LinkOption.NOFOLLOW_LINKS)) {
      return;
    }
    try (DirectoryStream<Path> locks =
        Files.newDirectoryStream(parent.create(), "*" + ClusterDirectory.LOCK_SUFFIX)) {
      for (Path lock : locks) {
        sweep(lock);
      }
    } catch (IOException e) {
      LOG.warn(
          "The temporary folders that earlier runs have left in {} could not be listed: {}",
          parent.path(),
          e.toString());
    }
  }

  private void sweep(Path lockFile) {
    Matcher name = LOCK.matcher(lockFile.getFileName().toString());
    // A lock file of this JVM must not be opened: see OwnerLock.
    if (!name.matches()
        || name.group("jvm").equals(ProcessIdentity.nameOfThisJvm())
        || ClusterDirectory.isInUseHere(lockFile.resolveSibling(name.group("run")))) {
      return;
    }
    try {
      OwnerLock lock = OwnerLock.takeOver(lockFile).orElse(null);
      if (lock == null) {
        return;
      }
      try (lock) {
        Path folder = lockFile.resolveSibling(name.group("run"));
        if (ClusterDirectory.isHosted(folder)) {
          return;
        }
        LOG.info("Deleting the temporary cluster folder {}, which an earlier run has left", folder);
        new ChildPidFile(folder).killAll();
        FileTree.delete(folder);
        lock.deleteAndRelease();
      }
    } catch (IOException e) {
      LOG.warn(
          "The temporary cluster folder of an earlier run (lock file {}) could not be deleted: {}",
          lockFile,
          e.toString());
    }
  }
}
