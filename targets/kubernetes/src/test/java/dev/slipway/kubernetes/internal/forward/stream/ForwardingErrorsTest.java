package dev.slipway.kubernetes.internal.forward.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.http.WebSocket;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.Test;

class ForwardingErrorsTest {
  private static final char DATA = 0;
  private static final char ERROR = 1;

  private final ForwardingErrors errors = new ForwardingErrors();

  @Test
  void keepsErrorUntilItsPortResponds() {
    receive(stream("kafka-0"), ERROR, "connection refused");
    receive(stream("kafka-1"), ERROR, "no network");
    assertThat(errors.last()).contains("port-forward to port 9092 of pod kafka-1: no network");

    receive(stream("kafka-1"), DATA, "x");
    assertThat(errors.last())
        .contains("port-forward to port 9092 of pod kafka-0: connection refused");
  }

  @Test
  void ignoresEndOfWorkingStream() {
    PortForwardStream stream = stream("kafka-0");
    receive(stream, DATA, "x");
    receive(stream, ERROR, "connection reset");
    assertThat(errors.last()).isEmpty();
  }

  private PortForwardStream stream(String pod) {
    return new PortForwardStream(pod, 9092, new ChannelSubprotocol(), errors);
  }

  /** Passes the first message of a channel, and then a text. */
  private static void receive(PortForwardStream stream, char channel, String text) {
    WebSocket socket =
        (WebSocket)
            Proxy.newProxyInstance(
                WebSocket.class.getClassLoader(),
                new Class<?>[] {WebSocket.class},
                (proxy, method, arguments) -> null);
    stream.onMessage(socket, channel + "00");
    stream.onMessage(socket, channel + text);
  }
}
