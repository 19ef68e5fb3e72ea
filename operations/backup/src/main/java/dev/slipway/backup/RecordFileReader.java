package dev.slipway.backup;

import java.io.BufferedInputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.zip.CRC32C;
import java.util.zip.CheckedInputStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Reads files that {@link RecordFileWriter} has written. */
final class RecordFileReader implements Closeable {
  private static final int BUFFER = 1 << 16;

  private final DataInputStream in;

  RecordFileReader(InputStream from) {
    in = new DataInputStream(new BufferedInputStream(from, BUFFER));
  }

  /** A sequence of records of the same partition. */
  record Run(TopicPartition partition, int size) {}

  /**
   * Returns the next run, or an empty result at the end. All records of the previous run must be
   * read before.
   */
  Optional<Run> run() throws IOException {
    String topic = in.readUTF();
    return topic.isEmpty()
        ? Optional.empty()
        : Optional.of(new Run(new TopicPartition(topic, in.readInt()), in.readInt()));
  }

  /** Returns the next record of the run. */
  BackupRecord next() throws IOException {
    long offset = in.readLong();
    long timestamp = in.readLong();
    byte[] key = bytes();
    byte[] value = bytes();
    int count = in.readInt();
    List<Header> headers = new ArrayList<>(count);
    for (int i = 0; i < count; i++) {
      headers.add(
          BackupRecord.header(
              new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8), bytes()));
    }
    return new BackupRecord(offset, timestamp, key, value, headers);
  }

  private byte @Nullable [] bytes() throws IOException {
    int length = in.readInt();
    return length < 0 ? null : in.readNBytes(length);
  }

  /** Returns the checksum of a complete file, in the format of {@link RecordFile}. */
  static String checksum(InputStream file) throws IOException {
    CRC32C checksum = new CRC32C();
    try (InputStream all = new CheckedInputStream(file, checksum)) {
      all.transferTo(OutputStream.nullOutputStream());
    }
    return Long.toHexString(checksum.getValue());
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
