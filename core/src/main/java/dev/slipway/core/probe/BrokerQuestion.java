package dev.slipway.core.probe;

import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.OptionalInt;
import java.util.TreeMap;
import org.apiguardian.api.API;

/**
 * Sends requests to the broker at one address, and to no other: a Kafka client would continue with
 * the advertised addresses.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html">Kafka protocol guide</a>
 * @hidden
 */
@API(status = API.Status.INTERNAL)
public final class BrokerQuestion {
  private static final int METADATA = 3;
  private static final int DESCRIBE_CONFIGS = 32;
  private static final int VERSION = 1;
  private static final int BROKER = 4;

  private BrokerQuestion() {}

  /**
   * Finds out which broker has an address. Only the broker itself returns the settings for its id;
   * others refuse the request (InvalidRequest).
   *
   * @param address the address to connect to
   * @param expected the id of the expected broker, which is tried first
   * @param brokers the number of brokers, whose ids begin at 0
   * @param timeout the time limit for connecting, and for each response
   * @return the id of the broker; empty if it is none of these ids
   * @throws IOException if there is no response in time, or an invalid one
   */
  public static OptionalInt whoAnswers(
      Endpoint address, int expected, int brokers, Duration timeout) throws IOException {
    return whoAnswers(address, new ListenerSecurity.Plaintext(), expected, brokers, timeout);
  }

  /**
   * Finds out which broker has an address, like {@link #whoAnswers(Endpoint, int, int, Duration)},
   * at a listener with this security protocol.
   */
  public static OptionalInt whoAnswers(
      Endpoint address, ListenerSecurity security, int expected, int brokers, Duration timeout)
      throws IOException {
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      if (isBroker(client, expected)) {
        return OptionalInt.of(expected);
      }
      for (int id = 0; id < brokers; id++) {
        if (id != expected && isBroker(client, id)) {
          return OptionalInt.of(id);
        }
      }
      return OptionalInt.empty();
    }
  }

  private static boolean isBroker(KafkaProtocolClient client, int id) throws IOException {
    DataInputStream answer = client.request(DESCRIBE_CONFIGS, VERSION, body -> describe(body, id));
    answer.readInt(); // throttle time
    KafkaProtocolClient.require(answer.readInt(), 1, "results");
    return answer.readShort() == 0;
  }

  private static void describe(DataOutputStream body, int id) throws IOException {
    body.writeInt(1);
    body.writeByte(BROKER);
    KafkaProtocolClient.text(body, Integer.toString(id));
    body.writeInt(1);
    KafkaProtocolClient.text(body, "broker.id");
    body.writeBoolean(false);
  }

  /**
   * Returns the address that each broker advertises at this listener, by broker id.
   *
   * @param address the address to connect to
   * @param timeout the time limit for connecting, and for each response
   * @throws IOException if there is no response in time, or an invalid one
   */
  public static Map<Integer, Endpoint> advertised(Endpoint address, Duration timeout)
      throws IOException {
    return advertised(address, new ListenerSecurity.Plaintext(), timeout);
  }

  /**
   * Returns the advertised addresses, like {@link #advertised(Endpoint, Duration)}, at a listener
   * with this security protocol.
   */
  public static Map<Integer, Endpoint> advertised(
      Endpoint address, ListenerSecurity security, Duration timeout) throws IOException {
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      DataInputStream answer = client.request(METADATA, VERSION, body -> body.writeInt(0));
      Map<Integer, Endpoint> brokers = new TreeMap<>();
      int count = answer.readInt();
      for (int i = 0; i < count; i++) {
        int id = answer.readInt();
        String host = KafkaProtocolClient.text(answer);
        brokers.put(id, new Endpoint(host, answer.readInt()));
        KafkaProtocolClient.text(answer); // rack
      }
      return brokers;
    }
  }
}
