package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.dsl.NeedsQuorum;

/** The ways in which a cluster keeps its metadata. */
enum Layout {
  ZOOKEEPER,
  DEDICATED,
  COMBINED;

  static final String CLUSTER = "shop";

  /** Returns three brokers with volumes and two topics. */
  ClusterSpec spec(String namespace) {
    NeedsQuorum named = cluster(CLUSTER);
    NeedsKafka withQuorum =
        switch (this) {
          case ZOOKEEPER ->
              named.zookeeper(zookeeper -> zookeeper.servers(3).storage(persistent("1Gi")));
          case DEDICATED -> named.kraft(kraft -> kraft.controllers(3).storage(persistent("1Gi")));
          case COMBINED -> named.kraft();
        };
    return withQuorum
        .kafka(kafka ->
            kafka
                .brokers(3)
                .storage(persistent("1Gi"))
                .setting("log.retention.ms", "86400000")
                .topic("orders", topic -> topic.partitions(3).setting("retention.ms", "3600000"))
                .topic("audit", topic -> topic.partitions(1).setting("retention.ms", "-1")))
        .inNamespace(namespace)
        .build();
  }

  /** Returns the name of a pod of the quorum. */
  String voter(int ordinal) {
    return CLUSTER
        + switch (this) {
          case ZOOKEEPER -> "-zookeeper-";
          case DEDICATED -> "-controller-";
          case COMBINED -> "-broker-";
        }
        + ordinal;
  }
}
