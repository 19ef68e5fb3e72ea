package dev.slipway.core.internal.protocol;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Requests the status of the KRaft quorum from one controller, without a broker.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html#The_Messages_DescribeQuorum">Kafka
 *     protocol guide: DescribeQuorum</a>
 */
final class DescribeQuorumClient {
  /**
   * The lag up to which a member counts as caught up. After the same time without a leader,
   * controllers elect another one.
   */
  private static final Duration CAUGHT_UP = Duration.ofSeconds(2);

  private static final int DESCRIBE_QUORUM = 55;
  private static final int VERSION = 1;
  private static final int NOT_THE_LEADER = 6;
  private static final String METADATA = "__cluster_metadata";

  private DescribeQuorumClient() {}

  /**
   * Returns whether each member of the quorum has caught up with the leader. If not, the member is
   * down or still copies metadata.
   *
   * @param address the address of the controller
   * @param security the security protocol of its listener
   * @param timeout the time limit for connecting, and for each response
   * @return the members by id; empty if this controller isn't the leader
   * @throws IOException if there is no response in time, or an invalid one
   */
  static Optional<Map<Integer, Boolean>> members(
      Endpoint address, ListenerSecurity security, Duration timeout) throws IOException {
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      DataInputStream answer =
          client.requestFlexible(DESCRIBE_QUORUM, VERSION, DescribeQuorumClient::writePartition);
      KafkaProtocolClient.require(answer.readShort(), 0, "error");
      requireOne(answer, "topics");
      answer.skipNBytes(KafkaProtocolClient.length(answer)); // the topic's name
      requireOne(answer, "partitions");
      answer.readInt(); // the partition
      int error = answer.readShort();
      if (error == NOT_THE_LEADER) {
        return Optional.empty();
      }
      KafkaProtocolClient.require(error, 0, "error");
      answer.skipNBytes(Integer.BYTES + Integer.BYTES + Long.BYTES); // leader, its epoch, offset
      return Optional.of(members(answer));
    }
  }

  private static void writePartition(DataOutputStream body) throws IOException {
    byte[] topic = METADATA.getBytes(StandardCharsets.UTF_8);
    body.writeByte(2); // one topic: lengths are written as one more than they are
    body.writeByte(topic.length + 1);
    body.write(topic);
    body.writeByte(2); // one partition
    body.writeInt(0);
    body.write(new byte[3]); // no further fields of the partition, the topic, the request
  }

  private static void requireOne(DataInputStream answer, String what) throws IOException {
    KafkaProtocolClient.require(KafkaProtocolClient.length(answer), 1, what);
  }

  /**
   * Reads the members. The time of the leader is the current time, since the leader has always
   * caught up with itself.
   */
  private static Map<Integer, Boolean> members(DataInputStream answer) throws IOException {
    Map<Integer, Long> caughtUp = new LinkedHashMap<>();
    int voters = KafkaProtocolClient.length(answer);
    for (int i = 0; i < voters; i++) {
      int id = answer.readInt();
      answer.skipNBytes(Long.BYTES + Long.BYTES); // the end of its log, when it last asked for more
      caughtUp.put(id, answer.readLong());
      KafkaProtocolClient.skipTags(answer);
    }
    long now = Collections.max(caughtUp.values());
    Map<Integer, Boolean> members = new TreeMap<>();
    caughtUp.forEach((id, time) -> members.put(id, now - time <= CAUGHT_UP.toMillis()));
    return members;
  }
}
