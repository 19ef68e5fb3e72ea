package dev.slipway.kubernetes.internal.agent;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Finds the last complete batch of a segment. A crash can leave an incomplete batch, zeros, and an
 * index that points beyond the batches.
 *
 * @see <a href="https://kafka.apache.org/39/documentation.html#recordbatch">Kafka: record batch</a>
 */
final class SegmentReader {

  /** The bytes of a batch before those that its length counts. */
  private static final int OFFSET_AND_LENGTH = 12;

  private static final int MAGIC_POSITION = 16;

  /** The first format whose batches begin with their first offset. Older ones have their last. */
  private static final int MAGIC = 2;

  private static final int LAST_DELTA_POSITION = 23;

  /** The bytes that are read of each batch. No batch of a supported format is shorter. */
  private static final int HEADER = 27;

  private static final int INDEX_ENTRY = 8;

  /** The part of the segment that was read last. Kafka indexes a batch after each 4 KiB. */
  private final ByteBuffer buffer = ByteBuffer.allocate(8_192);

  private long bufferPosition;

  /** Returns the end of a segment; empty if it has no batch. */
  Optional<LogPosition> end(File segment, File index) throws IOException {
    buffer.limit(0);
    try (RandomAccessFile log = new RandomAccessFile(segment, "r")) {
      long length = log.length();
      if (length > buffer.capacity() && index.exists()) {
        try (RandomAccessFile entries = new RandomAccessFile(index, "r")) {
          for (long entry = entriesBefore(entries, length) - 1; entry >= 0; entry--) {
            Optional<LogPosition> end = end(log, position(entries, entry), length);
            if (end.isPresent()) {
              return end;
            }
          }
        }
      }
      return end(log, 0, length);
    }
  }

  /** Counts the entries that point into a segment. The index of an open segment ends with zeros. */
  static long entriesBefore(RandomAccessFile entries, long length) throws IOException {
    long low = 0;
    long high = Math.min(entries.length() / INDEX_ENTRY, length / HEADER);
    while (low < high) {
      long middle = (low + high) / 2;
      int position = position(entries, middle);
      if (position > 0 && position < length) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  private static int position(RandomAccessFile entries, long entry) throws IOException {
    byte[] position = new byte[Integer.BYTES];
    entries.seek(entry * INDEX_ENTRY + Integer.BYTES);
    entries.readFully(position);
    return Math.max(0, ByteBuffer.wrap(position).getInt());
  }

  private Optional<LogPosition> end(RandomAccessFile log, long from, long length)
      throws IOException {
    Optional<LogPosition> end = Optional.empty();
    long position = from;
    while (position + HEADER <= length) {
      int at = load(log, position, length);
      long offset = buffer.getLong(at);
      int size = buffer.getInt(at + Long.BYTES);
      position += OFFSET_AND_LENGTH + (long) size;
      if (size <= 0 || position > length) {
        break;
      }
      end =
          Optional.of(
              buffer.get(at + MAGIC_POSITION) >= MAGIC
                  ? new LogPosition(
                      buffer.getInt(at + OFFSET_AND_LENGTH),
                      offset + buffer.getInt(at + LAST_DELTA_POSITION) + 1)
                  : new LogPosition(LogPosition.NO_EPOCH, offset + 1));
    }
    return end;
  }

  /** Makes the buffer have the header at a position of the segment, and returns its index. */
  private int load(RandomAccessFile log, long position, long length) throws IOException {
    if (position < bufferPosition || position + HEADER > bufferPosition + buffer.limit()) {
      buffer.limit((int) Math.min(buffer.capacity(), length - position));
      log.seek(position);
      log.readFully(buffer.array(), 0, buffer.limit());
      bufferPosition = position;
    }
    return (int) (position - bufferPosition);
  }
}
