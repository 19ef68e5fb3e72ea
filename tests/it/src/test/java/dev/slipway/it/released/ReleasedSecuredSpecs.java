package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.ephemeral;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import java.util.Map;

/** The specifications of the files that release {@code 96d3dd9f} wrote. */
final class ReleasedSecuredSpecs {
  private ReleasedSecuredSpecs() {}

  /** Returns the specifications that are stored as documents, by the names of the documents. */
  static Map<String, ClusterSpec> all() {
    return Map.of("users", users(), "issuers", issuers());
  }

  private static ClusterSpec users() {
    return cluster("users")
        .kraft(3)
        .kafka(kafka -> kafka.brokers(3).version("4.3.1"))
        .expose(nodePortPerBroker().from(30093).host("kafka.example.com"))
        .expose("legacy", clusterIpPerBroker())
        .secured(security ->
            security
                .caGeneration(2)
                .trustedCaGeneration(3)
                .deleteOtherUsers(true)
                .listener("client", Authentication.SCRAM_SHA_512)
                .listener("external", listener -> listener.host("brokers.example.com"))
                .plaintext("legacy", "the archive has no TLS")
                .user("operator", user -> user.admin(true))
                .user("archive", user -> user.authentication(Authentication.NONE).consume("*"))
                .user(
                    "shipping",
                    user ->
                        user.authentication(Authentication.SCRAM_SHA_512)
                            .consume("orders-*")
                            .produce("parcels")
                            .group("shipping")
                            .transactionalId("shipping-*")
                            .producerByteRate(new DataSize(1 << 20))
                            .consumerByteRate(new DataSize(1 << 22))
                            .requestPercentage(25)))
        .build();
  }

  private static ClusterSpec issuers() {
    return cluster("issuers")
        .zookeeper(zookeeper -> zookeeper.servers(3).version("3.9.4"))
        .kafka(kafka -> kafka.brokers(3).version("3.9.2"))
        .expose("given", clusterIpPerBroker())
        .expose("local", clusterIpPerBroker())
        .expose("global", clusterIpPerBroker())
        .secured(security ->
            security
                .listener("client", Authentication.SERVICE_ACCOUNT_TOKEN)
                .listener("given", listener -> listener.certificate("brokers-tls"))
                .listener("local", listener -> listener.issuer("local-ca"))
                .listener("global", listener -> listener.clusterIssuer("global-ca"))
                .user(
                    "till",
                    user -> user.serviceAccount(serviceAccount("till", "shop")).produce("sales")))
        .build();
  }

  /** Returns a cluster of one ZooKeeper server and one broker, both with a volume. */
  static ClusterSpec small(String name, String version) {
    return cluster(name)
        .zookeeper(zookeeper -> zookeeper.servers(1).version("3.9.4").storage(persistent("1Gi")))
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version(version)
                .setting("offsets.topic.num.partitions", "1")
                .topic("orders", topic -> topic.partitions(2))
                .storage(persistent("1Gi")))
        .build();
  }

  static ClusterSpec upgraded() {
    return small("growing", "3.9.2");
  }

  static ClusterSpec withServers(int servers) {
    return cluster(small("ensemble", "3.9.2"))
        .zookeeper(zookeeper -> zookeeper.servers(servers))
        .build();
  }

  static ClusterSpec plaintext() {
    return cluster(small("vault", "3.9.2")).expose("scram", nodePortPerBroker()).build();
  }

  /** Returns a cluster with a user that has a certificate, and one that has a password. */
  static ClusterSpec secured() {
    return cluster(plaintext())
        .secured(security ->
            security
                .listener("scram", Authentication.SCRAM_SHA_512)
                .user("till", user -> user.produce("orders"))
                .user(
                    "clerk",
                    user -> user.authentication(Authentication.SCRAM_SHA_512).produce("orders")))
        .build();
  }

  /** Returns the specification of the secured data folder, which deletes nothing by its age. */
  static ClusterSpec safe() {
    return cluster(secured())
        .zookeeper(zookeeper -> zookeeper.setting("preAllocSize", "64").storage(ephemeral()))
        .kafka(kafka ->
            kafka
                .storage(ephemeral())
                .setting("offsets.retention.minutes", "50000000")
                .setting("log.retention.ms", "-1"))
        .build();
  }

  /** Returns the goal of the migration that a data folder holds. */
  static ClusterSpec migratedDiary() {
    return cluster(ReleasedSpecs.diary()).kraft(1).build();
  }

  static ClusterSpec withZooKeeper() {
    return small("moving", "3.9.2");
  }

  static ClusterSpec withController() {
    return cluster(withZooKeeper()).kraft(1).build();
  }
}
