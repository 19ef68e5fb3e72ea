package dev.slipway.node;

import dev.slipway.node.internal.windows.KafkaAdaptation;
import java.util.Optional;

/**
 * The state that all clusters of this JVM share.
 *
 * @param adaptationFailure the reason why Kafka couldn't be adapted to Windows, if any
 */
record HostJvm(
    HostedClusters clusters,
    ExitTrap exits,
    SharedLoggers loggers,
    Optional<String> adaptationFailure) {
  /** Prepares this JVM for servers. It must be called once, before a class of Kafka is loaded. */
  static HostJvm setUp() {
    System.setOut(System.err);
    Optional<String> adaptationFailure =
        KafkaAdaptation.isEnabled() ? KafkaAdaptation.install() : Optional.empty();
    NodeLogHandler.install(System.err);
    // By default ZooKeeper tries to register MBeans of Log4j, which is not on the class path, and
    // logs long messages about the failure.
    System.setProperty("zookeeper.jmx.log4j.disable", "true");
    // Kafka copies each PEM key into a key store in memory, whose encryption only takes time.
    System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
    HostedClusters clusters = new HostedClusters();
    ExitTrap exits = ExitTrap.install(clusters::nodes);
    GcOverheadLimit.start();
    return new HostJvm(clusters, exits, new SharedLoggers(), adaptationFailure);
  }
}
