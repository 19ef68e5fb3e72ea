package dev.slipway.kubernetes.internal.agent;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** The registered brokers and the partitions, as one broker knows them. */
public final class ClusterView {

  private static final int METADATA = 3;
  private static final int UNKNOWN_TOPIC = 3;

  /** The first version with the ids of topics. */
  private static final int VERSION = 10;

  /** The addresses of the registered brokers, by id. */
  final Map<Integer, String> brokers;

  final List<PartitionState> partitions;

  public ClusterView(Map<Integer, String> brokers, List<PartitionState> partitions) {
    this.brokers = brokers;
    this.partitions = partitions;
  }

  /**
   * Reads all topics with one request. An admin client takes several times as long in a new JVM.
   *
   * @see <a href="https://kafka.apache.org/39/protocol.html#The_Messages_Metadata">Kafka:
   *     Metadata</a>
   */
  static ClusterView read(BrokerConnection connection) throws IOException {
    RequestWriter request = new RequestWriter();
    request.writeLength(-1); // all topics
    request.write(new byte[3]); // no new topics, and no permissions of the cluster or of topics
    request.writeNoTags();
    ResponseReader response =
        new ResponseReader(connection.request(METADATA, VERSION, request.bytes()));
    response.readTags();
    // A quota delays the next request by at most a second, and leaves this response complete.
    response.readInt();
    Map<Integer, String> brokers = new HashMap<>();
    for (int left = response.readLength(); left > 0; left--) {
      brokers.put(response.readInt(), response.readText() + ":" + response.readInt());
      response.readText(); // rack
      response.readTags();
    }
    response.readText(); // cluster id
    response.readInt(); // controller
    List<PartitionState> partitions = new ArrayList<>();
    for (int left = response.readLength(); left > 0; left--) {
      readTopic(response, partitions);
    }
    return new ClusterView(brokers, partitions);
  }

  private static void readTopic(ResponseReader response, List<PartitionState> partitions)
      throws IOException {
    int error = response.readShort();
    String topic = response.readText();
    if (error != 0 && error != UNKNOWN_TOPIC) {
      throw new IOException("Kafka's error code for the topic " + topic + " is " + error);
    }
    Optional<String> id = topicId(new Uuid(response.readLong(), response.readLong()));
    response.readBytes(1); // internal
    for (int left = response.readLength(); left > 0; left--) {
      response.readShort(); // the error, which a missing leader explains
      int number = response.readInt();
      int leader = response.readInt();
      response.readInt(); // its epoch
      partitions.add(
          new PartitionState(topic, number, id, leader, response.readInts(), response.readInts()));
      response.readInts(); // offline replicas
      response.readTags();
    }
    response.readInt(); // permissions
    response.readTags();
  }

  static Optional<String> topicId(@Nullable Uuid id) {
    return id == null || id.equals(Uuid.ZERO_UUID) ? Optional.empty() : Optional.of(id.toString());
  }
}
