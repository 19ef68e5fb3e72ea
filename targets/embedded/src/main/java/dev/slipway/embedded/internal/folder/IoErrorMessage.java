package dev.slipway.embedded.internal.folder;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;

/**
 * Describes an {@link IOException}. The messages of several exceptions consist only of the path.
 */
public final class IoErrorMessage {

  private IoErrorMessage() {}

  public static String of(IOException failure) {
    String message = String.valueOf(failure.getMessage());
    if (failure instanceof AccessDeniedException) {
      return message + ": permission denied for this user";
    }
    if (failure instanceof NoSuchFileException) {
      return message + ": does not exist";
    }
    if (failure instanceof FileAlreadyExistsException || failure instanceof NotDirectoryException) {
      return message + ": exists and is not a folder";
    }
    if (failure instanceof DirectoryNotEmptyException) {
      return message + ": is not empty";
    }
    return failure.getMessage() == null ? failure.toString() : message;
  }
}
