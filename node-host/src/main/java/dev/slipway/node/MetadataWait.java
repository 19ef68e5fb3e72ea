package dev.slipway.node;

import dev.slipway.node.internal.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

/**
 * Waits until a broker has the metadata of other brokers and of topics. Brokers send no event for
 * this, so the metadata is checked repeatedly.
 */
final class MetadataWait {
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(10);

  private final BrokerMetadata reported;

  MetadataWait(BrokerMetadata reported) {
    this.reported = reported;
  }

  /** The metadata of a broker. */
  interface BrokerMetadata {
    boolean ofBroker(int id);

    boolean ofTopic(String name);
  }

  /**
   * Waits until the broker has the metadata.
   *
   * @param brokers the number of brokers, whose ids begin with 0
   */
  void await(int brokers, List<String> topics, Duration timeout)
      throws InterruptedException, TimeoutException {
    if (!Deadline.in(timeout).await(CHECK_INTERVAL, () -> knows(brokers, topics))) {
      throw new TimeoutException(
          "does not have the metadata of %d brokers and the topics %s within %s"
              .formatted(brokers, topics, timeout));
    }
  }

  boolean knows(int brokers, List<String> topics) {
    return IntStream.range(0, brokers).allMatch(reported::ofBroker)
        && topics.stream().allMatch(reported::ofTopic);
  }
}
