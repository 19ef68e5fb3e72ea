package consumer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Random;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import io.fabric8.kubernetes.client.KubernetesClient;
import dev.slipway.kubernetes.internal.forward.stream.ByteStream;
import dev.slipway.kubernetes.internal.forward.stream.PortForwardDialer;
import dev.slipway.kubernetes.internal.forward.stream.ForwardingErrors;
import dev.slipway.testing.Until;

import org.junit.jupiter.params.provider.EnumSource;

@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ForwardingTest {
@ParameterizedTest @EnumSource
void writesMoreThanSocketsBuffer(Http http) throws Exception {
 byte[] data = new byte[32 << 20];
 new Random(1).nextBytes(data);
 try (EchoServer server = new EchoServer(); KubernetesClient client = http.client(server.config());
   ByteStream stream = PortForwardDialer.of(client, "orders").open("echo", 7)) {
  FutureTask<Void> writing = new FutureTask<>(() -> {
   ByteBuffer unsent = ByteBuffer.wrap(data);
   while (unsent.hasRemaining()) { stream.write(unsent); }
   return null;
  });
  Thread writer = new Thread(writing);
  writer.start();
  Until.met(() -> writing.isDone() || writer.getState() == Thread.State.TIMED_WAITING);
  if (writing.isDone()) { writing.get(); }

  ByteBuffer received = ByteBuffer.allocate(data.length);
  while (received.hasRemaining()) { assertThat(stream.read(received)).isPositive(); }
  assertThat(Arrays.mismatch(received.array(), data)).isEqualTo(-1);
 }}

@ParameterizedTest @EnumSource
void recordsRefusal(Http http) throws IOException {
 ForwardingErrors errors = new ForwardingErrors();
 try (EchoServer server = new EchoServer(); KubernetesClient client = http.client(server.config())) {
  assertThatThrownBy(() -> PortForwardDialer.of(client, "orders", errors).open("other", 7)).isInstanceOf(IOException.class);
 }
 assertThat(errors.last().orElseThrow()).contains("pod other: no permission");
}}
