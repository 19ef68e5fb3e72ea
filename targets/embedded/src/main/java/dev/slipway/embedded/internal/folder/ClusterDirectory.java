package dev.slipway.embedded.internal.folder;

import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.system.FileRetry;
import dev.slipway.core.internal.system.FileTree;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.internal.thread.DaemonThreads;
import dev.slipway.core.internal.time.Deadline;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/**
 * The folder of one cluster with configuration, logs and data of its nodes. It is either a
 * temporary folder, which is deleted with the cluster, or a folder of the user's, which stays.
 *
 * <p>Its owner is this JVM. A temporary folder {@code slipway-<user id>/<run>} is locked by the
 * file {@code <run>.lock} beside it, so that the lock exists before the folder. If the file is not
 * locked, its owner has ended, and other JVMs of the user may delete both.
 */
public final class ClusterDirectory implements AutoCloseable {

  static final String LOCK_SUFFIX = ".lock";

  /** The file in a folder that the warm server locks while it uses the folder. */
  public static final String HOST_LOCK = ".slipway-host-lock";

  private static final Logger LOG = Loggers.of(ClusterDirectory.class);

  private static final String USER_LOCK = ".slipway-lock";
  private static final int MAX_ATTEMPTS = 100;

  /**
   * The folders that this JVM is using, and that lack its name. {@link OwnerLock} explains why the
   * lock itself can't be checked.
   */
  private static final Set<Path> IN_USE_HERE = ConcurrentHashMap.newKeySet();

  private final Path path;
  private final OwnerLock lock;
  private final ChildPidFile children;
  private final @Nullable UserTempFolder parent;
  private final Thread exitHook;
  private final List<Consumer<Path>> exitListeners = new CopyOnWriteArrayList<>();
  private volatile @Nullable ClusterDirectory natives;
  private boolean closed;

  private ClusterDirectory(Path path, OwnerLock lock, @Nullable UserTempFolder parent) {
    this.path = path;
    this.lock = lock;
    this.parent = parent;
    this.children = new ChildPidFile(path);
    this.exitHook = DaemonThreads.create("slipway-exit-" + path.getFileName(), this::endWithJvm);
  }

  /** Creates a temporary folder, and deletes folders of this user whose owners have ended. */
  public static ClusterDirectory temporary(String cluster) {
    new StaleDirectoryCleaner(UserTempFolder.ofThisUser().warm()).sweep();
    return temporary(cluster, UserTempFolder.ofThisUser());
  }

  public static ClusterDirectory temporary(String cluster, UserTempFolder parent) {
    new StaleDirectoryCleaner(parent).sweep();
    NoSuchFileException last = null;
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      String run =
          "%s-%s-%s".formatted(cluster, ProcessIdentity.nameOfThisJvm(), UniqueFileName.name());
      try {
        Path folder = parent.create().resolve(run);
        refuseTooLong(folder);
        Optional<OwnerLock> lock = OwnerLock.create(folder.resolveSibling(run + LOCK_SUFFIX));
        if (lock.isPresent()) {
          Files.createDirectory(folder);
          return new ClusterDirectory(folder, lock.get(), parent).prepareForUse();
        }
      } catch (NoSuchFileException removed) {
        // Another JVM of this user has just ended, and has removed the empty parent folder.
        last = removed;
      } catch (IOException e) {
        throw new UncheckedIOException(
            "no temporary folder could be created: " + DiskSpace.explain(e, parent.path()), e);
      }
    }
    throw new IllegalStateException(
        "no temporary folder could be created in %s in %d attempts.\n  fix: set java.io.tmpdir to another folder"
            .formatted(parent.path(), MAX_ATTEMPTS),
        last);
  }

  /** Takes over the temporary folder of a cluster that the warm server has started. */
  public static ClusterDirectory adopt(Path folder) throws IOException {
    IN_USE_HERE.add(folder);
    // Another JVM that looks for stale folders has the lock for a moment.
    Optional<OwnerLock> lock = OwnerLock.takeOver(lockBeside(folder));
    if (lock.isEmpty()) {
      lock =
          Deadline.adaptive(Duration.ofSeconds(5))
              .poll(
                  Duration.ofMillis(2),
                  () -> OwnerLock.takeOver(lockBeside(folder)),
                  Optional::isPresent);
    }
    if (lock.isEmpty()) {
      IN_USE_HERE.remove(folder);
      throw new IOException("Another process has locked the cluster folder " + folder);
    }
    ClusterDirectory adopted =
        new ClusterDirectory(folder, lock.get(), UserTempFolder.ofThisUser().warm());
    Files.createDirectories(adopted.childTemp());
    return adopted;
  }

  static boolean isInUseHere(Path folder) {
    return IN_USE_HERE.contains(folder);
  }

  /** Locks a folder of the user's, which is created if it does not exist, and never deleted. */
  public static ClusterDirectory at(Path folder) {
    try {
      Path real = Files.createDirectories(folder).toRealPath();
      refuseTooLong(real);
      if (!IN_USE_HERE.add(real)) {
        throw new IllegalStateException(inUse(real, "this JVM"));
      }
      try {
        OwnerLock lock =
            OwnerLock.createOrTake(real.resolve(USER_LOCK))
                .orElseThrow(() -> new IllegalStateException(inUse(real, "another process")));
        return new ClusterDirectory(real, lock, null).removeLeftovers();
      } catch (IOException | RuntimeException e) {
        IN_USE_HERE.remove(real);
        throw e;
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The data folder " + folder + " cannot be used: " + IoErrorMessage.of(e), e);
    }
  }

  /**
   * Checks whether the longest path that a node may need is allowed: a file in the folder of a
   * partition whose topic is being deleted. The limit depends on the system, so the path is tried.
   */
  private static void refuseTooLong(Path folder) throws IOException {
    Path longest =
        folder
            .resolve("n".repeat(63))
            .resolve("data")
            .resolve("t".repeat(255))
            .resolve("f".repeat(64));
    try {
      Files.readAttributes(longest, BasicFileAttributes.class);
    } catch (NoSuchFileException itFits) {
      // The path is short enough.
    } catch (FileSystemException e) {
      throw new IOException(
          "The path %s is too long. Kafka's files below it need paths of up to %d characters (%s).\n  fix: set a shorter path with dataIn(...) or java.io.tmpdir"
              .formatted(folder, longest.toString().length(), e.getReason()),
          e);
    }
  }

  private static String inUse(Path folder, String by) {
    return "The data folder %s is in use by a cluster of %s.\n  fix: close that cluster first, or give each cluster its own folder"
        .formatted(folder, by);
  }

  /**
   * Removes the processes and temporary files of a former owner. It may have ended while its child
   * processes were paused.
   */
  private ClusterDirectory removeLeftovers() throws IOException {
    try {
      removeOwn();
      return prepareForUse();
    } catch (IOException | RuntimeException e) {
      close();
      throw e;
    }
  }

  /**
   * Kills recorded child processes, and deletes Slipway's own files from a folder of the user's.
   */
  private void removeOwn() throws IOException {
    children.killAll();
    children.delete();
    FileTree.delete(childTemp());
  }

  private ClusterDirectory prepareForUse() throws IOException {
    Runtime.getRuntime().addShutdownHook(exitHook);
    Files.createDirectories(childTemp());
    return this;
  }

  public Path path() {
    return path;
  }

  public boolean isTemporary() {
    return parent != null;
  }

  /** Returns the folder for temporary files of child JVMs. */
  public Path childTemp() {
    return path.resolve(".slipway-tmp");
  }

  /**
   * Returns the folder to which child JVMs unpack native libraries, such as those for compression.
   */
  public Path nativeTemp() {
    ClusterDirectory other = natives;
    return other == null ? childTemp() : other.childTemp();
  }

  /**
   * Makes sure that native libraries can be loaded from {@link #nativeTemp()}. This is not possible
   * on a file system that is mounted {@code noexec}.
   *
   * @param others alternative parents of a temporary folder, in order of preference
   * @throws IllegalStateException if none of the folders allows it
   */
  public void letNativeLibrariesLoad(List<UserTempFolder> others) {
    List<Path> tried = new ArrayList<>();
    tried.add(path);
    if (mayExecuteIn(childTemp())) {
      return;
    }
    for (UserTempFolder other : others) {
      tried.add(other.path());
      try {
        ClusterDirectory made = temporary("natives", other);
        if (mayExecuteIn(made.childTemp())) {
          LOG.debug("Native libraries are loaded from {}: {} is noexec", made.path(), path);
          natives = made;
          return;
        }
        made.close();
      } catch (UncheckedIOException e) {
        LOG.debug("No native libraries can be unpacked to {}", other.path(), e);
      }
    }
    throw new IllegalStateException(
        "The brokers can't load the native libraries for snappy and zstd from any of these folders: %s\n  fix: set cacheIn(...) or java.io.tmpdir to a folder on a file system mounted without noexec"
            .formatted(ShortList.of(tried, tried.size())));
  }

  /**
   * Checks whether programs can be executed in a folder. On a file system that is mounted {@code
   * noexec}, access(2) of Linux denies the execution of every file.
   */
  private static boolean mayExecuteIn(Path folder) {
    if (!folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
      return true;
    }
    try {
      Path program =
          UniqueFileName.createIn(
              folder,
              ".so",
              PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      try {
        return Files.isExecutable(program);
      } finally {
        Files.deleteIfExists(program);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The cluster folder " + folder + " cannot be written to: " + IoErrorMessage.of(e), e);
    }
  }

  /**
   * Returns the files and folders to delete when this JVM ends. Child processes and watchdogs get
   * this list.
   */
  public List<Path> owned() {
    List<Path> owned = new ArrayList<>();
    if (isTemporary()) {
      owned.add(path);
      owned.add(lockBeside(path));
    } else {
      owned.add(childTemp());
    }
    ClusterDirectory other = natives;
    if (other != null) {
      owned.addAll(other.owned());
    }
    return owned;
  }

  /**
   * Returns the parent of a temporary folder, which is deleted when this JVM ends if it is empty.
   */
  public Optional<Path> ownedIfEmpty() {
    ClusterDirectory other = natives;
    return parent == null && other != null
        ? other.ownedIfEmpty()
        : Optional.ofNullable(parent).map(UserTempFolder::path);
  }

  /** Records a child process, so that a later JVM can kill it if this one ends without doing so. */
  public void record(ProcessHandle child) {
    try {
      children.add(child);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The process id of a child JVM can't be written to the cluster folder "
              + path
              + ": "
              + IoErrorMessage.of(e),
          e);
    }
  }

  /**
   * Adds an action for the exit of this JVM, if child processes still run then. It gets a file that
   * the JDK deletes after the last shutdown hook.
   */
  public void onExit(Consumer<Path> listener) {
    exitListeners.add(listener);
  }

  /** Removes the records of child processes, which then go on when the folder is closed. */
  public void forgetChildren() throws IOException {
    children.delete();
  }

  /**
   * Returns the files that a child JVM locks if it is to outlive this JVM. While they are locked,
   * no other JVM deletes the folder.
   */
  public List<Path> hostLocks() {
    List<Path> locks = new ArrayList<>();
    locks.add(hostLock(path));
    ClusterDirectory other = natives;
    if (other != null) {
      locks.addAll(other.hostLocks());
    }
    return locks;
  }

  private static Path hostLock(Path folder) {
    return folder.resolve(HOST_LOCK);
  }

  private static Path lockBeside(Path folder) {
    return folder.resolveSibling(folder.getFileName() + LOCK_SUFFIX);
  }

  /** Checks whether a child JVM that has outlived its parent is using a folder. */
  static boolean isHosted(Path folder) throws IOException {
    if (Files.notExists(hostLock(folder))) {
      return false;
    }
    Optional<OwnerLock> abandoned = OwnerLock.takeOver(hostLock(folder));
    if (abandoned.isPresent()) {
      abandoned.get().close();
    }
    return abandoned.isEmpty();
  }

  /**
   * Leaves the deletion at the end of this JVM to the warm server. Shutdown hooks of the
   * application may still need the cluster.
   */
  public void keepUntilExit() {
    removeHook();
  }

  /** Transfers the folder to a child JVM that has locked {@link #hostLocks()}. */
  public synchronized void leaveToChild() {
    closed = true;
    try {
      lock.close();
    } catch (IOException e) {
      // The system releases the lock when this JVM ends.
    }
    ClusterDirectory other = natives;
    if (other != null) {
      other.leaveToChild();
    }
    removeHook();
  }

  /**
   * Kills a child JVM that has outlived its parent and does not respond, and deletes its folder.
   */
  public static void remove(Path folder) {
    try {
      new ChildPidFile(folder).killAll();
      FileTree.delete(folder);
      Files.deleteIfExists(lockBeside(folder));
    } catch (IOException e) {
      LOG.warn("The cluster folder {} could not be removed; the next start tries again", folder, e);
    }
  }

  /** Kills the child processes that still run, and deletes the folder if it is temporary. */
  @Override
  public void close() {
    removeQuietly();
    removeHook();
  }

  private void removeHook() {
    try {
      Runtime.getRuntime().removeShutdownHook(exitHook);
    } catch (IllegalStateException exiting) {
      // The hook is already running, and has nothing left to do.
    }
  }

  /**
   * Closes the folder as {@link #close()} does, but moves a temporary folder to the user's kept
   * folders instead of deleting it. Returns its path.
   */
  public Path keep() {
    Path kept = moveAside();
    close();
    return kept;
  }

  private synchronized Path moveAside() {
    if (closed || parent == null) {
      return path;
    }
    try {
      children.killAll();
      FileTree.delete(childTemp());
      return moveToKept(path, parent);
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The cluster folder " + path + " could not be kept: " + IoErrorMessage.of(e), e);
    }
  }

  private static Path moveToKept(Path folder, UserTempFolder parent) throws IOException {
    Path kept = parent.kept().create().resolve(folder.getFileName());
    return FileRetry.call(() -> Files.move(folder, kept));
  }

  /**
   * Cleans up in a shutdown hook. Shutdown hooks run in parallel, and those of the application may
   * still need the cluster. So the hook deletes nothing while child processes run: these end after
   * all hooks, and delete the files themselves.
   */
  private void endWithJvm() {
    try {
      if (!children.anyAlive()) {
        removeQuietly();
      } else if (!exitListeners.isEmpty()) {
        announceExit();
      }
    } catch (NoClassDefFoundError closedLoader) {
      // Maven's exec:java closes the class loader before the hooks run. The next start cleans up.
    }
  }

  private synchronized void announceExit() {
    if (closed) {
      return;
    }
    try {
      Path file = Files.createFile(childTemp().resolve("exiting"));
      file.toFile().deleteOnExit();
      exitListeners.forEach(listener -> listener.accept(file));
    } catch (IOException e) {
      // The children detect the end of this JVM.
    }
  }

  private synchronized void removeQuietly() {
    if (closed) {
      return;
    }
    closed = true;
    try {
      if (parent != null) {
        children.killAll();
        FileTree.delete(path);
        lock.deleteAndRelease();
        IN_USE_HERE.remove(path);
        parent.removeIfEmpty();
      } else {
        try {
          removeOwn();
        } finally {
          lock.close();
          IN_USE_HERE.remove(path);
        }
      }
      ClusterDirectory other = natives;
      if (other != null) {
        other.close();
      }
    } catch (IOException e) {
      LOG.warn(
          "The cluster folder {} could not be cleaned up; the next start tries again", path, e);
    }
  }
}
