package dev.slipway.admin.internal.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.TopicPartitionInfo;
import org.junit.jupiter.api.Test;

class FaultToleranceTest {
  private static TopicDescription topic(String name, int replicas) {
    List<Node> nodes =
        IntStream.range(0, replicas).mapToObj(id -> new Node(id, "broker", 9092)).toList();
    return new TopicDescription(
        name, false, List.of(new TopicPartitionInfo(0, nodes.get(0), nodes, nodes)));
  }

  @Test
  void reportsTopicsThatNeedAllReplicas() {
    assertThat(
            note(
                List.of(topic("orders", 2), topic("single", 1), topic("fine", 3)),
                Map.of("orders", 2, "single", 2, "fine", 2)))
        .hasValue(
            "while one broker is down, 2 topics refuse records with acks=all: orders (2 replicas,"
                + " min.insync.replicas 2), single (1 replica); one more replica keeps a topic"
                + " available");
  }

  @Test
  void reportsNothingForFaultTolerantTopics() {
    assertThat(note(List.of(topic("orders", 2)), Map.of("orders", 1))).isEmpty();
  }

  @Test
  void listsAtMostFiveTopics() {
    List<TopicDescription> many =
        IntStream.range(0, 7).mapToObj(number -> topic("t" + number, 1)).toList();

    assertThat(note(many, Map.of()).orElseThrow())
        .contains("7 topics refuse")
        .contains("t4 (1 replica), ...;")
        .doesNotContain("t5");
  }

  private static Optional<String> note(
      List<TopicDescription> topics, Map<String, Integer> minimums) {
    return FaultTolerance.note(FaultTolerance.interrupted(topics, minimums, broker -> true));
  }
}
