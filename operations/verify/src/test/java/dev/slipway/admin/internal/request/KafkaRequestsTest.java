package dev.slipway.admin.internal.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.admin.BrokersUnavailableException;
import dev.slipway.core.internal.time.WaitLimit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.TopicDescription;
import org.junit.jupiter.api.Test;

class KafkaRequestsTest {
  @Test
  void sendsNoFurtherBatchAfterOneWithoutResponse() throws IOException {
    try (Socket unreachable = new Socket()) {
      unreachable.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
      try (KafkaRequests kafka =
          KafkaRequests.open(Map.of("bootstrap.servers", "127.0.0.1:" + unreachable.getLocalPort()))
              .eachWithin(WaitLimit.exact(Duration.ofMillis(50)))) {
        List<List<String>> sent = new ArrayList<>();
        Map<String, Response<TopicDescription>> responses = new TreeMap<>();

        kafka.forEachResponse(
            List.of(List.of("a"), List.of("b")),
            topic -> topic,
            batch -> {
              sent.add(batch);
              return kafka.admin().describeTopics(batch).topicNameValues();
            },
            responses::put);

        assertThat(sent).containsExactly(List.of("a"));
        assertThat(responses)
            .containsOnlyKeys("a", "b")
            .allSatisfy((topic, response) ->
                assertThatThrownBy(response::get).isInstanceOf(BrokersUnavailableException.class));
      }
    }
  }
}
