package dev.slipway.embedded.internal.warm;

import static java.util.Objects.requireNonNull;

import dev.slipway.embedded.internal.folder.ClusterDirectory;
import dev.slipway.embedded.internal.folder.IoErrorMessage;
import dev.slipway.embedded.internal.folder.OwnerLock;
import dev.slipway.embedded.internal.folder.UserTempFolder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The files by which JVMs find a warm server. The server listens on a socket in a folder that only
 * this user can enter. Beside the socket is a file that is locked while a JVM launches a server.
 */
public final class WarmServerFiles {
  private static final String SOCKET = ".socket";

  private static final String LOCK = "launch";

  /**
   * The lock files that this JVM holds. {@link OwnerLock} explains why the lock itself can't be
   * checked.
   */
  private static final Set<Path> LAUNCHING_HERE = ConcurrentHashMap.newKeySet();

  private final Path base;

  private WarmServerFiles(Path base) {
    this.base = base;
  }

  /**
   * Returns the files of a server.
   *
   * @param values all values that distinguish the server from others
   */
  public static WarmServerFiles of(Object... values) {
    SpecHash fingerprint = new SpecHash();
    for (Object part : values) {
      fingerprint.with(part);
    }
    try {
      return new WarmServerFiles(ensureFolder().resolve(fingerprint.digest()));
    } catch (IOException e) {
      throw inaccessible(e);
    }
  }

  /** Returns the files of all servers that have a socket file. Some of them may have ended. */
  public static List<WarmServerFiles> all() {
    List<WarmServerFiles> all = new ArrayList<>();
    all.addAll(in(UserTempFolder.ofThisUser()));
    runtimeFolder().ifPresent(runtime -> all.addAll(in(UserTempFolder.ofThisUserIn(runtime))));
    return all;
  }

  private static List<WarmServerFiles> in(UserTempFolder user) {
    List<WarmServerFiles> all = new ArrayList<>();
    try (DirectoryStream<Path> sockets =
        Files.newDirectoryStream(user.warm().path(), "*" + SOCKET)) {
      for (Path socket : sockets) {
        String name = requireNonNull(socket.getFileName()).toString();
        all.add(new WarmServerFiles(socket.resolveSibling(name.replace(SOCKET, ""))));
      }
    } catch (NoSuchFileException never) {
      return all;
    } catch (IOException e) {
      throw inaccessible(e);
    }
    return all;
  }

  /**
   * Creates and returns the folder of the sockets. It is below {@code XDG_RUNTIME_DIR} if that
   * exists, since the system deletes that folder when the user logs out, and the servers end with
   * it (XDG Base Directory Specification). Else it is in the machine's temporary folder.
   */
  private static Path ensureFolder() throws IOException {
    Optional<Path> runtime = runtimeFolder();
    if (runtime.isPresent()) {
      Path folder = createWithRetries(UserTempFolder.ofThisUserIn(runtime.get()).warm());
      if (Files.getOwner(folder).equals(Files.getOwner(runtime.get()))) {
        return folder;
      }
    }
    return createWithRetries(UserTempFolder.ofThisUser().warm());
  }

  private static Optional<Path> runtimeFolder() {
    return Optional.ofNullable(System.getenv("XDG_RUNTIME_DIR"))
        .filter(reason -> !reason.isEmpty())
        .map(Path::of)
        .filter(Files::isWritable);
  }

  /**
   * Creates the folder, again if need be: a server that ends at the same moment removes the empty
   * folder.
   */
  private static Path createWithRetries(UserTempFolder folder) throws IOException {
    while (true) {
      try {
        return folder.create();
      } catch (NoSuchFileException removed) {
        // The next attempt creates it again.
      }
    }
  }

  public Path socket() {
    return base.resolveSibling(base.getFileName() + SOCKET);
  }

  /**
   * Locks the launch of a server for this JVM. Returns empty if another launch is in progress; the
   * caller then checks again whether the server runs.
   */
  public Optional<Turn> tryLock() {
    Path file = base.resolveSibling(LOCK);
    if (!LAUNCHING_HERE.add(file)) {
      return Optional.empty();
    }
    Optional<OwnerLock> lock = Optional.empty();
    try {
      ensureFolder();
      lock = OwnerLock.createOrTake(file);
      return lock.map(taken -> new Turn(file, taken));
    } catch (NoSuchFileException folderRemoved) {
      return Optional.empty();
    } catch (IOException e) {
      throw inaccessible(e);
    } finally {
      if (lock.isEmpty()) {
        LAUNCHING_HERE.remove(file);
      }
    }
  }

  /**
   * A lock on the launch of a server, held until it is closed. Its file is deleted, so that the
   * folder can be. Two JVMs can then hold the locks of different files, and launch two servers. The
   * one without the socket ends after its runs.
   */
  public record Turn(Path file, OwnerLock lock) implements AutoCloseable {
    @Override
    public void close() {
      try {
        lock.deleteAndRelease();
      } catch (IOException e) {
        throw inaccessible(e);
      } finally {
        LAUNCHING_HERE.remove(file);
      }
    }
  }

  /** Returns the beginning of the name of the server's own folder. */
  public String name() {
    return String.valueOf(base.getFileName());
  }

  /**
   * Deletes the socket of a server that is gone or does not respond. The caller must hold the
   * {@link #tryLock lock}, since another JVM may launch a server meanwhile.
   */
  public void deleteSocket() {
    delete(socket());
  }

  /** Deletes the folder of the sockets unless it has any file. */
  public void removeFolderIfEmpty() {
    try {
      Files.deleteIfExists(base.resolveSibling(""));
    } catch (IOException notEmpty) {
      // A server uses it.
    }
  }

  /** Kills the server, and removes its files. */
  public void kill() {
    try (DirectoryStream<Path> folders =
        Files.newDirectoryStream(UserTempFolder.ofThisUser().warm().create(), name() + "-*")) {
      for (Path folder : folders) {
        if (Files.isDirectory(folder)) {
          ClusterDirectory.remove(folder);
        }
      }
    } catch (IOException e) {
      throw inaccessible(e);
    }
    deleteSocket();
  }

  private static void delete(Path file) {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      throw inaccessible(e);
    }
  }

  private static UncheckedIOException inaccessible(IOException cause) {
    return new UncheckedIOException(
        "The socket and lock files of the warm server can't be accessed: "
            + IoErrorMessage.of(cause),
        cause);
  }
}
