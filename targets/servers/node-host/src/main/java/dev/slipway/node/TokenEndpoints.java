package dev.slipway.node;

import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;

/**
 * The URLs from which the nodes of this JVM may read tokens and their keys. Kafka refuses others.
 */
final class TokenEndpoints {
  private static final Set<String> ALLOWED = new TreeSet<>();

  private TokenEndpoints() {}

  /** Adds the URLs in the settings of a node. Those of other clusters in this JVM stay. */
  static synchronized void allow(Properties settings) {
    for (String key : settings.stringPropertyNames()) {
      if (key.matches(".*sasl\\.oauthbearer\\.(jwks|token)\\.endpoint\\.url")) {
        ALLOWED.add(settings.getProperty(key).strip());
        System.setProperty(
            "org.apache.kafka.sasl.oauthbearer.allowed.urls", String.join(",", ALLOWED));
      }
    }
  }
}
