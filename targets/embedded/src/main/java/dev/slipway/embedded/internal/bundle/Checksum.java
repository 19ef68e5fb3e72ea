package dev.slipway.embedded.internal.bundle;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.zip.CRC32;

/**
 * Calculates checksums that detect damaged files and changed texts, fast enough for each start.
 * They do not protect against manipulation: a cryptographic digest loads a hundred classes in a new
 * JVM.
 */
public final class Checksum {

  public static final int HEXADECIMAL = 16;

  private static final int BLOCK = 1 << 16;

  private Checksum() {}

  /** Returns the CRC-32 of a file. */
  public static long of(Path file) throws IOException {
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
