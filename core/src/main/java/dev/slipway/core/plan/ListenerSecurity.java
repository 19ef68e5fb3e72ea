package dev.slipway.core.plan;

import dev.slipway.core.model.Authentication;
import java.util.Map;

/** The security protocol of a listener. Only Slipway implements this interface. */
public interface ListenerSecurity {
  /**
   * Returns the name of the protocol in Kafka's settings.
   *
   * @see <a
   *     href="https://kafka.apache.org/39/documentation.html#brokerconfigs_listener.security.protocol.map">Kafka:
   *     listener.security.protocol.map</a>
   */
  String protocol();

  /**
   * Returns the settings that clients need for the protocol, in addition to the addresses. {@code
   * Deployment.clientSettings()} adds the credentials.
   */
  Map<String, String> clientSettings();

  /** Returns whether connections use TLS. */
  default boolean encrypts() {
    return protocol().endsWith("SSL");
  }

  /** Returns whether clients can authenticate in this way. */
  default boolean accepts(Authentication authentication) {
    return false;
  }
}
