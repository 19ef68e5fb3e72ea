package dev.slipway.dsl;

import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.model.KafkaSpec;
import java.util.function.Consumer;

/** The stage of a cluster description that sets the Kafka brokers. */
@CheckReturnValue
public interface NeedsKafka {
  /**
   * Sets the number of brokers.
   *
   * @throws IllegalArgumentException if the number is less than 1
   */
  MeshlessSentence kafka(int brokers);

  /**
   * Configures the brokers with a builder.
   *
   * @throws IllegalArgumentException if a value is wrong
   * @throws IllegalStateException if the number of brokers is missing, or a value is set twice
   */
  MeshlessSentence kafka(Consumer<? super KafkaSpec.Builder> described);
}
