package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Summary;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/** The kinds of changes, each with the specifications before and after it. */
enum Pair {
  CREATION(spec -> spec, spec -> spec),
  MORE_BROKERS(spec -> spec, spec -> brokers(spec, 4)),
  FEWER_BROKERS(spec -> brokers(spec, 4), spec -> spec),
  MORE_QUORUM_NODES(spec -> spec, spec -> quorum(spec, 5), Layout.ZOOKEEPER, Layout.DEDICATED),
  FEWER_QUORUM_NODES(spec -> quorum(spec, 5), spec -> spec, Layout.ZOOKEEPER, Layout.DEDICATED),
  DYNAMIC_SETTINGS(
      spec -> spec,
      spec -> setting(setting(spec, "log.retention.ms", "7200000"), "num.replica.fetchers", "2")),
  STATIC_SETTINGS(spec -> spec, spec -> setting(spec, "queued.max.requests", "400")),
  SECRET_SETTINGS(spec -> spec, spec -> setting(spec, "reporter.password", "not-a-real-one")),
  TOPICS(spec -> spec, Pair::otherTopics),
  USERS(Pair::secured, spec -> otherUsers(secured(spec))),
  TO_LOAD_BALANCERS(Pair::nodePorts, Pair::loadBalancers),
  TO_NODE_PORTS(Pair::loadBalancers, Pair::nodePorts),
  SECURED_TO_LOAD_BALANCERS(
      spec -> secured(nodePorts(spec)), spec -> otherTopics(secured(loadBalancers(spec)))),
  SECURING(spec -> spec, Pair::secured),
  UPGRADE(spec -> version(spec, "3.8.1"), spec -> version(spec, "3.9.2")),
  MIGRATION(spec -> spec, Pair::withKraft, Layout.ZOOKEEPER),
  ROLLBACK(Pair::withKraft, spec -> spec, Layout.ZOOKEEPER),
  DELETION(spec -> spec, spec -> spec),
  TAKEOVER(ForeignRelease::adopted, ForeignRelease::adopted),
  /** The brokers have started with one day and one fetcher, and run with other values. */
  REMOVED_SETTINGS(
      spec ->
          setting(
              setting(inheriting(spec), "log.retention.ms", "2592000000"),
              KafkaModel.FETCHERS,
              "4"),
      Pair::inheriting,
      Layout.DEDICATED),
  ADDED_RETENTION(
      Pair::inheriting,
      spec -> setting(inheriting(spec), "log.retention.ms", "3600000"),
      Layout.COMBINED),
  RETENTION_TO_TOPIC(
      Pair::inheriting,
      spec ->
          audit(
              setting(inheriting(spec), "log.retention.hours", "24"),
              Map.of("retention.ms", "604800000")),
      Layout.ZOOKEEPER),
  DURABILITY_TO_TOPIC(Pair::inheriting, Pair::withWeakDefaults, Layout.COMBINED),
  COMPACTION(
      spec -> spec, spec -> audit(spec, Map.of("cleanup.policy", "compact")), Layout.COMBINED),
  BUFFER(
      spec -> spec, spec -> setting(spec, KafkaModel.CLEANER_BUFFER, "67108864"), Layout.DEDICATED),
  IMAGE(
      spec -> version(spec, "3.8.1"),
      spec ->
          cluster(version(spec, "3.8.1")).kafka(kafka -> kafka.image("apache/kafka:3.9.2")).build(),
      Layout.ZOOKEEPER,
      Layout.COMBINED),
  LARGER_VOLUMES(
      spec -> spec,
      spec -> cluster(spec).kafka(kafka -> kafka.storage(persistent("2Gi"))).build(),
      Layout.COMBINED),
  OTHER_VOLUMES(
      spec -> stored(spec, persistent("1Gi", KubernetesModel.STORAGE_CLASS)),
      spec -> stored(spec, KubernetesModel.OTHER_STORAGE),
      Layout.COMBINED,
      Layout.ZOOKEEPER,
      Layout.DEDICATED);

  @SuppressWarnings("ImmutableEnumChecker")
  final UnaryOperator<ClusterSpec> before;

  @SuppressWarnings("ImmutableEnumChecker")
  final UnaryOperator<ClusterSpec> after;

  @SuppressWarnings("ImmutableEnumChecker")
  final List<Layout> layouts;

  Pair(UnaryOperator<ClusterSpec> before, UnaryOperator<ClusterSpec> after, Layout... only) {
    this.before = before;
    this.after = after;
    this.layouts = List.of(only.length == 0 ? Layout.values() : only);
  }

  /**
   * Creates the cluster with which the change begins, and returns the change unless it is a
   * deployment.
   */
  Optional<OtherChange> prepare(Simulation simulation, ClusterSpec base) {
    KubernetesTarget target = new Caller(simulation).target;
    if (this == TAKEOVER) {
      ForeignRelease release = ForeignRelease.install(simulation, before.apply(base));
      return Optional.of(
          new OtherChange(
              caller -> release.diff(caller.options), caller -> release.takeOver(caller.options)));
    }
    if (this == ROLLBACK) {
      target.deploy(base).close();
      target.holdBeforeFinalizing().deploy(before.apply(base)).close();
    } else if (this != CREATION) {
      if (this == REMOVED_SETTINGS) {
        target.deploy(base).close();
      }
      target.deploy(before.apply(base)).close();
    }
    return this == DELETION
        ? Optional.of(
            new OtherChange(
                caller ->
                    attach(caller, simulation)
                        .map(KubernetesDeployment::deletion)
                        .orElseGet(() ->
                            new Changes(
                                List.of(),
                                new Summary(List.of(), 0, List.of(), "", List.of(), List.of()),
                                List.of())),
                caller -> attach(caller, simulation).ifPresent(KubernetesDeployment::delete)))
        : Optional.empty();
  }

  private static Optional<KubernetesDeployment> attach(Caller caller, Simulation simulation) {
    try {
      return Optional.of(caller.target.attach(Layout.CLUSTER, simulation.namespace));
    } catch (ApplyException e) {
      // The state ConfigMap is deleted last.
      if (e.code() != FailureCode.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** Checks whether a second caller can change a topic of the cluster before this change. */
  boolean permitsSecondCaller() {
    return !Set.of(CREATION, DELETION, TAKEOVER, MIGRATION, ROLLBACK).contains(this);
  }

  /** Returns the layout with which every run tests this pair. The pairs take turns. */
  Layout usualLayout() {
    return layouts.get(List.of(values()).indexOf(this) % layouts.size());
  }

  /**
   * Checks whether a deployment can lead back. {@link #MIGRATION} is the way back of a rollback.
   */
  boolean hasFormerSpec() {
    return !Set.of(CREATION, DELETION, TAKEOVER, ROLLBACK).contains(this);
  }

  boolean changesSettings() {
    return Set.of(
            DYNAMIC_SETTINGS,
            STATIC_SETTINGS,
            REMOVED_SETTINGS,
            ADDED_RETENTION,
            RETENTION_TO_TOPIC,
            DURABILITY_TO_TOPIC,
            BUFFER)
        .contains(this);
  }

  /** Checks whether running brokers can make all changes of topics while a deployment waits. */
  boolean changesTopicsEarly() {
    return this != COMPACTION;
  }

  /** Returns a specification whose brokers and topic {@code audit} have Kafka's defaults. */
  private static ClusterSpec inheriting(ClusterSpec spec) {
    return audit(
        spec.toBuilder()
            .kafka(
                KafkaSpec.builder()
                    .brokers(3)
                    .storage(spec.kafka().storage())
                    .topic(spec.kafka().topics().get(0))
                    .build())
            .build(),
        Map.of());
  }

  private static ClusterSpec audit(ClusterSpec spec, Map<String, String> settings) {
    return cluster(spec)
        .kafka(kafka ->
            kafka.topic(
                "audit",
                topic -> {
                  topic.partitions(1);
                  settings.forEach(topic::setting);
                }))
        .build();
  }

  private static ClusterSpec withWeakDefaults(ClusterSpec spec) {
    return audit(
        cluster(inheriting(spec))
            .kafka(kafka ->
                kafka
                    .setting(KafkaModel.MINIMUM, "1")
                    .setting("unclean.leader.election.enable", "true")
                    .setting("log.retention.bytes", "2000000000")
                    .setting("log.cleanup.policy", "compact,delete"))
            .build(),
        Map.of(
            KafkaModel.MINIMUM,
            "2",
            "unclean.leader.election.enable",
            "false",
            "retention.bytes",
            "-1",
            "cleanup.policy",
            "delete"));
  }

  boolean addsLoadBalancers() {
    return this == TO_LOAD_BALANCERS || this == SECURED_TO_LOAD_BALANCERS;
  }

  /** Returns a specification in which all nodes have some storage. */
  static ClusterSpec stored(ClusterSpec spec, StorageSpec storage) {
    ClusterSpec.Builder copy = spec.toBuilder().kafka(kafka -> kafka.storage(storage));
    if (spec.quorum() instanceof ZooKeeperSpec) {
      copy.zookeeper(zookeeper -> zookeeper.storage(storage));
    } else if (spec.quorum() instanceof KraftSpec) {
      copy.kraft(kraft -> kraft.storage(storage));
    }
    return copy.build();
  }

  private static ClusterSpec brokers(ClusterSpec spec, int brokers) {
    return cluster(spec).kafka(kafka -> kafka.brokers(brokers)).build();
  }

  private static ClusterSpec quorum(ClusterSpec spec, int nodes) {
    return spec.quorum() instanceof ZooKeeperSpec
        ? cluster(spec).zookeeper(zookeeper -> zookeeper.servers(nodes)).build()
        : cluster(spec).kraft(kraft -> kraft.controllers(nodes)).build();
  }

  static ClusterSpec setting(ClusterSpec spec, String name, String value) {
    return cluster(spec).kafka(kafka -> kafka.setting(name, value)).build();
  }

  private static ClusterSpec version(ClusterSpec spec, String version) {
    return cluster(spec).kafka(kafka -> kafka.version(version)).build();
  }

  private static ClusterSpec otherTopics(ClusterSpec spec) {
    return cluster(spec)
        .kafka(kafka ->
            kafka
                .topic("orders", topic -> topic.partitions(6).setting("retention.ms", "60000"))
                .topic("invoices", topic -> topic.partitions(2).replicas(3)))
        .build();
  }

  private static ClusterSpec nodePorts(ClusterSpec spec) {
    return cluster(spec).expose(nodePortPerBroker()).build();
  }

  private static ClusterSpec loadBalancers(ClusterSpec spec) {
    return cluster(spec).expose(loadBalancerPerBroker().openToAll()).build();
  }

  private static ClusterSpec secured(ClusterSpec spec) {
    return cluster(spec)
        .secured(security ->
            security
                .listener("client", Authentication.SCRAM_SHA_512)
                .user("billing", user -> user.produce("orders").consume("audit"))
                .user(
                    "reports",
                    user ->
                        user.consume("orders")
                            .acl(acl -> acl.topic("audit").deny(AclSpec.Operation.READ))))
        .build();
  }

  private static ClusterSpec otherUsers(ClusterSpec spec) {
    return cluster(spec)
        .secured(security ->
            security
                .user(
                    "billing", user -> user.produce("orders").producerByteRate(DataSize.of("1Mi")))
                .user("shipping", user -> user.consume("orders")))
        .build();
  }

  private static ClusterSpec withKraft(ClusterSpec spec) {
    return cluster(spec).kraft(kraft -> kraft.controllers(3).storage(persistent("1Gi"))).build();
  }
}
