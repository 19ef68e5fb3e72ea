package dev.slipway.kubernetes.internal.call.observe;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * The listeners of one broker. Each map has the names of the listeners in Kafka as its keys. Kafka
 * accepts the three settings only together: every advertised listener must be bound, and every
 * bound listener needs a security protocol.
 *
 * @param bound the addresses that the broker binds
 * @param protocols the security protocols
 * @param advertised the addresses that clients receive
 * @see <a
 *     href="https://kafka.apache.org/39/documentation.html#dynamicbrokerconfigs_addingandremovinglisteners">Kafka:
 *     adding and removing listeners</a>
 */
public record BrokerListeners(
    Map<String, String> bound, Map<String, String> protocols, Map<String, String> advertised) {
  private static final String BOUND = "listeners";
  private static final String PROTOCOLS = "listener.security.protocol.map";
  private static final String ADVERTISED = "advertised.listeners";
  private static final String ADDRESS = "://";

  /** The names of the Kafka settings that define the listeners. */
  public static final List<String> SETTINGS = List.of(BOUND, PROTOCOLS, ADVERTISED);

  /**
   * Parses the listeners from a broker's settings. The result is empty if one of the settings is
   * missing.
   */
  public static Optional<BrokerListeners> of(Function<String, Optional<String>> setting) {
    return setting
        .apply(BOUND)
        .flatMap(bound ->
            setting
                .apply(PROTOCOLS)
                .flatMap(protocols ->
                    setting
                        .apply(ADVERTISED)
                        .map(advertised ->
                            new BrokerListeners(
                                parts(bound, ADDRESS),
                                parts(protocols, ":"),
                                parts(advertised, ADDRESS)))));
  }

  private static Map<String, String> parts(String setting, String between) {
    Map<String, String> parts = new LinkedHashMap<>();
    for (String part : setting.split(",", -1)) {
      int end = part.indexOf(between);
      if (end > 0) {
        parts.put(part.substring(0, end).strip(), part.substring(end + between.length()).strip());
      }
    }
    return parts;
  }

  /** Returns the listeners as Kafka settings. */
  public Map<String, String> settings() {
    return Map.of(
        BOUND,
        joined(bound, ADDRESS),
        PROTOCOLS,
        joined(protocols, ":"),
        ADVERTISED,
        joined(advertised, ADDRESS));
  }

  private static String joined(Map<String, String> parts, String between) {
    return parts.entrySet().stream()
        .map(part -> part.getKey() + between + part.getValue())
        .collect(Collectors.joining(","));
  }

  /** Returns the port of each listener. */
  public Map<String, Integer> ports() {
    Map<String, Integer> ports = new LinkedHashMap<>();
    bound.forEach((name, address) -> {
      if (port(address).matches("\\d{1,5}")) {
        ports.put(name, Integer.valueOf(port(address)));
      }
    });
    return ports;
  }

  private static String port(String address) {
    return address.substring(address.lastIndexOf(':') + 1);
  }

  /** Returns these listeners and those of {@code others} whose names and ports are still free. */
  public BrokerListeners beside(BrokerListeners others) {
    Set<String> taken =
        bound.values().stream().map(BrokerListeners::port).collect(Collectors.toSet());
    Map<String, String> more = new LinkedHashMap<>(others.bound);
    more.keySet().removeAll(bound.keySet());
    more.values().removeIf(address -> taken.contains(port(address)));
    return new BrokerListeners(
        with(bound, more.keySet(), others.bound),
        with(protocols, more.keySet(), others.protocols),
        with(advertised, more.keySet(), others.advertised));
  }

  private static Map<String, String> with(
      Map<String, String> parts, Set<String> names, Map<String, String> others) {
    Map<String, String> both = new LinkedHashMap<>(parts);
    others.forEach((name, part) -> {
      if (names.contains(name)) {
        both.put(name, part);
      }
    });
    return both;
  }

  /** Returns the same listeners with other advertised addresses. */
  public BrokerListeners advertising(Map<String, String> addresses) {
    return new BrokerListeners(bound, protocols, addresses);
  }

  /** Returns the value of {@code advertised.listeners}. */
  @Override
  public String toString() {
    return joined(advertised, ADDRESS);
  }
}
