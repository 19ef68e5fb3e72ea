package dev.slipway.embedded.internal.folder;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.FileAttribute;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/**
 * The folder of a user in the machine's temporary folder, which has all cluster folders of this
 * user, so that leftovers can be found. Other users must not be able to write to it: child JVMs run
 * code and read configuration from there.
 */
public final class UserTempFolder {

  private final Path path;

  /** The path without the suffix of its purpose. */
  private final Path plain;

  private UserTempFolder(Path plain, String suffix) {
    this.plain = plain;
    this.path = plain.resolveSibling(plain.getFileName() + suffix);
  }

  /**
   * Returns the folder of this JVM's user, which {@link #create()} creates if it does not exist.
   */
  public static UserTempFolder ofThisUser() {
    return ofThisUserIn(systemTemp());
  }

  /**
   * Returns the folder of this JVM's user in another parent folder. The user is determined without
   * writing to that parent.
   */
  public static UserTempFolder ofThisUserIn(Path folder) {
    return in(folder, UserName.ofThisUser(systemTemp()));
  }

  private static Path systemTemp() {
    return Path.of(System.getProperty("java.io.tmpdir"));
  }

  public static UserTempFolder in(Path temp, String user) {
    return new UserTempFolder(temp.toAbsolutePath().resolve("slipway-" + user), "");
  }

  /**
   * Returns the folder for clusters that the user keeps. Nothing in it is deleted automatically.
   */
  UserTempFolder kept() {
    return new UserTempFolder(plain, "-kept");
  }

  /** Returns the folder for warm servers and their clusters. */
  public UserTempFolder warm() {
    return new UserTempFolder(plain, "-warm");
  }

  public Path path() {
    return path;
  }

  /** Creates the folder, or checks that the existing folder belongs to the user. */
  public Path create() throws IOException {
    try {
      Files.createDirectory(path, onlyForTheUser());
    } catch (FileAlreadyExistsException e) {
      // The owner is checked below.
    } catch (IOException e) {
      throw new IOException(
          "no folder can be created in the temporary folder "
              + path.getParent()
              + ": "
              + IoErrorMessage.of(e)
              + "\n  fix: create that folder with write permission for this user, or set java.io.tmpdir to another folder",
          e);
    }
    Path probe;
    try {
      probe = UniqueFileName.createIn(path, ".probe", onlyForTheUserFile());
    } catch (AccessDeniedException e) {
      throw notOwned(e);
    }
    try {
      if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) || hasOtherOwner(probe)) {
        throw notOwned(null);
      }
    } finally {
      Files.deleteIfExists(probe);
    }
    return path;
  }

  /**
   * Compares owners on POSIX systems. On Windows each user has a temporary folder, in which an
   * elevated prompt creates files for the group Administrators.
   */
  private boolean hasOtherOwner(Path own) throws IOException {
    return isPosix()
        && !Files.getOwner(path, LinkOption.NOFOLLOW_LINKS).equals(Files.getOwner(own));
  }

  private boolean isPosix() {
    return path.getFileSystem().supportedFileAttributeViews().contains("posix");
  }

  private IOException notOwned(@Nullable IOException cause) {
    return new IOException(
        "The folder "
            + path
            + " belongs to another user, or is not writable.\n  fix: set java.io.tmpdir to your own folder",
        cause);
  }

  /** Deletes the folder if it is empty. */
  public void removeIfEmpty() {
    try {
      Files.deleteIfExists(path);
    } catch (IOException notEmpty) {
      // Other clusters of this user are in it.
    }
  }

  private FileAttribute<?>[] onlyForTheUser() {
    return posix("rwx------");
  }

  private FileAttribute<?>[] onlyForTheUserFile() {
    return posix("rw-------");
  }

  private FileAttribute<?>[] posix(String permissions) {
    return isPosix()
        ? new FileAttribute<?>[] {
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString(permissions))
        }
        : new FileAttribute<?>[0];
  }
}
