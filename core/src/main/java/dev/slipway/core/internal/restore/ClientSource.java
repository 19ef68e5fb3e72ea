package dev.slipway.core.internal.restore;

import java.util.Map;
import java.util.Optional;

/**
 * Replaces the Kafka clients of a backup or a restore, as the simulation of deployments does. It is
 * passed in place of the client settings.
 */
public interface ClientSource {

  /** The key of a source among client settings. */
  String SETTING = "client.source";

  /**
   * Opens a client.
   *
   * @param type Kafka's {@code Admin}, or its {@code Consumer} or {@code Producer} of bytes
   */
  <T> T open(Class<T> type);

  /** Returns the client settings that select this source. */
  default Map<String, Object> asSettings() {
    return Map.of(SETTING, this);
  }

  /** Returns the source that client settings select; empty for those of a real cluster. */
  static Optional<ClientSource> in(Map<String, Object> settings) {
    return settings.get(SETTING) instanceof ClientSource source
        ? Optional.of(source)
        : Optional.empty();
  }
}
