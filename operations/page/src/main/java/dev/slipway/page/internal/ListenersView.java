package dev.slipway.page.internal;

import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.target.Deployment;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reads the listeners, with their addresses and client settings. */
record ListenersView(Deployment deployment) {

  List<Map<String, Object>> read() {
    return deployment.plan().listeners().stream()
        .map(listener ->
            Map.<String, Object>of(
                "name",
                listener.kafkaName(),
                "protocol",
                listener.security().protocol(),
                "forClients",
                listener.audience() != ListenerPlan.Audience.BROKERS,
                "route",
                listener.port() == 0 || listener.opensOutside()
                    ? "from here"
                    : "through a forwarded port",
                "addresses",
                deployment.bootstrapServers(listener.name()),
                "settings",
                new TreeMap<>(settings(listener.name()))
                    .entrySet().stream()
                        .map(setting -> property(setting.getKey(), setting.getValue().toString()))
                        .collect(Collectors.joining("\n"))))
        .toList();
  }

  /** Returns the settings for a listener, without credentials if a user has its name. */
  private Map<String, Object> settings(String listener) {
    try {
      return deployment.clientSettings(listener);
    } catch (IllegalArgumentException ambiguous) {
      return Map.of(
          "bootstrap.servers",
          deployment.bootstrapServers(listener),
          "security.protocol",
          deployment.plan().listener(listener).security().protocol());
    }
  }

  /** Returns a line of a properties file. The certificates of CAs are public. */
  private static String property(String name, String value) {
    return name
        + "="
        + (name.equals("ssl.truststore.certificates") ? value : Secrets.masked(name, value))
            .replace("\\", "\\\\")
            .replace("\n", "\\n");
  }
}
