package dev.slipway.core.internal.settings;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.model.KafkaSpec;
import java.util.Optional;

/** The setting that keeps brokers at an older protocol version, if the metadata is in ZooKeeper. */
public final class ProtocolSetting {
  /** The name of the setting. */
  public static final String NAME = "inter.broker.protocol.version";

  private ProtocolSetting() {}

  /**
   * Returns the protocol version that is configured for the brokers, or else that of their Kafka
   * version. It is empty if the version can't be parsed.
   */
  public static Optional<BrokerProtocol> effective(KafkaSpec kafka) {
    return BrokerProtocol.of(kafka.settings().getOrDefault(NAME, kafka.version()));
  }
}
