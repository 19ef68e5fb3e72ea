package dev.slipway.core.internal.protocol;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerSecurity;
import java.io.BufferedOutputStream;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * A connection that sends requests of Kafka's protocol to one address.
 *
 * @see <a href="https://kafka.apache.org/39/protocol.html">Kafka protocol guide</a>
 */
public final class KafkaProtocolClient implements Closeable {
  private static final int MAX_RESPONSE_BYTES = 1 << 24;

  private final Socket socket;

  private KafkaProtocolClient(Socket socket) {
    this.socket = socket;
  }

  /**
   * Opens a connection.
   *
   * @param security the security protocol of the listener
   * @param timeout the time limit for connecting, and for each read
   * @throws IOException if there is no connection in time
   */
  public static KafkaProtocolClient open(
      Endpoint address, ListenerSecurity security, Duration timeout) throws IOException {
    Socket socket = connect(address, timeout);
    try {
      KafkaProtocolClient client =
          new KafkaProtocolClient(
              security.encrypts() ? TlsSockets.over(socket, address.host(), security) : socket);
      new SaslLogin(client, security.clientSettings()).run();
      return client;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  public static Socket connect(Endpoint address, Duration timeout) throws IOException {
    int millis = Deadline.exact(timeout).leftMillis();
    Socket socket = new Socket();
    try {
      socket.connect(new InetSocketAddress(address.host(), address.port()), millis);
      socket.setSoTimeout(millis);
      socket.setTcpNoDelay(true);
      return socket;
    } catch (IOException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  /**
   * Sends a request in a version without flexible fields.
   *
   * @param key the API key of the request
   * @return the response after its header
   * @throws IOException if there is no response in time, or an invalid one
   */
  public DataInputStream request(int key, int version, Body body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream request = new DataOutputStream(bytes);
    request.writeShort(key);
    request.writeShort(version);
    request.writeInt(key); // correlation id
    text(request, "slipway");
    body.write(request);
    DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
    out.writeInt(bytes.size());
    out.write(bytes.toByteArray());
    out.flush();
    DataInputStream in = new DataInputStream(socket.getInputStream());
    int size = in.readInt();
    if (size < Integer.BYTES || size > MAX_RESPONSE_BYTES) {
      throw new IOException(
          "the server does not use Kafka's protocol, or uses another security protocol: its response announces "
              + size
              + " bytes");
    }
    byte[] response = in.readNBytes(size);
    require(response.length, size, "bytes in Kafka's response");
    DataInputStream answer = new DataInputStream(new ByteArrayInputStream(response));
    require(answer.readInt(), key, "correlation id in Kafka's response");
    return answer;
  }

  /**
   * Sends a request in a flexible version (KIP-482). In such versions, the header and each
   * structure end with the number of tagged fields, which is 0 here.
   */
  public DataInputStream requestFlexible(int key, int version, Body body) throws IOException {
    DataInputStream answer =
        request(
            key,
            version,
            request -> {
              request.writeByte(0);
              body.write(request);
            });
    skipTags(answer);
    return answer;
  }

  /**
   * Skips the tagged fields at the end of a structure. A later Kafka may add some to any version.
   */
  public static void skipTags(DataInputStream in) throws IOException {
    for (int left = length(in) + 1; left > 0; left--) {
      length(in); // tag
      in.skipNBytes(length(in) + 1L);
    }
  }

  public static void require(int found, int expected, String what) throws IOException {
    if (found != expected) {
      throw new IOException(what + ": " + found + " (expected: " + expected + ")");
    }
  }

  public static void text(DataOutputStream out, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeShort(bytes.length);
    out.write(bytes);
  }

  public static String text(DataInputStream in) throws IOException {
    short length = in.readShort();
    return length < 0 ? "" : new String(in.readNBytes(length), StandardCharsets.UTF_8);
  }

  /**
   * Reads the length of a list or a text in a flexible version: an unsigned varint of the length
   * plus one.
   */
  public static int length(DataInputStream in) throws IOException {
    int length = 0;
    int shift = 0;
    int next;
    do {
      next = in.readUnsignedByte();
      length |= (next & 0x7f) << shift;
      shift += 7;
    } while (next > 0x7f);
    return length - 1;
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }

  /** Writes the body of a request, after its header. */
  public interface Body {
    void write(DataOutputStream out) throws IOException;
  }
}
