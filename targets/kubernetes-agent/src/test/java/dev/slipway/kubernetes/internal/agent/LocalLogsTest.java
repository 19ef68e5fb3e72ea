package dev.slipway.kubernetes.internal.agent;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.record.SimpleRecord;
import org.apache.kafka.common.record.TimestampType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LocalLogsTest {
  @TempDir private Path root;

  private LocalLogs logs() throws IOException {
    return new LocalLogs(
        Files.createDirectories(root.resolve("a"))
            + ", "
            + Files.createDirectories(root.resolve("b")));
  }

  private void write(String name, byte[]... parts) throws IOException {
    Path file = root.resolve("b/" + name);
    Files.createDirectories(file.resolveSibling("."));
    try (OutputStream out = Files.newOutputStream(file)) {
      for (byte[] part : parts) {
        out.write(part);
      }
    }
  }

  /** Returns three records as Kafka writes them. */
  private static byte[] batch(int magic, long offset) {
    SimpleRecord record = new SimpleRecord(1, new byte[] {1, 2, 3});
    ByteBuffer buffer =
        MemoryRecords.withRecords(
                (byte) magic,
                offset,
                Compression.NONE,
                TimestampType.CREATE_TIME,
                -1,
                (short) -1,
                -1,
                magic < 2 ? -1 : 7,
                false,
                record,
                record,
                record)
            .buffer();
    byte[] bytes = new byte[buffer.remaining()];
    buffer.get(bytes);
    return bytes;
  }

  private static byte[] index(int zeros, int... positions) {
    ByteBuffer entries = ByteBuffer.allocate(8 * (positions.length + zeros));
    IntStream.of(positions).forEach(position -> entries.putInt(1).putInt(position));
    return entries.array();
  }

  private String end() throws IOException {
    return logs().end("ledger-0", Optional.of("present")).toString();
  }

  @Test
  void tellsStateByFilesOfKafka() throws IOException {
    write("meta.properties");
    write("__cluster_metadata-0/quorum-state");
    assertThat(logs().state()).isEqualTo(VolumeState.EMPTY);
    write("recovery-point-offset-checkpoint");
    assertThat(logs().state()).isEqualTo(VolumeState.NOT_SHUT_DOWN);
    write(".kafka_cleanshutdown");
    assertThat(logs().state()).isEqualTo(VolumeState.SHUT_DOWN);

    logs().markOutdated();
    assertThat(logs().state()).isEqualTo(VolumeState.OUTDATED);
    logs().unmark();
    assertThat(logs().state()).isEqualTo(VolumeState.SHUT_DOWN);
  }

  @Test
  void takesNoVolumeWithLogsForEmpty() throws IOException {
    assertThat(new LocalLogs(root.resolve("missing").toString()).state())
        .isEqualTo(VolumeState.EMPTY);
    write("__cluster_metadata-0/quorum-state");
    write("ledger-0/partition.metadata");

    assertThat(logs().partitions()).containsExactly("ledger-0");
    assertThat(logs().state()).isEqualTo(VolumeState.NOT_SHUT_DOWN);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void readsLastCompleteBatchOfLastSegment(int magic) throws IOException {
    String last = "ledger-0/00000000000000000100.log";
    assertThat(end()).isEqualTo("0 in epoch -1");
    write("ledger-0/00000000000000000000.log", batch(magic, 0));
    assertThat(end()).startsWith("3 ");
    write(last);
    assertThat(end()).isEqualTo("100 in epoch -1");
    for (byte[] tail :
        List.of(new byte[0], new byte[99], Arrays.copyOf(batch(magic, 106), 30), new byte[5])) {
      write(last, batch(magic, 100), batch(magic, 103), tail);
      assertThat(end()).isEqualTo("106 in epoch " + (magic < 2 ? -1 : 7));
    }
  }

  @Test
  void beginsAtLastIndexEntryThatSegmentHas() throws IOException {
    String segment = "ledger-0/00000000000000000000";
    // Only the index leads past the zeros at the beginning.
    int size = batch(2, 7).length;
    write(segment + ".log", new byte[9_000], batch(2, 7), batch(2, 10), new byte[500]);
    write(segment + ".index", index(9, 20, 9_000));
    assertThat(end()).startsWith("13 ");
    write(
        segment + ".index",
        index(9, 9_000, 9_000 + size, 9_100 + 2 * size, 9_200 + 2 * size, 50_000, 60_000));
    assertThat(end()).startsWith("13 ");
    write(segment + ".log", batch(2, 0));
    assertThat(end()).startsWith("3 ");
  }

  @Test
  void readsSegmentWithoutIndexAcrossItsBuffer() throws IOException {
    write(
        "ledger-0/00000000000000000000.log",
        IntStream.range(0, 1_000).mapToObj(number -> batch(2, 3L * number)).toArray(byte[][]::new));

    assertThat(end()).isEqualTo("3000 in epoch 7");
  }

  @Test
  void findsLastEntryBeforeZeros() throws IOException {
    for (int entries = 0; entries < 6; entries++) {
      for (int zeros = 0; zeros < 4; zeros++) {
        write("one.index", index(zeros, IntStream.rangeClosed(1, entries).toArray()));
        try (RandomAccessFile index =
            new RandomAccessFile(root.resolve("b/one.index").toFile(), "r")) {
          assertThat(SegmentReader.entriesBefore(index, 1_000)).isEqualTo(entries);
        }
      }
    }
  }

  @Test
  void ignoresLogOfEarlierTopic() throws IOException {
    write("ledger-0/00000000000000000000.log", batch(2, 0));
    write(
        "ledger-0/partition.metadata",
        "version: 0\ntopic_id: earlier".getBytes(StandardCharsets.UTF_8));

    assertThat(end()).isEqualTo("0 in epoch -1");
    assertThat(logs().end("ledger-0", Optional.of("earlier"))).hasToString("3 in epoch 7");
    assertThat(logs().end("ledger-0", Optional.empty())).hasToString("3 in epoch 7");
  }

  @Test
  void readsIndexWithoutZerosAndWithoutUsableEntry() throws IOException {
    String segment = "ledger-0/00000000000000000000";
    write(segment + ".log", new byte[9_000], batch(2, 7));
    write(segment + ".index", index(0, 9_000));
    LogPosition end = logs().end("ledger-0", Optional.empty());
    assertThat(end.offset()).isEqualTo(10);
    assertThat(end.epoch()).isEqualTo(7);

    write(segment + ".log", batch(2, 0), new byte[10_000]);
    assertThat(end()).startsWith("3 ");
  }

  @Test
  void opensNoIndexOfSegmentThatFitsIntoBuffer() throws IOException {
    String segment = "ledger-0/00000000000000000000";
    write(segment + ".log", Arrays.copyOf(batch(2, 0), 8_192));
    write(segment + ".index/unreadable");

    assertThat(end()).startsWith("3 ");
  }

  @Test
  void countsOnlyEntriesThatFitIntoSegment() throws IOException {
    write("beyond.index", index(0, 10, 1_000, 2_000));
    write("many.index", index(0, 1, 2, 3, 4, 5));
    try (RandomAccessFile beyond =
            new RandomAccessFile(root.resolve("b/beyond.index").toFile(), "r");
        RandomAccessFile many = new RandomAccessFile(root.resolve("b/many.index").toFile(), "r")) {
      assertThat(SegmentReader.entriesBefore(beyond, 1_000)).isEqualTo(1);
      assertThat(SegmentReader.entriesBefore(many, 60)).isEqualTo(2);
    }
  }
}
