package dev.slipway.embedded.internal.bundle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.CRC32;

/**
 * Calculates checksums that detect damaged files and changed texts, fast enough for each start.
 * They do not protect against manipulation: a cryptographic digest loads a hundred classes in a new
 * JVM.
 */
public final class QuickChecksum {

  public static final int HEXADECIMAL = 16;

  private static final int BLOCK = 1 << 16;

  /** The age from which another write changes the time of a file, on every file system. */
  private static final Duration SETTLED = Duration.ofSeconds(3);

  /** The files that this JVM has read. Each cluster checks the same 130 MB. */
  private static final Map<Path, Known> KNOWN = new ConcurrentHashMap<>();

  private record Known(long size, FileTime time, long checksum) {}

  private QuickChecksum() {}

  /** Returns the CRC-32 of a file. It is read again only if its size or its time has changed. */
  public static long of(Path file) throws IOException {
    BasicFileAttributes state = Files.readAttributes(file, BasicFileAttributes.class);
    FileTime time = state.lastModifiedTime();
    Known known = KNOWN.get(file);
    if (known != null && known.size() == state.size() && known.time().equals(time)) {
      return known.checksum();
    }
    boolean isSettled = time.toInstant().plus(SETTLED).isBefore(Instant.now());
    long checksum = read(file);
    if (isSettled) {
      KNOWN.put(file, new Known(state.size(), time, checksum));
    }
    return checksum;
  }

  private static long read(Path file) throws IOException {
    CRC32 checksum = new CRC32();
    try (FileChannel channel = FileChannel.open(file)) {
      // A direct buffer for each file would stay until the next garbage collection.
      ByteBuffer block = ByteBuffer.allocate(BLOCK);
      while (channel.read(block) >= 0) {
        checksum.update(block.flip());
        block.clear();
      }
    }
    return checksum.getValue();
  }

  /**
   * Returns a checksum of sixteen hexadecimal digits, which is enough to distinguish the few texts
   * of one user.
   */
  public static String of(String text) {
    CRC32 checksum = new CRC32();
    checksum.update(text.getBytes(StandardCharsets.UTF_8));
    return HexFormat.of()
        .toHexDigits(checksum.getValue() << Integer.SIZE | Integer.toUnsignedLong(text.hashCode()));
  }
}
