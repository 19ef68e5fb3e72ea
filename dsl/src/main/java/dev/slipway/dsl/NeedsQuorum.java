package dev.slipway.dsl;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import java.util.function.Consumer;

/**
 * The stage of a cluster description that sets where the brokers' metadata is stored: in ZooKeeper
 * or in Kafka itself (KRaft).
 */
@CheckReturnValue
public interface NeedsQuorum {
  /**
   * Starts this number of ZooKeeper servers. Use an odd number, since a quorum is more than half of
   * the servers.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  NeedsKafka zookeeper(int servers);

  /**
   * Starts ZooKeeper servers that are configured with a builder.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if the number of servers is missing, or a value is set twice
   */
  NeedsKafka zookeeper(Consumer<? super ZooKeeperSpec.Builder> described);

  /** Uses existing ZooKeeper servers. Slipway does not start, stop or change them. */
  NeedsKafka zookeeper(ExistingZooKeeper existing);

  /**
   * Stores the metadata in Kafka (KRaft), on this number of dedicated controllers. Use an odd
   * number, since a quorum is more than half of the controllers.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  NeedsKafka kraft(int controllers);

  /**
   * Stores the metadata in Kafka (KRaft), on dedicated controllers that are configured with a
   * builder.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if the number of controllers is missing, or a value is set twice
   */
  NeedsKafka kraft(Consumer<? super KraftSpec.Builder> described);

  /**
   * Stores the metadata in Kafka (KRaft) without dedicated controllers: each broker is a controller
   * too.
   */
  NeedsKafka kraft();
}
