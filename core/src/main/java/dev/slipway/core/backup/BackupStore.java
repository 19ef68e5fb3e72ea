package dev.slipway.core.backup;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Set;

/**
 * A storage for backups: named files, each written once and as a whole. Implement it to store
 * backups elsewhere, such as in a bucket. Only one thread uses a store at a time.
 */
public interface BackupStore {
  /**
   * Locks the store for writing until the result is closed. By default there is no lock: two
   * backups at once in one store then damage each other.
   *
   * @throws IOException if another process or thread has the lock
   */
  default Closeable lock() throws IOException {
    return () -> {};
  }

  /** Returns the names of all files that were written completely. */
  Set<String> names() throws IOException;

  /**
   * Writes a file and replaces one of the same name. The file exists only after its content was
   * written without an exception, and must then be durable.
   *
   * @param name a name of letters, digits, hyphens and dots
   */
  void write(String name, Content content) throws IOException;

  /**
   * Opens a file for reading from its beginning. The caller closes the stream.
   *
   * <p>A restore reads each file twice, since it compares the checksums first.
   */
  InputStream read(String name) throws IOException;

  /** Writes the content of a file. */
  @FunctionalInterface
  interface Content {
    /**
     * Writes the whole content, without closing the stream. A store calls it once. To retry, a
     * store either keeps the bytes that were written, or throws the exception, after which the
     * backup can be continued.
     */
    void writeTo(OutputStream out) throws IOException;
  }
}
