package dev.slipway.testkit;

import dev.slipway.core.model.CheckReturnValue;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.target.Deployment;
import dev.slipway.verify.PartitionLeaders;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;

/**
 * A client for what tests do with a cluster: create topics, send and await records, and await
 * consumer groups. A wait that fails throws an {@link AssertionError} with what was seen. It is
 * safe for use by several threads.
 *
 * <pre>{@code
 * try (TestClient client = TestClient.of(deployment)) {
 *   client.topic("orders").send("tea");
 *   client.topic("orders").await(1);
 * }
 * }</pre>
 */
public final class TestClient implements AutoCloseable {
  private static final Duration DEFAULT_LIMIT = Duration.ofSeconds(30);

  private final Connections connections;
  private final Duration limit;

  private TestClient(Connections connections, Duration limit) {
    this.connections = connections;
    this.limit = limit;
  }

  /** Creates a client that may do everything. It connects when it is first used. */
  public static TestClient of(Deployment cluster) {
    return of(cluster.clientSettings());
  }

  /**
   * Creates a client from settings of Kafka's clients, such as those of {@link
   * Deployment#clientSettingsAs(String)}.
   */
  public static TestClient of(Map<String, ?> settings) {
    return new TestClient(new Connections(settings), DEFAULT_LIMIT);
  }

  /**
   * Returns a client with another time limit for each call. Both have the same connections. If
   * unspecified, the limit is 30 seconds.
   *
   * @throws IllegalArgumentException if the limit isn't positive
   */
  @CheckReturnValue
  public TestClient within(Duration limit) {
    return new TestClient(connections, TimeLimit.positive("limit", limit));
  }

  /**
   * Returns a topic with texts as keys and values. It need not exist yet. Each result reads from
   * the beginning.
   */
  public TestTopic<String, String> topic(String name) {
    return topic(name, Serdes.String(), Serdes.String());
  }

  /**
   * Returns a topic like {@link #topic(String)}, with other types.
   *
   * @param <K> the type of keys
   * @param <V> the type of values
   */
  public <K, V> TestTopic<K, V> topic(String name, Serde<K> keys, Serde<V> values) {
    return new TestTopic<>(
        connections, new TopicCursor<>(connections, name, keys, values), keys, values, limit);
  }

  /** Creates a topic with the default number of replicas, like {@link #createTopic(NewTopic)}. */
  public TestTopic<String, String> createTopic(String name, int partitions) {
    return createTopic(new NewTopic(name, Optional.of(partitions), Optional.empty()));
  }

  /**
   * Creates a topic, and returns when all its partitions accept records.
   *
   * @throws IllegalStateException if it exists, or Kafka refuses it
   */
  public TestTopic<String, String> createTopic(NewTopic topic) {
    TimeLimit time = TimeLimit.in(limit);
    String what = "topic " + topic.name() + " was not created";
    int partitions =
        Connections.result(
            what,
            connections.admin().createTopics(List.of(topic)).numPartitions(topic.name()),
            time);
    Connections.result(
        what,
        PartitionLeaders.serve(connections.admin(), PartitionLeaders.of(topic.name(), partitions)),
        time);
    return topic(topic.name());
  }

  /**
   * Waits until each partition of a topic is assigned to a member of a consumer group. A member
   * that starts at the latest offset may not have read that offset yet.
   *
   * @throws AssertionError if that doesn't happen in time
   */
  public void awaitAssignment(String group, String topic) {
    new GroupAwaiter(connections.admin(), group, topic, TimeLimit.in(limit)).assignment();
  }

  /**
   * Waits until a consumer group has committed the offsets of all records in a topic.
   *
   * @throws AssertionError if that doesn't happen in time
   */
  public void awaitNoLag(String group, String topic) {
    new GroupAwaiter(connections.admin(), group, topic, TimeLimit.in(limit)).noLag(connections);
  }

  /** Closes the connections, also those of its topics. */
  @Override
  public void close() {
    connections.close();
  }
}
