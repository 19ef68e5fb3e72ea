package dev.slipway.node;

import dev.slipway.core.internal.time.Deadline;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeoutException;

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
   * @param brokers the ids of the brokers
   */
  void await(List<Integer> brokers, List<String> topics, Duration timeout) throws TimeoutException {
    if (!Deadline.exact(timeout).until(CHECK_INTERVAL, () -> knows(brokers, topics))) {
      throw new TimeoutException(
          "does not have the metadata of the brokers %s and the topics %s within %s"
              .formatted(brokers, topics, timeout));
    }
  }

  boolean knows(List<Integer> brokers, List<String> topics) {
    return brokers.stream().allMatch(reported::ofBroker)
        && topics.stream().allMatch(reported::ofTopic);
  }
}
