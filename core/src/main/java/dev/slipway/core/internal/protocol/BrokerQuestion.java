package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.plan.ListenerProtocol;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * Sends requests to the broker at one address, and to no other: a Kafka client would continue with
 * the advertised addresses.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html">Kafka protocol guide</a>
 */
public final class BrokerQuestion {
  private static final int METADATA = 3;
  private static final int API_VERSIONS = 18;
  private static final int DESCRIBE_CONFIGS = 32;
  private static final int VERSION = 1;
  private static final int BROKER = 4;
  private static final int TOPIC = 2;
  private static final int SOURCE_TOPIC = 1;
  private static final int TOPICS_IN_REQUEST = 500;
  private static final int UNKNOWN_TOPIC = 3;
  private static final int INVALID_REQUEST = 42;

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
    return whoAnswers(address, new ListenerProtocol.Plaintext(), expected, brokers, timeout);
  }

  /**
   * Finds out which broker has an address, like {@link #whoAnswers(Endpoint, int, int, Duration)},
   * at a listener with this security protocol.
   */
  public static OptionalInt whoAnswers(
      Endpoint address, ListenerSecurity security, int expected, int brokers, Duration timeout)
      throws IOException {
    return whoAnswers(
        address, security, expected, IntStream.range(0, brokers).boxed().toList(), timeout);
  }

  /** Finds out which of the brokers with these ids has an address; empty if it is none of them. */
  public static OptionalInt whoAnswers(
      Endpoint address,
      ListenerSecurity security,
      int expected,
      Collection<Integer> ids,
      Duration timeout)
      throws IOException {
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      if (isBroker(client, expected)) {
        return OptionalInt.of(expected);
      }
      for (int id : ids) {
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
    short error = answer.readShort();
    if (error != INVALID_REQUEST) {
      KafkaProtocolClient.require(error, 0, "Kafka's error code for the settings of broker " + id);
    }
    return error == 0;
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
    return advertised(address, new ListenerProtocol.Plaintext(), timeout);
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

  /**
   * Returns the names of the settings that the broker at an address takes for topics' own, by
   * topic. Topics that it doesn't have are left out.
   *
   * @throws IOException if there is no valid response in time
   */
  public static Map<String, Set<String>> ownSettings(
      Endpoint address, ListenerSecurity security, List<String> topics, Duration timeout)
      throws IOException {
    Map<String, Set<String>> settings = new TreeMap<>();
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      for (int first = 0; first < topics.size(); first += TOPICS_IN_REQUEST) {
        List<String> batch =
            topics.subList(first, Math.min(topics.size(), first + TOPICS_IN_REQUEST));
        readOwnSettings(
            client.request(DESCRIBE_CONFIGS, VERSION, body -> describe(body, batch)), settings);
      }
    }
    return settings;
  }

  private static void describe(DataOutputStream body, List<String> topics) throws IOException {
    body.writeInt(topics.size());
    for (String topic : topics) {
      body.writeByte(TOPIC);
      KafkaProtocolClient.text(body, topic);
      body.writeInt(-1); // all settings
    }
    body.writeBoolean(false); // no synonyms
  }

  private static void readOwnSettings(DataInputStream response, Map<String, Set<String>> settings)
      throws IOException {
    response.readInt(); // throttle time
    for (int topics = response.readInt(); topics > 0; topics--) {
      short error = response.readShort();
      KafkaProtocolClient.text(response); // its message
      response.readByte(); // type
      String topic = KafkaProtocolClient.text(response);
      if (error != UNKNOWN_TOPIC) {
        KafkaProtocolClient.require(error, 0, "Kafka's error code for the settings of " + topic);
      }
      for (int entries = response.readInt(); entries > 0; entries--) {
        String name = KafkaProtocolClient.text(response);
        KafkaProtocolClient.text(response); // value
        response.readBoolean(); // read-only
        if (response.readByte() == SOURCE_TOPIC) {
          settings.computeIfAbsent(topic, none -> new TreeSet<>()).add(name);
        }
        response.readBoolean(); // sensitive
        KafkaProtocolClient.require(response.readInt(), 0, "synonyms");
      }
    }
  }

  /**
   * Returns the highest level of {@code metadata.version} that the broker at an address supports; 0
   * if it reports none.
   *
   * @throws IOException if there is no valid response in time
   */
  public static int metadataLevel(Endpoint address, ListenerSecurity security, Duration timeout)
      throws IOException {
    try (KafkaProtocolClient client = KafkaProtocolClient.open(address, security, timeout)) {
      // The name and the version of the client, between empty lists of tagged fields.
      byte[] request = "\0\10slipway\0021\0".getBytes(StandardCharsets.US_ASCII);
      FlexibleInput response =
          new FlexibleInput(
              client.request(API_VERSIONS, 3, body -> body.write(request)).readAllBytes());
      KafkaProtocolClient.require(response.readShort(), 0, "error");
      for (int keys = response.readLength(); keys > 0; keys--) {
        response.skipNBytes(3L * Short.BYTES);
        response.readTags();
      }
      response.readInt(); // throttle time
      FlexibleInput supported = response.readTags().getOrDefault(0, new FlexibleInput(new byte[1]));
      for (int features = supported.readLength(); features > 0; features--) {
        String name = supported.readText();
        supported.readShort(); // the lowest level
        int highest = supported.readShort();
        if (name.equals("metadata.version")) {
          return highest;
        }
        supported.readTags();
      }
      return 0;
    }
  }
}
