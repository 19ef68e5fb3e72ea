package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.Toleration;
import java.util.Map;

/** The specifications and updates of the files of release {@code f4ef7505}. */
public final class ReleasedUpdateSpecs {
  private static final String RETENTION = "retention.ms";

  private ReleasedUpdateSpecs() {}

  /** Returns the specifications that are stored as JSON, by the names of the files. */
  public static Map<String, ClusterSpec> all() {
    return Map.of("extended", extended(), "utf-16", utf16(), "placed", placed());
  }

  private static ClusterSpec extended() {
    return cluster("extended")
        .kraft(kraft -> kraft.controllers(1))
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("4.3.1")
                .topic("invoices", topic -> topic.setting(RETENTION, "604800000")))
        .monitoring(monitoring ->
            monitoring
                .consumerLag(lag -> lag.version("1.9.0"))
                .placement(placement -> placement.nodeSelector("pool", "tools")))
        .build();
  }

  private static ClusterSpec utf16() {
    return cluster("utf-16")
        .kraft(kraft -> kraft.controllers(1))
        .kafka(kafka -> kafka.brokers(1).version("4.3.1"))
        .annotation("example.com/owner", "Zoë")
        .build();
  }

  private static ClusterSpec placed() {
    return cluster(secured("placed"))
        .monitoring(monitoring ->
            monitoring
                .prometheus(prometheus -> prometheus.version("2.42.0"))
                .placement(placement -> placement.toleration(Toleration.of("pool", "tools"))))
        .build();
  }

  /** Returns a KRaft cluster without security. */
  public static ClusterSpec plain(String namespace) {
    return cluster("shop")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version("3.9.2")
                .storage("1Gi")
                .topic(
                    "orders",
                    topic ->
                        topic
                            .setting(RETENTION, "604800000")
                            .setting("retention.bytes", "1000000000"))
                .topic("audit", topic -> topic.setting("compression.type", "gzip")))
        .inNamespace(namespace)
        .build();
  }

  /** Returns the cluster before each of the interrupted updates. */
  public static ClusterSpec secured(String namespace) {
    return cluster(plain(namespace))
        .secured(security ->
            security
                .listener("client", Authentication.SCRAM_SHA_512)
                .user("till", user -> user.write("orders")))
        .build();
  }

  /** Lowers the retention of one topic, and removes the setting of another one. */
  public static ClusterSpec withShortRetention(ClusterSpec spec) {
    return cluster(spec.editTopic("orders", topic -> topic.setting(RETENTION, "3600000")))
        .kafka(kafka -> kafka.topic("audit"))
        .build();
  }

  /** Adds a topic and a user. */
  public static ClusterSpec withTeam(ClusterSpec spec) {
    return spec.editTopic("returns", topic -> topic.partitions(2))
        .editUser("desk", user -> user.write("returns"));
  }

  /** Changes a setting that needs a restart, and adds a topic and a user. */
  public static ClusterSpec withRestart(ClusterSpec spec) {
    return cluster(withTeam(spec))
        .kafka(kafka -> kafka.setting("queued.max.requests", "100"))
        .build();
  }

  /**
   * Sets the default number of replicas, a setting that needs a restart, and a client id's quota.
   */
  public static ClusterSpec withSharedOptions(ClusterSpec spec) {
    return spec.toBuilder()
        .kafka(kafka ->
            kafka.setting("default.replication.factor", "3").setting("queued.max.requests", "100"))
        .security(security ->
            security.quota(
                quota -> quota.clientId("importer").limit("producer_byte_rate", "1000000")))
        .build();
  }
}
