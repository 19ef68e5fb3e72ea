package dev.slipway.embedded;

import java.util.Map;
import java.util.TreeMap;

/**
 * Default settings for short-lived clusters on one machine. Settings of the user have precedence.
 * {@code docs/embedded-defaults.md} lists the defaults.
 */
final class EmbeddedSettings {
  private EmbeddedSettings() {}

  /** Returns the default settings of a broker of this Kafka version. */
  static Map<String, String> ofBroker(String version, boolean kraft) {
    Map<String, String> settings = new TreeMap<>();
    // The first rebalance of a group would wait three seconds for more members.
    settings.put("group.initial.rebalance.delay.ms", "0");
    // After a fetch request that comes before the leader is ready, a follower would wait for a
    // whole second.
    settings.put("replica.fetch.backoff.ms", "50");
    // The last broker of a cluster can't move its partitions to another, and would retry that three
    // times, with a pause of five seconds each.
    settings.put("controlled.shutdown.retry.backoff.ms", "100");
    // The default would take 128 MiB of heap for each broker.
    settings.put("log.cleaner.dedupe.buffer.size", "2097152");
    // The default is fifty partitions for each topic, with logs and indexes. A test has only few
    // groups.
    settings.put("offsets.topic.num.partitions", "5");
    settings.put("transaction.state.log.num.partitions", "5");
    // Kafka's own tests have the same values, since they share a machine too. The defaults are
    // three and ten.
    settings.put("num.network.threads", "2");
    settings.put("background.threads", "2");
    // The MBeans of a child JVM are not used.
    settings.put("metrics.jmx.exclude", ".*");
    if (!kraft) {
      // A broker that stops without a running controller would wait 30 s for a response. With
      // KRaft, brokers send forwarded requests again after this time, which then take effect twice.
      settings.put("controller.socket.timeout.ms", "2000");
    }
    // This is the time until a killed broker is detected. The default would delay a failover by 18
    // s.
    settings.put("zookeeper.session.timeout.ms", "6000");
    // This matters for KRaft. A new cluster has no leader, and each controller waits for this time
    // before it starts an election.
    settings.put("controller.quorum.election.timeout.ms", "200");
    settings.put("controller.quorum.election.backoff.max.ms", "100");
    // Each change of the metadata would wait 25 ms for further ones.
    settings.put("controller.quorum.append.linger.ms", "0");
    if (version.startsWith("3.")) {
      // This matters for KRaft. Brokers see that metadata is committed only with the next write,
      // and without other writes that comes after half a second. From 4.1 on they are notified at
      // once (KIP-1166).
      settings.put("metadata.max.idle.interval.ms", "100");
    }
    // This is the time until a killed broker is detected with KRaft.
    settings.put("broker.session.timeout.ms", "6000");
    return settings;
  }

  /** Returns the default settings of a broker whose data ends with its cluster. */
  static Map<String, String> ofTemporaryBroker(String version, boolean kraft) {
    Map<String, String> settings = ofBroker(version, kraft);
    // 30 s after its start, Kafka would delete records whose timestamps are over a week old.
    settings.put("log.retention.ms", "-1");
    // This is Kafka's default. That of Slipway refuses writes when only one replica is left.
    settings.put("min.insync.replicas", "1");
    return settings;
  }

  static Map<String, String> ofServer(boolean temporary) {
    Map<String, String> settings = new TreeMap<>();
    // All nodes and clients of a cluster have the same address here, so the limit for each address
    // is disabled.
    settings.put("maxClientCnxns", "0");
    // The ports are reserved. If one is in use nevertheless, more attempts do not help.
    settings.put("electionPortBindRetry", "3");
    if (temporary) {
      // Syncing to disk protects data against a crash of the machine. Temporary data only has to
      // survive a killed process.
      settings.put("forceSync", "no");
      // Old snapshots are deleted with the folder.
      settings.put("autopurge.purgeInterval", "0");
    }
    return settings;
  }
}
