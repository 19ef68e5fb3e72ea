package dev.slipway.core.internal.protocol;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;

/**
 * Reads the metadata of KRaft controllers as a broker does: the latest snapshot, then the log.
 *
 * @see <a
 *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-630%3A+Kafka+Raft+Snapshot">KIP-630</a>
 */
public final class MetadataLogClient implements Closeable {
  private static final Duration RESPONSE = Duration.ofSeconds(30);
  private static final int FETCH = 1;
  private static final int FETCH_WITH_TOPIC_IDS = 13;
  private static final int FETCH_SNAPSHOT = 59;
  private static final int MAX_BYTES = 1 << 23;
  private static final int FENCED_LEADER_EPOCH = 74;
  private static final int CONTROL_BATCH = 0x20;
  private static final int ONE_ELEMENT = 2;
  private static final int DIVERGING_TAG = 0;
  private static final int LEADER_TAG = 1;
  private static final int SNAPSHOT_TAG = 2;

  private final KafkaProtocolClient client;
  private final RecordReader reader;
  private int leaderEpoch;
  private long offset;
  private int epoch;

  private MetadataLogClient(KafkaProtocolClient client, RecordReader reader) {
    this.client = client;
    this.reader = reader;
  }

  /** Receives metadata records in order. */
  public interface RecordReader {
    /** Reads the fields of one record, whose type is its API key. */
    void read(int type, FlexibleInput fields) throws IOException;
  }

  /**
   * Reads at least the records that are committed when it begins, and returns the offset of the
   * last of them.
   *
   * @throws IOException if the controller isn't the leader, or doesn't respond in time
   */
  public static long read(Endpoint leader, ListenerSecurity security, RecordReader reader)
      throws IOException {
    try (MetadataLogClient log = open(leader, security, reader)) {
      return log.catchUp();
    }
  }

  /** Connects to the leader. Nothing is read yet. */
  public static MetadataLogClient open(
      Endpoint leader, ListenerSecurity security, RecordReader reader) throws IOException {
    return new MetadataLogClient(KafkaProtocolClient.open(leader, security, RESPONSE), reader);
  }

  @Override
  public void close() throws IOException {
    client.close();
  }

  /** Continues to read, like {@link #read}. */
  public long catchUp() throws IOException {
    long committed = fetch();
    if (committed <= 0) {
      throw new IOException("the active controller has committed no metadata yet");
    }
    while (offset < committed) {
      fetch();
    }
    return committed - 1;
  }

  /** Reads the next records, and returns the high watermark. */
  private long fetch() throws IOException {
    FlexibleInput response = request(FETCH, FETCH_WITH_TOPIC_IDS, this::writeFetch);
    response.readInt(); // session id
    response.readLength(); // topics
    response.readUuid();
    int error = partitionError(response);
    long committed = response.readLong();
    response.skipNBytes(2L * Long.BYTES); // last stable offset, first offset
    response.readLength(); // aborted transactions
    response.readInt(); // preferred replica
    byte[] batches = response.readNBytes(Math.max(0, response.readLength()));
    Map<Integer, FlexibleInput> tags = response.readTags();
    FlexibleInput leader = tags.get(LEADER_TAG);
    if (error == FENCED_LEADER_EPOCH && leaderEpoch == 0 && leader != null) {
      leader.readInt(); // id
      leaderEpoch = leader.readInt();
      return fetch();
    }
    KafkaProtocolClient.require(error, 0, "Kafka's error code for a fetch of the metadata log");
    FlexibleInput snapshot = tags.get(SNAPSHOT_TAG);
    if (tags.containsKey(DIVERGING_TAG) || (snapshot != null && offset > 0)) {
      throw new IOException("the metadata log was truncated while Slipway read it");
    }
    if (snapshot == null) {
      readBatches(batches);
    } else {
      readSnapshot(snapshot.readLong(), snapshot.readInt());
    }
    return committed;
  }

  private void writeFetch(DataOutputStream request) throws IOException {
    request.writeInt(-1); // no replica
    request.writeLong(0); // longest wait, fewest bytes
    request.writeInt(MAX_BYTES);
    request.writeByte(0); // isolation level
    request.writeInt(0); // session id
    request.writeInt(-1); // session epoch
    request.writeByte(ONE_ELEMENT);
    request.writeLong(0);
    request.writeLong(1); // id of the metadata topic
    writePartition(request, offset, epoch);
    request.writeLong(-1); // first offset
    request.writeInt(MAX_BYTES);
    request.write(new byte[] {0, 0, 1, 1, 0}); // no tags, forgotten topics or rack
  }

  private void writePartition(DataOutputStream request, long end, int lastEpoch)
      throws IOException {
    request.writeByte(ONE_ELEMENT);
    request.writeInt(0); // partition
    request.writeInt(leaderEpoch);
    request.writeLong(end);
    request.writeInt(lastEpoch);
  }

  private void readSnapshot(long end, int lastEpoch) throws IOException {
    ByteArrayOutputStream batches = new ByteArrayOutputStream();
    long size;
    do {
      FlexibleInput response =
          request(
              FETCH_SNAPSHOT,
              0,
              request -> {
                String topic = "__cluster_metadata";
                request.writeInt(-1); // no replica
                request.writeInt(MAX_BYTES);
                request.writeByte(ONE_ELEMENT);
                request.writeByte(topic.length() + 1);
                request.writeBytes(topic);
                writePartition(request, end, lastEpoch);
                request.writeByte(0); // no tags
                request.writeLong(batches.size());
                request.write(new byte[3]); // no tags
              });
      response.readLength(); // topics
      response.readText();
      KafkaProtocolClient.require(
          partitionError(response), 0, "Kafka's error code for a fetch of the metadata snapshot");
      response.skipNBytes(Long.BYTES + Integer.BYTES); // snapshot id
      response.readTags();
      size = response.readLong();
      response.readLong(); // position
      batches.write(response.readNBytes(response.readLength()));
    } while (batches.size() < size);
    readBatches(batches.toByteArray());
    offset = end;
    epoch = lastEpoch;
  }

  private FlexibleInput request(int key, int version, KafkaProtocolClient.Body body)
      throws IOException {
    FlexibleInput response =
        new FlexibleInput(client.requestFlexible(key, version, body).readAllBytes());
    response.readInt(); // throttle time
    KafkaProtocolClient.require(response.readShort(), 0, "error code in the controller's response");
    return response;
  }

  private static int partitionError(FlexibleInput response) throws IOException {
    response.readLength(); // partitions
    response.readInt(); // partition
    return response.readShort();
  }

  /** Reads all complete batches. A response may end within one. */
  private void readBatches(byte[] bytes) throws IOException {
    FlexibleInput batches = new FlexibleInput(bytes);
    while (batches.available() > Long.BYTES + Integer.BYTES) {
      long first = batches.readLong();
      int size = batches.readInt();
      if (size > batches.available()) {
        return;
      }
      FlexibleInput batch = new FlexibleInput(batches.readNBytes(size));
      epoch = batch.readInt();
      batch.skipNBytes(1L + Integer.BYTES); // format, checksum
      boolean isControl = (batch.readShort() & CONTROL_BATCH) != 0;
      offset = first + batch.readInt() + 1;
      batch.skipNBytes(3L * Long.BYTES + Short.BYTES + Integer.BYTES); // timestamps, producer
      for (int left = isControl ? 0 : batch.readInt(); left > 0; left--) {
        readRecord(batch.readRecordPart());
      }
    }
  }

  private void readRecord(FlexibleInput record) throws IOException {
    record.readByte(); // attributes
    record.readVarint(); // timestamp
    record.readVarint(); // offset
    record.readRecordPart(); // key
    FlexibleInput value = record.readRecordPart();
    value.readVarint(); // frame version
    int type = value.readVarint();
    value.readVarint(); // record version
    reader.read(type, value);
  }
}
