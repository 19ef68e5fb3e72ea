package dev.slipway.core.internal.credential;

import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The cipher suites that settings select for some connections.
 *
 * @param setting the name of the setting with the suites
 * @param suites its value
 * @param protocols the enabled versions of TLS, separated by commas
 */
public record CipherSuites(String setting, String suites, String protocols) {
  private static final String SUITES = "ssl.cipher.suites";
  private static final String PROTOCOLS = "ssl.enabled.protocols";
  private static final String BOTH = "TLSv1.2,TLSv1.3";

  /**
   * Returns the suites of a listener; empty if the JDK chooses them.
   *
   * @param prefix the prefix of the settings of the listener
   */
  public static Optional<CipherSuites> ofListener(Map<String, String> settings, String prefix) {
    return of(
        settings,
        settings.containsKey(prefix + SUITES) ? prefix + SUITES : SUITES,
        settings.getOrDefault(prefix + PROTOCOLS, settings.getOrDefault(PROTOCOLS, BOTH)));
  }

  /** Returns the suites of a broker's connections to ZooKeeper; empty if the JDK chooses them. */
  public static Optional<CipherSuites> ofZooKeeperClient(Map<String, String> settings) {
    return of(
        settings,
        "zookeeper." + SUITES,
        settings.getOrDefault(
            "zookeeper." + PROTOCOLS, settings.getOrDefault("zookeeper.ssl.protocol", "TLSv1.2")));
  }

  /** Returns the suites of a ZooKeeper server for clients, and those for other servers. */
  public static Stream<CipherSuites> ofZooKeeper(Map<String, String> settings) {
    return Stream.of("ssl.", "ssl.quorum.")
        .flatMap(prefix ->
            of(
                settings,
                prefix + "ciphersuites",
                settings.getOrDefault(prefix + "enabledProtocols", BOTH))
                .stream());
  }

  private static Optional<CipherSuites> of(
      Map<String, String> settings, String setting, String protocols) {
    // References to configuration providers are resolved only by the nodes.
    return Optional.ofNullable(settings.get(setting))
        .filter(suites -> !suites.isBlank() && !(suites + protocols).contains("${"))
        .map(suites -> new CipherSuites(setting, suites, protocols));
  }

  /**
   * Checks whether a server can use one of the suites. Those of TLS 1.3 work with every key.
   *
   * @param algorithm the algorithm of its key: {@code RSA} or {@code EC}
   */
  public boolean fit(String algorithm) {
    return Stream.of(suites.split(",", -1))
        .anyMatch(suite ->
            suite.contains("_WITH_")
                ? protocols.contains("TLSv1.2")
                    && suite.contains(algorithm.equals("EC") ? "_ECDSA_" : "_RSA_")
                : protocols.contains("TLSv1.3") && !suite.isBlank());
  }
}
