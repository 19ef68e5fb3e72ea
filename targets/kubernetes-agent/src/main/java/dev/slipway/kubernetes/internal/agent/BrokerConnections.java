package dev.slipway.kubernetes.internal.agent;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.kafka.clients.ClientUtils;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.AbstractConfig;
import org.apache.kafka.common.metrics.Metrics;
import org.apache.kafka.common.network.ByteBufferSend;
import org.apache.kafka.common.network.ChannelBuilder;
import org.apache.kafka.common.network.ChannelState;
import org.apache.kafka.common.network.NetworkSend;
import org.apache.kafka.common.network.Selectable;
import org.apache.kafka.common.network.Selector;
import org.apache.kafka.common.utils.Time;

/** The connections of one check to other brokers. Kafka's selector provides TLS and SASL. */
final class BrokerConnections implements AutoCloseable {

  /** The limit for a response. It outlasts the time after which a sidecar gives up connecting. */
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  private static final int POLL_MILLIS = 100;
  private static final int MAX_RESPONSE_BYTES = 1 << 26;

  private final Selector selector;
  private final Set<Integer> running = new HashSet<>();

  /** Uses reflection, since Kafka 4.4 has moved the class {@code LogContext}. */
  BrokerConnections(Map<String, Object> settings) throws ReflectiveOperationException {
    Method factory =
        Stream.of(ClientUtils.class.getMethods())
            .filter(method -> method.getReturnType() == ChannelBuilder.class)
            .findFirst()
            .orElseThrow(NoSuchMethodException::new);
    Class<?> logContext = factory.getParameterTypes()[2];
    Object log = logContext.getConstructor().newInstance();
    Object channels =
        factory.invoke(
            null,
            new AbstractConfig(AdminClientConfig.configDef(), settings, /* doLog= */ false),
            Time.SYSTEM,
            log);
    // These metrics have no thread and no reporter. Closing them would only write to the log.
    selector =
        Selector.class
            .getConstructor(
                int.class,
                long.class,
                Metrics.class,
                Time.class,
                String.class,
                Map.class,
                boolean.class,
                ChannelBuilder.class,
                logContext)
            .newInstance(
                MAX_RESPONSE_BYTES,
                -1L,
                new Metrics(),
                Time.SYSTEM,
                "guard",
                Map.of(),
                false,
                channels,
                log);
  }

  /** Returns the connection to a broker whose port is open. */
  BrokerConnection to(int broker, InetSocketAddress address) throws IOException {
    String id = Integer.toString(broker);
    if (!selector.isChannelReady(id)) {
      int size = Selectable.USE_DEFAULT_BUFFER_SIZE;
      selector.connect(id, address, size, size);
      await(broker, () -> selector.isChannelReady(id));
    }
    return (key, version, body) -> request(broker, key, version, body);
  }

  /**
   * Checks whether a broker has responded, has refused the credentials, or has kept the connection
   * open. A sidecar accepts each connection, and closes it at once if the broker is down.
   */
  boolean hasSeenRunning(int broker) {
    return running.contains(broker);
  }

  private byte[] request(int broker, int key, int version, byte[] body) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream request = new DataOutputStream(bytes);
    request.writeShort(key);
    request.writeShort(version);
    request.writeInt(0); // correlation id
    request.writeUTF(CatchUpAgent.CLIENT_ID);
    request.write(body);
    selector.send(
        new NetworkSend(
            Integer.toString(broker),
            ByteBufferSend.sizePrefixed(ByteBuffer.wrap(bytes.toByteArray()))));
    await(broker, () -> !selector.completedReceives().isEmpty());
    running.add(broker);
    ByteBuffer payload = selector.completedReceives().iterator().next().payload();
    payload.getInt(); // correlation id
    byte[] response = new byte[payload.remaining()];
    payload.get(response);
    return response;
  }

  private void await(int broker, BooleanSupplier condition) throws IOException {
    String id = Integer.toString(broker);
    long began = System.nanoTime();
    while (System.nanoTime() - began < TIMEOUT.toNanos()) {
      selector.poll(POLL_MILLIS);
      if (condition.getAsBoolean()) {
        return;
      }
      ChannelState end = selector.disconnected().get(id);
      if (end != null && end.exception() != null) {
        running.add(broker);
        throw new IOException(end.exception().getMessage(), end.exception());
      }
      if (end != null) {
        throw new IOException("the connection was closed");
      }
    }
    running.add(broker);
    selector.close(id);
    throw new IOException("no response within " + TIMEOUT.toSeconds() + " s");
  }

  @Override
  public void close() {
    selector.close();
  }
}
