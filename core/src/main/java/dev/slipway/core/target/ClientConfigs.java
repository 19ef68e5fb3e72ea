package dev.slipway.core.target;

import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.UserPlan;
import dev.slipway.core.plan.ListenerPlan;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** Creates the settings of Kafka clients, with a new map for each call. */
final class ClientConfigs {
  private ClientConfigs() {}

  static Map<String, Object> of(String bootstrapServers, ListenerPlan listener) {
    Map<String, Object> settings = new TreeMap<>(listener.security().clientSettings());
    settings.put("bootstrap.servers", bootstrapServers);
    return settings;
  }

  /** Returns the settings of a user of a secured cluster. */
  static Map<String, Object> of(String bootstrapServers, ListenerPlan listener, UserPlan user) {
    Map<String, Object> settings =
        new TreeMap<>(
            listener.security() instanceof MutualTls tls
                ? tls.clientSettings(user.name())
                : listener.security().clientSettings());
    settings.put("bootstrap.servers", bootstrapServers);
    return settings;
  }

  static Properties properties(Map<String, Object> settings) {
    Properties properties = new Properties();
    properties.putAll(settings);
    return properties;
  }
}
