package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.SpreadSpec;
import java.util.Map;

/** The specifications of the files of release {@code 9d6b7584}. */
public final class ReleasedOriginSpecs {
  private ReleasedOriginSpecs() {}

  /** Returns the specifications that are stored as documents, by the names of the documents. */
  public static Map<String, ClusterSpec> all() {
    return Map.of("pinned", pinned(), "renamed", renamed());
  }

  /** Returns a cluster with an origin, which pins the default version of the release. */
  public static ClusterSpec pinned() {
    return cluster("pinned")
        .kraft()
        .kafka(kafka ->
            kafka.brokers(1).version("3.9.2").pinVersion(true).storage("1Gi").topic("orders"))
        .secured(security -> security.user("audit", user -> user.consume("orders")))
        .build()
        .toBuilder()
        .origin(origin())
        .build();
  }

  private static OriginSpec origin() {
    return OriginSpec.builder()
        .omission("ACLs of groups are left out")
        .principal("audit", "CN=audit,O=shop")
        .otherPermission("ACL ALLOW Group:auditors READ TOPIC orders")
        .build();
  }

  /**
   * Returns a cluster with renamed listeners, a spread, metrics, a variable that is escaped, and
   * each kind of setting that became secret.
   */
  public static ClusterSpec renamed() {
    return cluster("renamed")
        .kraft(kraft -> kraft.controllers(3).storage("1Gi"))
        .kafka(kafka ->
            kafka
                .brokers(2)
                .version("3.9.2")
                .pinVersion(true)
                .storage("1Gi")
                .layout(layout -> layout.clientListener("APPS").internalListener("REPLICATION"))
                .placement(placement -> placement.spread(SpreadSpec.overZones(2)))
                .pod(pod -> pod.environment("PROMPT", "$$ $(HOME)"))
                .setting("rsm.config.account.key", "hunter1")
                .setting("rsm.config.encryption.key", "hunter2")
                .setting("rsm.config.connection.string", "hunter3")
                .setting("rsm.config.user.info", "hunter4")
                .setting("rsm.config.passphrase", "hunter5"))
        .monitoring(monitoring -> monitoring.agent("/opt/jmx/agent.jar"))
        .build()
        .toBuilder()
        .origin(origin())
        .build();
  }

  /** Returns the goal of the unfinished change of {@link #renamed()}, which restarts all pods. */
  public static ClusterSpec changed() {
    return cluster(renamed()).kafka(kafka -> kafka.setting("queued.max.requests", "100")).build();
  }

  /** Returns a cluster with ZooKeeper, renamed listeners, metrics, and a user with a password. */
  public static ClusterSpec passwords() {
    return cluster(ReleasedSecuredSpecs.small("passwords", "3.9.2"))
        .kafka(kafka ->
            kafka.layout(layout -> layout.clientListener("APPS").internalListener("REPLICATION")))
        .secured(security ->
            security
                .listener("client", Authentication.SCRAM_SHA_512)
                .user("till", user -> user.produce("orders")))
        .monitoring(monitoring -> monitoring.agent("/opt/jmx/agent.jar"))
        .build();
  }

  /** Returns the cluster of the backup and of the twin's file, whose user was {@code till}. */
  public static ClusterSpec withUser(String name) {
    return cluster("original")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("3.9.2")
                .topic("orders", topic -> topic.partitions(2).setting("retention.ms", "-1")))
        .secured(security ->
            security
                .listener("client", Authentication.SCRAM_SHA_512)
                .user(name, user -> user.produce("orders")))
        .build();
  }
}
