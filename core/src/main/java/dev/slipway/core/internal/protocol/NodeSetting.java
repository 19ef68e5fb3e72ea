package dev.slipway.core.internal.protocol;

import java.io.DataInputStream;
import java.io.IOException;
import java.util.Optional;

/**
 * Requests one setting from the broker or controller that uses it.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html#The_Messages_DescribeConfigs">Kafka
 *     protocol guide: DescribeConfigs</a>
 */
public final class NodeSetting {
  private static final int DESCRIBE_CONFIGS = 32;
  private static final int VERSION = 1;

  /** The type of resource, which controllers have too. */
  private static final int BROKER = 4;

  private NodeSetting() {}

  /**
   * Returns the value; empty if the node doesn't know the setting.
   *
   * @param id the id of the node at the other end of the connection
   * @throws IOException if there is no response in time, or one with an error
   */
  public static Optional<String> read(KafkaProtocolClient client, int id, String name)
      throws IOException {
    DataInputStream response =
        client.request(
            DESCRIBE_CONFIGS,
            VERSION,
            request -> {
              request.writeInt(1); // resources
              request.writeByte(BROKER);
              KafkaProtocolClient.text(request, Integer.toString(id));
              request.writeInt(1); // settings
              KafkaProtocolClient.text(request, name);
              request.writeBoolean(false); // synonyms
            });
    response.readInt(); // the throttle time
    KafkaProtocolClient.require(response.readInt(), 1, "resources");
    KafkaProtocolClient.require(response.readShort(), 0, "error");
    KafkaProtocolClient.text(response); // the error's message
    response.readByte(); // the type of the resource
    KafkaProtocolClient.text(response); // its name
    if (response.readInt() == 0) {
      return Optional.empty();
    }
    KafkaProtocolClient.text(response); // the name of the setting
    return Optional.of(KafkaProtocolClient.text(response));
  }
}
