package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.ClusterSpec;

/** The specifications and changes of the unfinished states of release {@code 84e02193}. */
public final class ReleasedChangeSpecs {
  /** The key of the stored update that adds a topic. */
  public static final String KEY = "team returns";

  public static final String MONTH = "2592000000";
  public static final String HOUR = "3600000";

  private ReleasedChangeSpecs() {}

  /** Returns a KRaft cluster whose topic and brokers keep records for a month. */
  public static ClusterSpec plain(String namespace) {
    return withRetention(
        cluster("shop")
            .kraft()
            .kafka(
                kafka -> kafka.brokers(3).version("3.9.2").storage(persistent("1Gi", "expandable")))
            .inNamespace(namespace)
            .build(),
        MONTH);
  }

  /** Returns that cluster with a user who has a DENY ACL, and one who has none. */
  public static ClusterSpec secured(String namespace) {
    return cluster(plain(namespace))
        .secured(security ->
            security
                .user("till", user -> user.write("orders"))
                .user(
                    "desk",
                    user -> user.acl(acl -> acl.topic("orders").deny(AclSpec.Operation.READ))))
        .build();
  }

  /** Lowers the retentions of the topic and the brokers. */
  public static ClusterSpec withShortRetention(ClusterSpec spec) {
    return withRetention(spec, HOUR);
  }

  /** Lowers both retentions, and removes the user with the DENY ACL. */
  public static ClusterSpec withLosses(ClusterSpec spec) {
    return withShortRetention(spec).withoutUser("desk");
  }

  /** Adds a topic. */
  public static ClusterSpec withReturns(ClusterSpec spec) {
    return spec.editTopic("returns", topic -> topic.partitions(2));
  }

  /** Gives the brokers smaller volumes of another StorageClass. */
  public static ClusterSpec withOtherVolumes(ClusterSpec spec) {
    return cluster(spec).kafka(kafka -> kafka.storage(persistent("512Mi", "fixed"))).build();
  }

  /** Upgrades Kafka. */
  public static ClusterSpec upgraded(ClusterSpec spec) {
    return cluster(spec).kafka(kafka -> kafka.version("4.3.1")).build();
  }

  private static ClusterSpec withRetention(ClusterSpec spec, String millis) {
    return cluster(spec.editTopic("orders", topic -> topic.setting("retention.ms", millis)))
        .kafka(kafka -> kafka.setting("log.retention.ms", millis))
        .build();
  }
}
