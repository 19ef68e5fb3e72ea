package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.SaslMechanism;
import java.util.Map;

/** The specifications of the files of release {@code ef088c69}. */
public final class ReleasedServiceSpecs {
  private static final String WEEK = "604800000";

  private ReleasedServiceSpecs() {}

  /** Returns the specifications that are stored as YAML and as JSON, by the names of the files. */
  public static Map<String, ClusterSpec> all() {
    return Map.of("anchored", anchored(), "scalars", scalars(), "own-passwords", ownPasswords());
  }

  private static ClusterSpec anchored() {
    return cluster("anchored")
        .kraft(kraft -> kraft.controllers(3).storage("2Gi"))
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version("3.9.2")
                .storage("2Gi")
                .topic("invoices", topic -> topic.partitions(6).setting("retention.ms", WEEK))
                .topic("refunds", topic -> topic.partitions(6).setting("retention.ms", WEEK))
                .topic(
                    "ledger",
                    topic ->
                        topic
                            .setting("retention.ms", WEEK)
                            .setting("cleanup.policy", "compact,delete")))
        .expose(nodePortPerBroker().from(30_193))
        .build();
  }

  private static ClusterSpec scalars() {
    return cluster("scalars")
        .zookeeper(zookeeper -> zookeeper.servers(1).version("3.9.4"))
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("3.9.2")
                .pinVersion(true)
                .pod(pod -> pod.jsonLogs(true).withoutIds(false))
                .setting("auto.create.topics.enable", "false")
                .setting("log.cleaner.min.cleanable.ratio", "0.50"))
        .label("build", "007")
        .label("country", "no")
        .label("release", "2.10")
        .annotation("folded", "one line")
        .annotation("literal", "two\nlines\n")
        .annotation("quoted", "a\ttab, ä and # no comment")
        .annotation("empty", "")
        .build();
  }

  private static ClusterSpec ownPasswords() {
    return cluster("own-passwords")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("4.3.1")
                .sasl(sasl ->
                    sasl.mechanism(SaslMechanism.PLAIN)
                        .mechanism(SaslMechanism.SCRAM_SHA_512)
                        .password("ann", "0123")
                        .password("bob", "it's: #1")))
        .build();
  }

  /** Returns a cluster with labels, annotations and a dynamic setting that needs a restart. */
  public static ClusterSpec labelled() {
    return cluster(unlabelled())
        .label("team", "billing")
        .annotation("example.com/owner", "ann")
        .build();
  }

  /** Returns {@link #labelled()} without its labels and annotations. */
  public static ClusterSpec unlabelled() {
    return cluster("shop")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version("3.9.2")
                .storage("1Gi")
                .setting("max.connections", "5000")
                .topic("orders", topic -> topic.partitions(3).setting("retention.ms", "-1")))
        .inNamespace("labelled")
        .build();
  }

  /** Returns the goal of the deployment of {@link #labelled()} that fails. */
  public static ClusterSpec failing() {
    return cluster(labelled()).kafka(kafka -> kafka.setting("queued.max.requests", "100")).build();
  }

  /** Returns a secured cluster, to which an interrupted update adds a topic and a user. */
  public static ClusterSpec teams() {
    return cluster("shop")
        .kraft()
        .kafka(kafka -> kafka.brokers(1).version("3.9.2").storage("1Gi"))
        .secured(security -> security.listener("client", Authentication.SCRAM_SHA_512))
        .inNamespace("teams")
        .build();
  }

  public static ClusterSpec withTeam(ClusterSpec spec) {
    return spec.editTopic("returns", topic -> topic.partitions(2))
        .editUser("desk", user -> user.produce("returns"));
  }

  /** Returns a cluster with ZooKeeper, whose upgrade has two stages. */
  public static ClusterSpec staged(String version) {
    return cluster("shop")
        .zookeeper(zookeeper -> zookeeper.servers(1).version("3.9.4").storage("1Gi"))
        .kafka(kafka -> kafka.brokers(3).version(version).storage("1Gi"))
        .inNamespace("staged")
        .build();
  }
}
