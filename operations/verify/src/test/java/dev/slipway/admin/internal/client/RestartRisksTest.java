package dev.slipway.admin.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RestartRisksTest {
  private static List<Node> nodes(String digits) {
    return digits.chars().mapToObj(digit -> new Node(digit - '0', "host", 1)).toList();
  }

  /** Broker 1 restarts. Each list has one digit for each broker. */
  @ParameterizedTest
  @CsvSource({
    "012, 012, 2, false, false",
    "012, 01, 2, true, true",
    "012, 01, 1, true, false",
    "012, 1, 1, true, true",
    "012, 0, 2, false, false",
    "012, '', 1, true, true",
    "01, 01, 2, false, false",
    "1, 1, 1, false, false",
    "02, 0, 2, false, false",
    "02, '', 2, false, false"
  })
  void needsBrokerWhileOthersAreTooFew(
      String replicas, String inSync, int minimum, boolean needsMinimum, boolean isNeeded) {
    List<TopicDescription> topics =
        List.of(
            new TopicDescription(
                "orders",
                false,
                List.of(new TopicPartitionInfo(0, null, nodes(replicas), nodes(inSync)))));

    assertThat(RestartRisks.withOtherReplicaBehind(1, topics))
        .isEqualTo(needsMinimum ? topics : List.of());
    assertThat(RestartRisks.whyNot(1, topics, Map.of("orders", minimum)).isPresent())
        .isEqualTo(isNeeded);
  }

  @Test
  void needsCurrentMetadataOnOtherBrokers() {
    Map<Integer, Long> caughtUp = Map.of(0, 8_000L, 1, 0L, 2, 7_999L, 9, 10_000L);

    assertThat(RestartRisks.whyNotInformed(1, List.of(3, 2, 1, 0), caughtUp))
        .contains("brokers [2, 3] lack the current metadata");
    assertThat(RestartRisks.whyNotInformed(1, List.of(0, 1), caughtUp)).isEmpty();
  }
}
