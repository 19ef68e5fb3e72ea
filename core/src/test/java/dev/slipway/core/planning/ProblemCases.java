package dev.slipway.core.planning;

import static dev.slipway.core.planning.Samples.EXCLUDING;
import static dev.slipway.core.planning.Samples.KUBERNETES;
import static dev.slipway.core.planning.Samples.NODE_PORT;
import static dev.slipway.core.planning.Samples.PERMISSIVE;
import static dev.slipway.core.planning.Samples.cluster;
import static dev.slipway.core.planning.Samples.exposed;
import static dev.slipway.core.planning.Samples.exposedFrom;
import static dev.slipway.core.planning.Samples.kafka;
import static dev.slipway.core.planning.Samples.listener;
import static dev.slipway.core.planning.Samples.loopback;
import static dev.slipway.core.planning.Samples.zookeeper;

import dev.slipway.core.facts.BrokerProtocol;
import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.facts.MachineTaint;
import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.text.Secrets;
import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.BootstrapAlias;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.CombinedKraft;
import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureNeeds.AliasOfOwn;
import dev.slipway.core.model.ExposureNeeds.ForwardedPort;
import dev.slipway.core.model.ExposureNeeds.PortOfOwnMachine;
import dev.slipway.core.model.ExposureNeeds.SharedNodePort;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.KraftSpec;
import dev.slipway.core.model.ListenerSpec;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NamespacesSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.OriginSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslSpec;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.model.SecuritySpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.TopicSpec;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.core.planning.Samples.StubExposure;
import dev.slipway.core.problem.ProblemCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Consumer;

/** Specifications with a single problem each, at least one for every code. */
final class ProblemCases {
  private final List<ProblemCase> cases = new ArrayList<>();

  private ProblemCases() {}

  static List<ProblemCase> all() {
    ProblemCases all = new ProblemCases();
    all.sizes();
    all.names();
    all.metadata();
    all.texts();
    all.ports();
    all.hosts();
    all.settings();
    all.masks();
    all.versions();
    all.meshes();
    all.quorums();
    all.topics();
    all.monitoring();
    all.security();
    all.exposedPorts();
    all.networkPolicies();
    all.hostNames();
    all.sasl();
    all.targets();
    return all.cases;
  }

  private void sizes() {
    add(
        "volumes for brokers only",
        ProblemCode.METADATA_WITHOUT_VOLUME,
        ClusterSpec.builder()
            .zookeeper(z -> z.servers(3).storage(StorageSpec.ephemeral()))
            .kafka(k -> k.brokers(3))
            .build());
    add(
        "volumes for brokers, but not for controllers",
        ProblemCode.METADATA_WITHOUT_VOLUME,
        ClusterSpec.builder()
            .kraft(k -> k.controllers(3).storage(StorageSpec.ephemeral()))
            .kafka(k ->
                k.brokers(3)
                    .storage(StorageSpec.persistent("1Gi"))
                    .resources(r -> r.memory("2Gi").cpu("1")))
            .build(),
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    add(
        "volumes without requests",
        ProblemCode.REQUESTS_MISSING,
        cluster(
            z -> z.servers(3).storage(StorageSpec.persistent("1Gi")),
            k ->
                k.brokers(3).storage(StorageSpec.persistent("1Gi")).resources(r -> r.memory("2Gi")),
            c -> {}));

    add(
        "a billion partitions",
        ProblemCode.ABOVE_LIMIT,
        kafka(k -> k.brokers(3).topic("orders", topic -> topic.partitions(1_000_000_000))));
    add(
        "zones without racks",
        ProblemCode.ZONES_WITHOUT_RACKS,
        kafka(k -> k.brokers(6).placement(p -> p.spread(SpreadSpec.overZones(3)))));
    add(
        "one rack beside those of the nodes",
        ProblemCode.SETTING_OWNED,
        kafka(k -> k.brokers(3).zonesAsRacks().setting("broker.rack", "a")));
    add(
        "request above the limit",
        ProblemCode.POD_OPTION,
        kafka(k ->
            k.brokers(3)
                .resources(r -> r.memory("1Gi").memoryRequest("2Gi").cpu("2").cpuLimit("1"))));
    add(
        "mounts that hide folders",
        ProblemCode.POD_OPTION,
        kafka(k ->
            k.brokers(3)
                .pod(p ->
                    p.mount(MountSpec.secret("keys", "/etc"))
                        .mount(MountSpec.secret("/mnt/keys", "keys")))));
    add(
        "unknown log level",
        ProblemCode.POD_OPTION,
        kafka(k -> k.brokers(3).pod(p -> p.logLevel("root", "LOUD").logLevel("a=b", "INFO"))));
    add(
        "variable of Slipway from a Secret",
        ProblemCode.POD_OPTION,
        kafka(k ->
            k.brokers(3)
                .pod(p -> p.variable(VariableSpec.fromSecret("KAFKA_OPTS", "jvm", "options")))));
    add(
        "a group without ids",
        ProblemCode.POD_OPTION,
        kafka(k -> k.brokers(3).pod(p -> p.withoutIds(true).groupId(5))));
    add("two servers", ProblemCode.SERVERS_EVEN, zookeeper(z -> z.servers(2)));
    add("four servers", ProblemCode.SERVERS_EVEN, zookeeper(z -> z.servers(4)));
    add("nine servers", ProblemCode.SERVERS_MANY, zookeeper(z -> z.servers(9)));
    add("256 servers", ProblemCode.SERVERS_TOO_MANY, zookeeper(z -> z.servers(256)));
    ClusterSpec controllers =
        ClusterSpec.builder()
            .kraft(kraft -> kraft.controllers(1_000_000))
            .kafka(kafka -> kafka.brokers(3))
            .build();
    add("a million controllers", ProblemCode.SERVERS_TOO_MANY, controllers, loopback(controllers));
    ClusterSpec combined =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(kafka -> kafka.brokers(256))
            .build();
    add("256 brokers in one quorum", ProblemCode.SERVERS_TOO_MANY, combined, loopback(combined));
    add("5001 brokers", ProblemCode.BROKERS_TOO_MANY, kafka(k -> k.brokers(5_001)));
    add(
        "more replicas than brokers",
        ProblemCode.REPLICATION_ABOVE_BROKERS,
        kafka(k -> k.brokers(3).setting("default.replication.factor", "4")));
    add(
        "topic with more replicas than brokers",
        ProblemCode.REPLICATION_ABOVE_BROKERS,
        kafka(k -> k.brokers(3).topic(TopicSpec.builder().name("t").replicas(4).build())));
    add(
        "all replicas in sync",
        ProblemCode.MIN_ISR_BLOCKS_RESTART,
        kafka(k -> k.brokers(3).setting("min.insync.replicas", "3")));
    add(
        "all replicas of transactions in sync",
        ProblemCode.MIN_ISR_BLOCKS_RESTART,
        kafka(k -> k.brokers(3).setting("transaction.state.log.min.isr", "3")));
    add(
        "topic of two replicas where two must be in sync",
        ProblemCode.MIN_ISR_BLOCKS_RESTART,
        kafka(k -> k.brokers(3).topic(TopicSpec.builder().name("t").replicas(2).build())));
    add(
        "four zones for three brokers",
        ProblemCode.SPREAD_ABOVE_NODES,
        kafka(k -> k.brokers(3).placement(p -> p.spread(SpreadSpec.overZones(4)))));
    add(
        "servers that may share a node",
        ProblemCode.QUORUM_SHARES_NODE,
        zookeeper(z -> z.servers(3).placement(p -> p.antiAffinity(AntiAffinity.NONE))));
    ClusterSpec together =
        ClusterSpec.builder()
            .quorum(new CombinedKraft())
            .kafka(kafka -> kafka.brokers(3).placement(p -> p.antiAffinity(AntiAffinity.NONE)))
            .build();
    add(
        "brokers that are controllers and may share a node",
        ProblemCode.QUORUM_SHARES_NODE,
        together,
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    add(
        "heap of the whole memory",
        ProblemCode.HEAP_ABOVE_MEMORY,
        kafka(k -> k.brokers(3).resources(r -> r.heap("1Gi").memory("1Gi"))));
    add(
        "memory too small for any heap",
        ProblemCode.HEAP_ABOVE_MEMORY,
        zookeeper(z -> z.servers(3).resources(r -> r.heap("48Mi").memory("100Mi"))));
  }

  private void names() {
    add("upper-case cluster", ProblemCode.NAME_NOT_DNS, cluster(c -> c.name("Orders")));
    add(
        "namespace with an underscore",
        ProblemCode.NAME_NOT_DNS,
        cluster(c -> c.namespaces(NamespacesSpec.of("zoo_keeper", "kafka"))));
    add(
        "client's namespace with a dot",
        ProblemCode.NAME_NOT_DNS,
        cluster(c -> c.mesh(PERMISSIVE).client(new ServiceAccount("app", "a.b"))));
    add(
        "storage class in upper case",
        ProblemCode.NAME_NOT_DNS,
        kafka(k -> k.brokers(3).storage(StorageSpec.persistent("10Gi", "Fast"))));
    add(
        "pull secret with a blank",
        ProblemCode.NAME_NOT_DNS,
        kafka(k -> k.brokers(3).pod(p -> p.imagePullSecret("my secret"))));
    add("43 letters", ProblemCode.NAME_TOO_LONG, cluster(c -> c.name("x".repeat(43))));
    add(
        "listener of 12 letters",
        ProblemCode.LISTENER_NAME,
        cluster(c -> c.listener(listener("x".repeat(12), NODE_PORT))));
    add(
        "listener with two hyphens in a row",
        ProblemCode.LISTENER_NAME,
        cluster(c -> c.listener(listener("a--b", NODE_PORT))));
    add(
        "listener named internal",
        ProblemCode.LISTENER_NAME,
        cluster(c -> c.listener(listener("internal", NODE_PORT))));
    add(
        "two listeners of one name",
        ProblemCode.LISTENER_DUPLICATE,
        cluster(c -> c.listener(ListenerSpec.of(NODE_PORT)).listener(ListenerSpec.of(NODE_PORT))));
  }

  private void metadata() {
    add(
        "label's value with a blank",
        ProblemCode.LABEL_INVALID,
        cluster(c -> c.label("team", "data platform")));
    add(
        "annotation's key with a blank",
        ProblemCode.LABEL_INVALID,
        cluster(c -> c.annotation("our team", "x")));
    add(
        "unknown effect of a taint",
        ProblemCode.LABEL_INVALID,
        kafka(k ->
            k.brokers(3)
                .placement(p ->
                    p.toleration(
                        new Toleration("dedicated", Optional.empty(), Optional.of("NoRun"))))));
    add(
        "label of Slipway",
        ProblemCode.LABEL_OWNED,
        cluster(c -> c.label("slipway.dev/cluster", "x")));
    add(
        "image with a blank",
        ProblemCode.IMAGE_INVALID,
        kafka(k -> k.brokers(3).image("apache/kafka 3.9.2")));
    add(
        "environment variable with a hyphen",
        ProblemCode.ENVIRONMENT_INVALID,
        kafka(k -> k.brokers(3).pod(p -> p.environment("MY-VAR", "x"))));
  }

  private void texts() {
    add(
        "two ranges in one text",
        ProblemCode.TEXT_INVALID,
        exposed(new Samples.SourceRangeExposure(List.of("10.0.0.0/8,192.168.0.0/16"))));
    add(
        "address in place of a range",
        ProblemCode.TEXT_INVALID,
        exposed(new Samples.SourceRangeExposure(List.of("10.0.0.1"))));
    add(
        "two hosts of JMX in one text",
        ProblemCode.ADVERTISED_HOST_INVALID,
        kafka(k -> k.brokers(3).jmx(NODE_PORT.from(30_193).host("a.com, b.com"), "jmx-login")));
    add(
        "storage class of Prometheus in upper case",
        ProblemCode.NAME_NOT_DNS,
        monitored(m -> m.prometheus(p -> p.storage(StorageSpec.persistent("10Gi", "Fast")))));
    add(
        "agent in quotes",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.agent("\"/opt/jmx/agent.jar\"")));
    add(
        "two Alertmanagers in one text",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus(p -> p.alertmanager("am-0:9093,am-1:9093"))));
    add(
        "port that is none",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus(p -> p.alertmanager("am:90930"))));
    add(
        "groups by a look ahead",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.consumerLag(lag -> lag.groups("(?!test-).*"))));
    add(
        "memory without a unit",
        ProblemCode.AMOUNT_TOO_SMALL,
        kafka(k -> k.brokers(3).resources(r -> r.memory("2"))));
    add(
        "heap without a unit",
        ProblemCode.AMOUNT_TOO_SMALL,
        zookeeper(z -> z.servers(3).resources(r -> r.heap("1024"))));
    add(
        "volume without a unit",
        ProblemCode.AMOUNT_TOO_SMALL,
        kafka(k -> k.brokers(3).storage(StorageSpec.persistent("100"))));
    add(
        "image of another version",
        ProblemCode.IMAGE_OF_OTHER_VERSION,
        kafka(k -> k.brokers(3).image("apache/kafka:3.8.1")));
    add(
        "image without a tag",
        ProblemCode.IMAGE_UNTAGGED,
        kafka(k -> k.brokers(3).image("registry.example.com:5000/kafka")));
    add(
        "Prometheus without a patch release",
        ProblemCode.IMAGE_INVALID,
        monitored(m -> m.prometheus(p -> p.version("2.42"))));
    add(
        "folder of ZooKeeper with a blank after its name",
        ProblemCode.SETTING_OWNED,
        zookeeper(z -> z.servers(3).setting("dataDir ", "/data/mine")));
    add(
        "Kafka of which no patch release is known",
        ProblemCode.IMAGE_INVALID,
        kraft("4.99"),
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    add(
        "variable of an image in place of a setting",
        ProblemCode.SETTING_UNKNOWN,
        kafka(k -> k.brokers(3).setting("KAFKA_LOG_DIRS", "/data")));
  }

  private void ports() {
    add(
        "one port for two listeners",
        ProblemCode.PORT_COLLISION,
        kafka(k -> k.brokers(3).internalPort(9092)));
    add(
        "overlapping node ports",
        ProblemCode.PORT_COLLISION,
        cluster(c ->
            c.listener(listener("one", NODE_PORT.from(30_000)))
                .listener(listener("two", NODE_PORT.from(30_002)))));
    add(
        "overlapping forwarded ports",
        ProblemCode.PORT_COLLISION,
        cluster(c ->
            c.listener(listener("one", forwardedFrom(19_092)))
                .listener(listener("two", forwardedFrom(19_094)))));
    add("privileged port", ProblemCode.PORT_OUT_OF_RANGE, kafka(k -> k.brokers(3).clientPort(92)));
    add("node ports past the range", ProblemCode.PORT_OUT_OF_RANGE, exposedFrom(3, 32_766));
    add("privileged forwarded ports", ProblemCode.PORT_OUT_OF_RANGE, exposed(forwardedFrom(92)));
    add("more node ports than there are", ProblemCode.PORT_OUT_OF_RANGE, tooManyNodePorts());
    add(
        "taken node port",
        ProblemCode.PORT_TAKEN,
        exposedFrom(3, 30_000),
        facts().takenNodePorts(List.of(30_001)).build());
  }

  private static ExposureSpec forwardedFrom(int port) {
    return new StubExposure(new ForwardedPort(OptionalInt.of(port)));
  }

  private void hosts() {
    add(
        "one assigned port for two Services",
        ProblemCode.ADVERTISED_DUPLICATE,
        exposed(NODE_PORT.host("kafka.example.com")),
        facts()
            .assignedNodePort("kafka-broker-0-external", 30_000)
            .assignedNodePort("kafka-broker-1-external", 30_000)
            .build());
    add("empty host", ProblemCode.ADVERTISED_HOST_INVALID, exposed(NODE_PORT.host("")));
    add(
        "host with a port",
        ProblemCode.ADVERTISED_HOST_INVALID,
        exposed(NODE_PORT.hosts("10.0.0.1:9094", "b", "c")));
    add(
        "template with a scheme",
        ProblemCode.ADVERTISED_HOST_INVALID,
        exposed(NODE_PORT.template("kafka://broker-{id}")));
    add(
        "two hosts for three",
        ProblemCode.ADVERTISED_UNCOVERED,
        exposed(NODE_PORT.hosts("a", "b")));
    add(
        "four hosts for three",
        ProblemCode.ADVERTISED_UNCOVERED,
        exposed(NODE_PORT.hosts("a", "b", "c", "d")));
    add(
        "no machine known",
        ProblemCode.NODE_ADDRESS_UNKNOWN,
        exposed(NODE_PORT),
        KubernetesFacts.builder().build());
    add(
        "one machine of two without a public address",
        ProblemCode.NODE_ADDRESSES_DIFFER,
        exposed(NODE_PORT),
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node-a", NodeAddressType.EXTERNAL_IP, "192.0.2.1"))
            .machine(MachineFacts.of("node-b", NodeAddressType.INTERNAL_IP, "10.0.0.2"))
            .build());
    add(
        "machine of a broker that is not ready",
        ProblemCode.NODE_NOT_READY,
        exposed(NODE_PORT),
        KubernetesFacts.builder()
            .machine(
                new MachineFacts(
                    "node-b",
                    Map.of(NodeAddressType.INTERNAL_IP, List.of("10.0.0.2")),
                    MachineFacts.State.NOT_READY,
                    Map.of(),
                    List.of()))
            .machine(MachineFacts.of("node-c", NodeAddressType.INTERNAL_IP, "10.0.0.3"))
            .advertisedListener("kafka-broker-0", "EXTERNAL://10.0.0.2:31000")
            .build());
    add(
        "volumes behind the addresses of nodes",
        ProblemCode.NODE_ADDRESS_TEMPORARY,
        exposed(NODE_PORT).toBuilder()
            .zookeeper(z ->
                z.storage(StorageSpec.persistent("1Gi")).resources(r -> r.memory("2Gi").cpu("1")))
            .kafka(k ->
                k.storage(StorageSpec.persistent("1Gi")).resources(r -> r.memory("2Gi").cpu("1")))
            .build(),
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node-c", NodeAddressType.INTERNAL_IP, "10.0.0.3"))
            .build());
    kubernetesNodes();
    aliases();
    ClusterSpec elsewhere = exposed(NODE_PORT.host("kafka.example.com"));
    add("host elsewhere", ProblemCode.HOST_NOT_LOCAL, elsewhere, loopback(elsewhere));
  }

  private void kubernetesNodes() {
    ExposureSpec hostPort =
        new StubExposure(new PortOfOwnMachine(OptionalInt.empty(), Optional.empty()));
    add(
        "host port where the namespace allows none",
        ProblemCode.HOST_PORT_FORBIDDEN,
        exposed(hostPort),
        KubernetesFacts.builder().podSecurity("restricted").build());
    add(
        "brokers that may share a node, and its port",
        ProblemCode.NODE_SHARED,
        cluster(
            z -> z.servers(3),
            k -> k.brokers(3).placement(p -> p.antiAffinity(AntiAffinity.NONE)),
            c -> c.listener(ListenerSpec.of(hostPort))));
    add(
        "two ports of nodes that are one",
        ProblemCode.PORT_COLLISION,
        cluster(c ->
            c.listener(
                    listener(
                        "near",
                        new StubExposure(
                            new PortOfOwnMachine(OptionalInt.of(9_500), Optional.empty()))))
                .listener(
                    listener(
                        "far",
                        new StubExposure(
                            new PortOfOwnMachine(OptionalInt.of(9_500), Optional.empty()))))));
    add(
        "an address to be told beside one that brokers learn",
        ProblemCode.NODE_ADDRESS_UNTOLD,
        cluster(c ->
            c.listener(
                    listener(
                        "far",
                        new StubExposure(
                            new PortOfOwnMachine(
                                OptionalInt.of(9_500), Optional.of(NodeAddressType.EXTERNAL_IP)))))
                .listener(listener("near", hostPort))),
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node-a", NodeAddressType.INTERNAL_IP, "10.0.0.1"))
            .machine(MachineFacts.of("node-b", NodeAddressType.INTERNAL_IP, "10.0.0.2"))
            .machine(MachineFacts.of("node-c", NodeAddressType.INTERNAL_IP, "10.0.0.3"))
            .build());
    add(
        "one node with the label for three brokers",
        ProblemCode.NODES_TOO_FEW,
        exposed(
            new StubExposure(new SharedNodePort(OptionalInt.empty(), Map.of("runapp", "kafka")))),
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node-b", NodeAddressType.INTERNAL_IP, "10.0.0.2"))
            .machine(
                new MachineFacts(
                    "node-c",
                    Map.of(),
                    MachineFacts.State.READY,
                    Map.of("runapp", "kafka"),
                    List.of()))
            .build());
    add(
        "a machine for those alone that decide for all",
        ProblemCode.NODES_TOO_FEW,
        exposed(new StubExposure(new SharedNodePort(OptionalInt.empty(), Map.of()))),
        KubernetesFacts.builder()
            .machine(MachineFacts.of("node-b", NodeAddressType.INTERNAL_IP, "10.0.0.2"))
            .machine(
                new MachineFacts(
                    "node-a",
                    Map.of(),
                    MachineFacts.State.READY,
                    Map.of(),
                    List.of(
                        new MachineTaint(
                            "node-role.kubernetes.io/control-plane", "", "NoSchedule"))))
            .build());
  }

  private void aliases() {
    add(
        "old bootstrap name at a port that nobody listens at",
        ProblemCode.ALIAS_PORT,
        exposed(aliases("shop", new BootstrapAlias("old-kafka", OptionalInt.of(9_999)))));
    add(
        "old bootstrap name at the port of the brokers among themselves",
        ProblemCode.ALIAS_PORT,
        exposed(aliases("shop", new BootstrapAlias("old-kafka", OptionalInt.of(9_093)))));
    add(
        "address as an old bootstrap name",
        ProblemCode.NAME_NOT_DNS,
        exposed(aliases("shop", new BootstrapAlias("10.0.0.1", OptionalInt.empty()))));
    add(
        "namespace of clients with an underscore",
        ProblemCode.NAME_NOT_DNS,
        exposed(aliases("my_shop")));
  }

  private static ExposureSpec aliases(String namespace, BootstrapAlias... old) {
    return new StubExposure(new AliasOfOwn(namespace, List.of(old)));
  }

  private void settings() {
    add(
        "advertised listeners as a setting",
        ProblemCode.SETTING_OWNED,
        kafka(k -> k.brokers(3).setting("advertised.listeners", "PLAINTEXT://me:9092")));
    add(
        "keystore of a plaintext listener",
        ProblemCode.SETTING_WITHOUT_EFFECT,
        kafka(k -> k.brokers(3).setting("ssl.keystore.location", "/etc/kafka/keystore.jks")));
    add(
        "SASL mechanism of a plaintext listener",
        ProblemCode.SETTING_WITHOUT_EFFECT,
        kafka(
            k -> k.brokers(3).setting("listener.name.client.scram-sha-256.sasl.jaas.config", "x")));
    add(
        "data folder of ZooKeeper as a setting",
        ProblemCode.SETTING_OWNED,
        zookeeper(z -> z.servers(3).setting("dataDir", "/data")));
    add(
        "setting of KRaft",
        ProblemCode.SETTING_READ_ONLY,
        kafka(k -> k.brokers(3).setting("process.roles", "broker")));
    add(
        "misspelt setting",
        ProblemCode.SETTING_UNKNOWN,
        kafka(k -> k.brokers(3).setting("num.io.thread", "8")));
    ClusterSpec removed =
        ClusterSpec.builder()
            .kraft(kraft -> kraft.controllers(3))
            .kafka(k -> k.brokers(3).version("4.3.1").setting("auto.include.jmx.reporter", "true"))
            .build();
    add(
        "setting that was removed",
        ProblemCode.SETTING_UNKNOWN,
        removed,
        loopback(removed, "4.3.1"));
    ClusterSpec misplaced =
        ClusterSpec.builder()
            .kraft(kraft -> kraft.controllers(3))
            .kafka(k ->
                k.brokers(3)
                    .version("4.3.1")
                    .topic(
                        TopicSpec.builder()
                            .name("t")
                            .setting("offsets.commit.required.acks", "1")
                            .build()))
            .build();
    add(
        "setting of a topic that brokers had once",
        ProblemCode.SETTING_UNKNOWN,
        misplaced,
        loopback(misplaced, "4.3.1"));
    ClusterSpec idle =
        ClusterSpec.builder()
            .kraft(kraft -> kraft.controllers(3).setting("metadata.max.idle.interval.ms", "0"))
            .kafka(k -> k.brokers(3))
            .build();
    add("controllers that write nothing", ProblemCode.SETTING_OWNED, idle, loopback(idle));
    add(
        "misspelt setting of a topic",
        ProblemCode.SETTING_UNKNOWN,
        kafka(k ->
            k.brokers(3).topic(TopicSpec.builder().name("t").setting("retention.m", "1").build())));
    add(
        "no threads",
        ProblemCode.SETTING_VALUE,
        kafka(k -> k.brokers(3).setting("num.io.threads", "0")));
    add(
        "replicas from the environment",
        ProblemCode.SETTING_VALUE,
        kafka(k ->
            k.brokers(3)
                .setting("config.providers", "env")
                .setting("default.replication.factor", "${env:REPLICAS}")
                .topic(TopicSpec.of("orders"))));
    lockouts();
  }

  private void lockouts() {
    String aclAuthorizer = "kafka.security.authorizer.AclAuthorizer";
    locksOut("authorizer without super users", "authorizer.class.name", aclAuthorizer);
    add(
        "authorizer with other super users",
        ProblemCode.SETTING_LOCKS_OUT,
        kafka(k ->
            k.brokers(3)
                .setting("authorizer.class.name", aclAuthorizer)
                .setting("super.users", "User:admin;User:ops")));
    locksOut(
        "authorizer of KRaft",
        "authorizer.class.name",
        "org.apache.kafka.metadata.authorizer.StandardAuthorizer");
    add(
        "controllers that ask each other for their rules",
        ProblemCode.SETTING_LOCKS_OUT,
        ClusterSpec.builder()
            .kraft(kraft -> kraft.controllers(3))
            .kafka(k ->
                k.brokers(3)
                    .setting(
                        "authorizer.class.name",
                        "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                    .setting("allow.everyone.if.no.acl.found", "true"))
            .build(),
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    locksOut("no connections", "max.connections", "0");
    locksOut("one connection", "max.connections", "1");
    locksOut(
        "one connection of the internal listener", "listener.name.internal.max.connections", "1");
    locksOut("no new connections", "max.connection.creation.rate", "0");
    locksOut("encryption to servers without", "zookeeper.ssl.client.enable", "true");
    add(
        "servers that do not say srvr",
        ProblemCode.SETTING_LOCKS_OUT,
        zookeeper(z -> z.servers(3).setting("4lw.commands.whitelist", "ruok, stat")));
    serversLockOut("servers that take over 0.0.0.0", "reconfigEnabled", "true");
    serversLockOut("servers without a folder", "datadir.autocreate", "false");
    serversLockOut("a leader without clients", "leaderServes", "no");
    serversLockOut("sessions without ephemeral znodes", "localSessionsEnabled", "true");
    locksOutOnLoopback(
        "sessions without ephemeral znodes on one machine",
        zookeeper(z -> z.servers(1).setting("localSessionsEnabled", "true")));
    Map<String, String> autoJoin = Map.of("controller.quorum.auto.join.enable", "true");
    joinsAgain("brokers that join the quorum", kraft -> {}, kafka -> kafka.settings(autoJoin));
    joinsAgain("controllers that join again", kraft -> kraft.settings(autoJoin), kafka -> {});
    locksOutOnLoopback(
        "one connection of an address",
        kafka(k -> k.setting("max.connections.per.ip", "1").brokers(3)));
    locksOutOnLoopback(
        "one connection to ZooKeeper", zookeeper(z -> z.servers(1).setting("maxClientCnxns", "1")));
    locksOutOnLoopback(
        "login to ZooKeeper", zookeeper(z -> z.servers(1).setting("enforce.auth.enabled", "true")));
  }

  private void locksOut(String name, String key, String value) {
    add(name, ProblemCode.SETTING_LOCKS_OUT, kafka(k -> k.brokers(3).setting(key, value)));
  }

  private void serversLockOut(String name, String key, String value) {
    add(name, ProblemCode.SETTING_LOCKS_OUT, zookeeper(z -> z.servers(3).setting(key, value)));
  }

  private void joinsAgain(
      String name, Consumer<KraftSpec.Builder> kraft, Consumer<KafkaSpec.Builder> kafka) {
    add(
        name,
        ProblemCode.SETTING_LOCKS_OUT,
        ClusterSpec.builder()
            .kraft(kraft.andThen(controllers -> controllers.controllers(3)))
            .kafka(kafka.andThen(brokers -> brokers.brokers(3).version("4.3.1")))
            .build(),
        KubernetesFacts.builder().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
  }

  private static ClusterSpec kraft(String version) {
    return ClusterSpec.builder()
        .kraft(kraft -> kraft.controllers(3))
        .kafka(kafka -> kafka.brokers(3).version(version))
        .build();
  }

  private void locksOutOnLoopback(String name, ClusterSpec spec) {
    add(name, ProblemCode.SETTING_LOCKS_OUT, spec, loopback(spec));
  }

  private void masks() {
    add(
        "masked password",
        ProblemCode.VALUE_MASKED,
        kafka(k -> k.brokers(3).setting("ssl.keystore.password", Secrets.MASK)));
    ClusterSpec misread = kafka(k -> k.brokers(3).pod(p -> p.priorityClass("false")));
    add("boolean as a name", ProblemCode.TEXT_INVALID, misread);
    add(
        "stored boolean as a name",
        ProblemCode.VALUE_MISREAD,
        misread,
        KubernetesFacts.builder().deployed(misread).build());
    add(
        "masked password of servers",
        ProblemCode.VALUE_MASKED,
        zookeeper(z -> z.servers(3).setting("ssl.quorum.keyStore.password", Secrets.MASK)));
    add(
        "masked variable",
        ProblemCode.VALUE_MASKED,
        kafka(k -> k.brokers(3).pod(p -> p.environment("GREETING", Secrets.MASK))));
    add(
        "masked variable of servers",
        ProblemCode.VALUE_MASKED,
        zookeeper(z -> z.servers(3).pod(p -> p.environment("GREETING", Secrets.MASK))));
    add(
        "masked setting of a topic",
        ProblemCode.VALUE_MASKED,
        kafka(k -> k.brokers(3).topic("t", t -> t.setting("x.secret", Secrets.MASK))));
  }

  private void versions() {
    add(
        "latest as a version",
        ProblemCode.VERSION_UNREADABLE,
        kafka(k -> k.brokers(3).version("latest")));
    add(
        "Kafka 4",
        ProblemCode.VERSION_WITHOUT_ZOOKEEPER,
        kafka(k -> k.brokers(3).version("4.0.0")));
    ClusterSpec old = kraft("3.2.3");
    add(
        "Kafka 3.2 without ZooKeeper",
        ProblemCode.VERSION_WITHOUT_KRAFT,
        old,
        loopback(old, "3.2.3"));
    add("Kafka 3.7", ProblemCode.VERSION_UNPROVEN, kafka(k -> k.brokers(3).version("3.7.2")));
    add(
        "ZooKeeper 3.10",
        ProblemCode.VERSION_UNPROVEN,
        zookeeper(z -> z.servers(3).version("3.10.0")));
  }

  private void meshes() {
    add(
        "exposure of an excluding mesh",
        ProblemCode.EXPOSURE_BYPASSES_MESH,
        cluster(c -> c.mesh(EXCLUDING).listener(ListenerSpec.of(NODE_PORT))));
    add(
        "exposure of a permissive mesh",
        ProblemCode.EXPOSURE_BYPASSES_MESH,
        cluster(c -> c.mesh(PERMISSIVE).listener(ListenerSpec.of(NODE_PORT))));
    add(
        "port of the mesh",
        ProblemCode.MESH_PORT_RESERVED,
        cluster(z -> z.servers(3), k -> k.brokers(3).clientPort(15_001), c -> c.mesh(EXCLUDING)));
    add(
        "user of the sidecar",
        ProblemCode.MESH_UID_RESERVED,
        cluster(c -> c.mesh(new Samples.TestMesh("other", plain().reservedUid(1_000).build()))));
    add(
        "client with a dot",
        ProblemCode.MESH_IDENTITY_DOT,
        cluster(c -> c.mesh(EXCLUDING).client(new ServiceAccount("orders.v1", "apps"))));
    add(
        "three exclusions where two are allowed",
        ProblemCode.MESH_EXCLUDES_TOO_MANY,
        cluster(c ->
            c.mesh(EXCLUDING)
                .listener(listener("a", NODE_PORT))
                .listener(listener("b", NODE_PORT))
                .listener(listener("c", NODE_PORT))));
    add(
        "authorization by the client's side alone",
        ProblemCode.MESH_AUTHORIZES_CLIENT_SIDE,
        cluster(
            c -> c.mesh(new Samples.TestMesh("other", plain().authorizesOnServer(false).build()))));
    add(
        "existing ZooKeeper of a mesh",
        ProblemCode.MESH_EGRESS,
        existing("zk-0.zk:2181", "/kafka", c -> c.mesh(EXCLUDING)));
    add(
        "clients without a mesh",
        ProblemCode.CLIENTS_UNENFORCED,
        cluster(c -> c.client(new ServiceAccount("orders", "apps"))));
  }

  private void quorums() {
    add(
        "relative chroot",
        ProblemCode.CHROOT_INVALID,
        zookeeper(z -> z.servers(3).chroot("kafka")));
    add(
        "reserved chroot",
        ProblemCode.CHROOT_INVALID,
        zookeeper(z -> z.servers(3).chroot("/zookeeper/kafka")));
    add(
        "connect string without a port",
        ProblemCode.CONNECT_STRING_INVALID,
        existing("zk-0.zk:2181,zk-1.zk", "", c -> {}));
    add(
        "connect string with a chroot",
        ProblemCode.CONNECT_STRING_INVALID,
        existing("zk-0.zk:2181/kafka", "", c -> {}));
    add(
        "server named twice",
        ProblemCode.CONNECT_STRING_INVALID,
        existing("zk:2181,zk:2181", "", c -> {}));
    add("controllers without an id", ProblemCode.CLUSTER_ID_INVALID, kraft("3.9.2"));
    add(
        "controllers with an id that is none",
        ProblemCode.CLUSTER_ID_INVALID,
        kraft("3.9.2"),
        KubernetesFacts.builder().clusterId("größer").build());
    add(
        "a first id of brokers that a controller has",
        ProblemCode.LAYOUT_INVALID,
        kraft("3.9.2").toBuilder().kafka(k -> k.firstId(10_000)).build(),
        KubernetesFacts.builder().clusterId("orders").build());
    add(
        "another first id",
        ProblemCode.LAYOUT_CHANGED,
        kafka(k -> k.brokers(3).firstId(100)),
        KubernetesFacts.builder().deployed(kafka(k -> k.brokers(3))).build());
    add(
        "ZooKeeper given up",
        ProblemCode.KEEPER_CHANGED,
        kraft("3.9.2"),
        KubernetesFacts.builder()
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .deployed(kafka(k -> k.brokers(3)))
            .build());
    add(
        "another chroot",
        ProblemCode.KEEPER_CHANGED,
        ClusterSpec.builder()
            .zookeeper(z -> z.servers(3).chroot("/kafka"))
            .kafka(k -> k.brokers(3))
            .build(),
        KubernetesFacts.builder().deployed(kafka(k -> k.brokers(3))).build());
    add(
        "another namespace of ZooKeeper",
        ProblemCode.KEEPER_CHANGED,
        kafka(k -> k.brokers(3)).toBuilder()
            .namespaces(NamespacesSpec.of("zookeeper", "kafka"))
            .build(),
        KubernetesFacts.builder().deployed(kafka(k -> k.brokers(3))).build());
    add(
        "older than its data",
        ProblemCode.VERSION_BEFORE_DATA,
        kafka(k -> k.brokers(3).version("3.8.1")),
        KubernetesFacts.builder().deployed(kafka(k -> k.brokers(3))).build());
    add(
        "older than the features in use",
        ProblemCode.VERSION_BEFORE_DATA,
        kraft("3.9.2"),
        KubernetesFacts.builder()
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .metadataProtocol(new BrokerProtocol(4, 3))
            .deployed(kraft("4.3.1"))
            .build());
    add(
        "upgrade to Kafka 4",
        ProblemCode.DEFAULTS_CHANGE,
        kraft("4.3.1"),
        KubernetesFacts.builder()
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .deployed(kraft("3.9.2"))
            .build());
    add(
        "older protocol",
        ProblemCode.VERSION_BEFORE_DATA,
        kafka(k -> k.brokers(3).setting("inter.broker.protocol.version", "3.8")),
        KubernetesFacts.builder().deployed(kafka(k -> k.brokers(3))).build());
  }

  private void topics() {
    add(
        "topic with a slash",
        ProblemCode.TOPIC_NAME_INVALID,
        kafka(k -> k.brokers(3).topic(TopicSpec.of("a/b"))));
    add(
        "two topics of one name",
        ProblemCode.TOPIC_DUPLICATE,
        kafka(k -> k.brokers(3).topic(TopicSpec.of("orders")).topic(TopicSpec.of("orders"))));
    add(
        "dot and underscore",
        ProblemCode.TOPIC_DUPLICATE,
        kafka(k -> k.brokers(3).topic(TopicSpec.of("a.b")).topic(TopicSpec.of("a_b"))));
    add(
        "topic of Kafka",
        ProblemCode.TOPIC_RESERVED,
        kafka(k -> k.brokers(3).topic(TopicSpec.of("__consumer_offsets"))));
    add(
        "topic that collides with Slipway's",
        ProblemCode.TOPIC_RESERVED,
        kafka(k -> k.brokers(3).topic(TopicSpec.of("__slipway.probe"))));
  }

  private void monitoring() {
    add(
        "heap of Prometheus",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus(p -> p.resources(r -> r.heap("1Gi")))));
    add(
        "alert between two looks",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus(p -> p.patience(Duration.ofSeconds(5)))));
    add(
        "metrics forgotten before the next look",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus(p -> p.interval(Duration.ofMinutes(5)))));
    add(
        "Alertmanager with a scheme",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus(p -> p.alertmanager("http://alerts:9093"))));
    add(
        "groups that are no expression",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.consumerLag(lag -> lag.groups("(shop"))));
    add(
        "metrics both inside and outside a mesh that keeps them apart",
        ProblemCode.MONITORING_VALUE,
        monitored(m -> m.prometheus().scrapedFromOutside()).toBuilder().mesh(EXCLUDING).build());
    add(
        "provider of metrics by hand",
        ProblemCode.SETTING_OWNED,
        zookeeper(z -> z.servers(3).setting("metricsProvider.httpPort", "7001")).toBuilder()
            .monitoring(m -> m.nodes(true))
            .build());
    add(
        "listener where metrics are served",
        ProblemCode.PORT_COLLISION,
        kafka(k -> k.brokers(3).clientPort(9_404)).toBuilder()
            .monitoring(m -> m.nodes(true))
            .build());
  }

  private void exposedPorts() {
    add(
        "ZooKeeper for everybody",
        ProblemCode.ZOOKEEPER_EXPOSED,
        zookeeper(z -> z.servers(3).expose(NODE_PORT)));
    add(
        "JMX at a port that is chosen later",
        ProblemCode.EXPOSURE_OF_BROKERS,
        kafka(k -> k.brokers(3).jmx(NODE_PORT, "jmx-login")));
    add(
        "ZooKeeper in a mesh that gives up its port",
        ProblemCode.EXPOSURE_OF_BROKERS,
        zookeeper(z -> z.servers(3).expose(NODE_PORT)).toBuilder().mesh(EXCLUDING).build());
    add(
        "Prometheus in a mesh that gives up its port, with readers inside",
        ProblemCode.EXPOSURE_OF_BROKERS,
        monitored(m ->
                m.prometheus(
                    p -> p.expose(NODE_PORT).reader(new ServiceAccount("grafana", "apps"))))
            .toBuilder()
            .mesh(EXCLUDING)
            .build());
    add(
        "ZooKeeper at the ports of brokers",
        ProblemCode.PORT_COLLISION,
        zookeeper(z -> z.servers(3).expose(NODE_PORT.from(30_100))).toBuilder()
            .listener(ListenerSpec.of(NODE_PORT.from(30_100)))
            .build());
  }

  private static ClusterSpec monitored(Consumer<? super MonitoringSpec.Builder> described) {
    return cluster(c -> c.monitoring(described));
  }

  private void security() {
    add(
        "security with an existing ZooKeeper",
        ProblemCode.SECURITY_WITHOUT_KRAFT,
        ClusterSpec.builder()
            .quorum(new ExistingZooKeeper("zookeeper.example.com:2181", ""))
            .kafka(k -> k.brokers(3))
            .security(s -> {})
            .build());
    addSecured(
        "security of an unknown listener",
        ProblemCode.LISTENER_SECURITY,
        s -> s.listener("extern", Authentication.SCRAM_SHA_512));
    addSecured(
        "tokens with Kafka 3.9",
        ProblemCode.LISTENER_SECURITY,
        s -> s.listener("client", Authentication.SERVICE_ACCOUNT_TOKEN));
    addSecured(
        "certificates without TLS",
        ProblemCode.LISTENER_SECURITY,
        s ->
            s.listener(
                "client",
                l -> l.plaintext("old clients").authentication(Authentication.MUTUAL_TLS)));
    addSecured(
        "two sources of a certificate",
        ProblemCode.LISTENER_SECURITY,
        s -> s.listener("client", l -> l.certificate("own").issuer("company")));
    addSecured(
        "user without a listener",
        ProblemCode.USER_INVALID,
        s -> s.user("a", u -> u.authentication(Authentication.SCRAM_SHA_512)));
    addSecured(
        "token without an account",
        ProblemCode.USER_INVALID,
        s -> s.user("a", u -> u.authentication(Authentication.SERVICE_ACCOUNT_TOKEN)));
    addSecured("reserved user", ProblemCode.USER_INVALID, secured("slipway", "payments"));
    addSecured(
        "signing keys without TLS",
        ProblemCode.TEXT_INVALID,
        s -> s.signingKeys("http://issuer.example.com/keys"));
    add(
        "signing keys without tokens",
        ProblemCode.LISTENER_SECURITY,
        cluster(c -> c.security(s -> s.signingKeys("https://issuer.example.com/keys"))));
    String rsa = "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384";
    add(
        "cipher suite for RSA",
        ProblemCode.SETTING_LOCKS_OUT,
        cluster(
            z -> z.servers(3),
            k -> k.brokers(3).setting("ssl.cipher.suites", rsa),
            c -> c.security(s -> {})));
    add(
        "cipher suite of a disabled protocol",
        ProblemCode.SETTING_LOCKS_OUT,
        cluster(
            z -> z.servers(3),
            k ->
                k.brokers(3)
                    .setting("ssl.cipher.suites", rsa + ",TLS_AES_256_GCM_SHA384")
                    .setting("listener.name.client.ssl.enabled.protocols", "TLSv1.2"),
            c -> c.security(s -> {})));
    add(
        "cipher suite for RSA between servers",
        ProblemCode.SETTING_LOCKS_OUT,
        cluster(
            z -> z.servers(3).setting("ssl.quorum.ciphersuites", rsa),
            k -> k.brokers(3),
            c -> c.security(s -> {})));
    add(
        "security with ZooKeeper 3.8",
        ProblemCode.SECURITY_WITHOUT_KRAFT,
        cluster(z -> z.servers(3).version("3.8.4"), k -> k.brokers(3), c -> c.security(s -> {})));

    ServiceAccount checkout = new ServiceAccount("checkout", "shop");
    ClusterSpec implicit =
        ClusterSpec.builder()
            .kraft(k -> k.controllers(3))
            .kafka(k -> k.brokers(3).version("4.3.1"))
            .client(checkout)
            .security(s -> {})
            .build();
    add(
        "allowed account beside a user",
        ProblemCode.IMPLICIT_PERMISSIONS,
        implicit.toBuilder().security(s -> s.user("billing", u -> u.produce("payments"))).build(),
        facts().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    add(
        "removed user of an allowed account",
        ProblemCode.IMPLICIT_PERMISSIONS,
        implicit,
        facts()
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .deployed(
                implicit.toBuilder()
                    .security(s -> s.user("checkout", u -> u.serviceAccount(checkout)))
                    .build())
            .build());

    for (String name :
        List.of("Slipway", "ANONYMOUS", "slipway_probe", "ca_cluster_1", "listener_client")) {
      addSecured("reserved user " + name, ProblemCode.USER_INVALID, secured(name, "payments"));
    }
    addSecured(
        "users that differ in case",
        ProblemCode.USER_INVALID,
        s -> s.user("Orders", u -> {}).user("orders", u -> {}));
    addSecured(
        "password without a listener",
        ProblemCode.USER_INVALID,
        s -> s.user("a", u -> u.passwordSecret("own")));
    addSecured(
        "key without a Secret",
        ProblemCode.USER_INVALID,
        s -> s.user("a", u -> u.passwordKey("own")));
    ClusterSpec withCas =
        ClusterSpec.builder()
            .name("company")
            .kraft(k -> k.controllers(3))
            .kafka(k -> k.brokers(3))
            .listener(ListenerSpec.builder().name("b2b").build())
            .security(s ->
                s.listener("client", l -> l.clientCa("staff-ca"))
                    .listener("b2b", l -> l.clientCa("partner-ca")))
            .build();
    add(
        "running cluster with two CAs",
        ProblemCode.ISSUERS_SHARE_USERS,
        withCas,
        facts()
            .clusterId("MkU3OEVBNTcwNTJENDM2Qg")
            .deployed(withCas)
            .unqualifiedListeners(List.of("CLIENT", "B2B"))
            .build());
    add(
        "CA in the Secret of the cluster's CA",
        ProblemCode.SECRET_NAME_TAKEN,
        withCas.toBuilder().name("staff").build(),
        facts().clusterId("MkU3OEVBNTcwNTJENDM2Qg").build());
    addSecured(
        "ACL for an invalid topic",
        ProblemCode.USER_INVALID,
        s -> s.user("a", u -> u.acl(acl -> acl.topic("pay ments").deny(AclSpec.Operation.READ))));
    add(
        "group with a slash in ZooKeeper",
        ProblemCode.USER_INVALID,
        cluster(c -> c.security(s -> s.user("a", u -> u.group("finance/billing")))));

    addSecured("user with a blank", ProblemCode.USER_INVALID, secured("check out", "a"));
    addSecured("pattern in the middle", ProblemCode.USER_INVALID, secured("a", "pay*ments"));
  }

  private void addSecured(String name, ProblemCode code, Consumer<SecuritySpec.Builder> security) {
    addSecured(
        name,
        code,
        ClusterSpec.builder()
            .kraft(k -> k.controllers(3))
            .kafka(k -> k.brokers(3))
            .security(security)
            .build());
  }

  private void addSecured(String name, ProblemCode code, ClusterSpec spec) {
    add(name, code, spec, loopback(spec));
  }

  private static ClusterSpec secured(String user, String topic) {
    return ClusterSpec.builder()
        .name("kafka")
        .kraft(kraft -> kraft.controllers(1))
        .kafka(kafka -> kafka.brokers(3))
        .security(security -> security.user(user, permitted -> permitted.produce(topic)))
        .build();
  }

  private void sasl() {
    SaslSpec brokers =
        SaslSpec.builder()
            .source("passwords")
            .mechanism(SaslMechanism.PLAIN)
            .interBrokerUser(SaslUser.of("brokers", "brokers"))
            .build();
    ClusterSpec withSasl = kafka(k -> k.brokers(3).sasl(brokers));
    add(
        "SASL without mechanisms",
        ProblemCode.SASL_INVALID,
        kafka(k -> k.brokers(3).sasl(s -> s.source("passwords"))));
    SaslSpec own =
        SaslSpec.builder().mechanism(SaslMechanism.PLAIN).password("alice", "tea").build();
    add(
        "passwords of a test on Kubernetes",
        ProblemCode.TARGET_CANNOT,
        kafka(k -> k.brokers(3).sasl(own)));
    ClusterSpec unusable =
        kafka(k ->
                k.brokers(3)
                    .sasl(
                        own.toBuilder()
                            .source("passwords")
                            .password("bob", "")
                            .password("carol", "tea\n")
                            .password("slipway", "tea")
                            .build()))
            .toBuilder()
            .security(SecuritySpec.builder().build())
            .build();
    add("passwords that can't be used", ProblemCode.SASL_INVALID, unusable, loopback(unusable));
    ClusterSpec printed =
        kafka(k -> k.brokers(3).sasl(own.toBuilder().password("alice", "(hidden)").build()));
    add("masked password", ProblemCode.VALUE_MASKED, printed, loopback(printed));
    add(
        "mechanism of brokers that they refuse",
        ProblemCode.SASL_INVALID,
        kafka(k ->
            k.brokers(3)
                .sasl(
                    brokers.toBuilder()
                        .interBrokerMechanism(SaslMechanism.SCRAM_SHA_256)
                        .build())));
    add(
        "SASL of an unknown listener, without users",
        ProblemCode.SASL_INVALID,
        kafka(k -> k.brokers(3).sasl(brokers.toBuilder().listener("internal").build())));
    add(
        "two passwords of a user",
        ProblemCode.SASL_INVALID,
        kafka(k ->
            k.brokers(3)
                .sasl(brokers.toBuilder().user(SaslUser.of("brokers", "clients", 0)).build())));
    add(
        "JAAS beside SASL",
        ProblemCode.SETTING_OWNED,
        kafka(k ->
            k.brokers(3)
                .sasl(brokers)
                .setting("listener.name.internal.plain.sasl.jaas.config", "x")));
    add(
        "brokers that are no super users",
        ProblemCode.SETTING_LOCKS_OUT,
        kafka(k ->
            k.brokers(3)
                .sasl(brokers)
                .setting("authorizer.class.name", "kafka.security.authorizer.AclAuthorizer")
                .setting("super.users", "User:ANONYMOUS")));
    add("SASL on one machine", ProblemCode.TARGET_CANNOT, withSasl, loopback(withSasl));
    add(
        "SASL given up",
        ProblemCode.SASL_CHANGED,
        kafka(k -> k.brokers(3)),
        facts().deployed(withSasl).build());
    add(
        "SASL added to running brokers",
        ProblemCode.SASL_CHANGED,
        withSasl,
        facts().deployed(kafka(k -> k.brokers(3))).build());
    ClusterSpec withUser =
        kafka(
            k -> k.brokers(3).sasl(brokers.toBuilder().user(SaslUser.of("shop", "shop")).build()));
    add(
        "limited user during the change to TLS",
        ProblemCode.SASL_CHANGED,
        withUser.toBuilder().security(s -> s.migrationStage(1)).build(),
        facts()
            .deployed(
                withUser.toBuilder()
                    .kafka(k ->
                        k.setting(
                            "authorizer.class.name", "kafka.security.authorizer.AclAuthorizer"))
                    .build())
            .build());
  }

  private void hostNames() {
    ClusterSpec routed = routed("kafka.example.com", "broker-{id}.example.com");
    add("routes without TLS", ProblemCode.LISTENER_SECURITY, routed);
    add(
        "routes to a listener in plaintext",
        ProblemCode.LISTENER_SECURITY,
        routed.toBuilder()
            .security(s -> s.listener("external", l -> l.plaintext("trusted")))
            .build());
    add(
        "routes by address",
        ProblemCode.ADVERTISED_HOST_INVALID,
        withTls(routed("192.0.2.1", "broker-{id}.example.com")));
    add(
        "routes by names without a dot",
        ProblemCode.ADVERTISED_HOST_INVALID,
        withTls(routed("kafka.example.com", "broker-{id}")));
    add(
        "a broker's name for the bootstrap",
        ProblemCode.ADVERTISED_DUPLICATE,
        withTls(routed("broker-1.example.com", "broker-{id}.example.com")));
    add(
        "an issuer for the addresses of load balancers",
        ProblemCode.CERTIFICATE_FOR_ADDRESSES,
        exposed(
                new Samples.StubExposure(
                    new ExposureNeeds.LoadBalancerOfOwn(OptionalInt.empty(), 1, true)))
            .toBuilder()
            .security(s -> s.listener("external", l -> l.clusterIssuer("public")))
            .build());
    ClusterSpec bootstrap =
        exposed(
            new Samples.StubExposure(
                new ExposureNeeds.LoadBalancerOfOwn(
                    OptionalInt.empty(),
                    1,
                    true,
                    Optional.empty(),
                    Optional.of("kafka.example.com"))));
    add(
        "a bootstrap load balancer on one machine",
        ProblemCode.HOST_NOT_LOCAL,
        bootstrap,
        loopback(bootstrap));
  }

  private static ClusterSpec routed(String bootstrap, String template) {
    return exposed(
        new Samples.StubExposure(
            new ExposureNeeds.ServerNameRouting(
                new HostSource.Template(template), bootstrap, 443)));
  }

  private static ClusterSpec withTls(ClusterSpec spec) {
    return spec.toBuilder().security(security -> {}).build();
  }

  private void networkPolicies() {
    add(
        "clients of an unknown listener",
        ProblemCode.NETWORK_PEER_INVALID,
        cluster(c ->
            c.networkPolicies(p -> p.client(peer -> peer.listener("internal").namespace("shop")))));
    add(
        "pods as the clients of NodePorts",
        ProblemCode.NETWORK_PEER_INVALID,
        cluster(c ->
            c.listener(listener("outside", NODE_PORT))
                .networkPolicies(
                    p -> p.client(peer -> peer.listener("outside").namespace("shop")))));
    add(
        "scrapers without metrics",
        ProblemCode.NETWORK_PEER_INVALID,
        cluster(c -> c.networkPolicies(p -> p.scraper(peer -> peer.namespace("monitoring")))));
    add(
        "a scraper of a listener",
        ProblemCode.NETWORK_PEER_INVALID,
        cluster(c ->
            c.monitoring(m -> m.nodes(true))
                .networkPolicies(
                    p -> p.scraper(peer -> peer.listener("client").namespace("monitoring")))));
    add(
        "metrics without a scraper",
        ProblemCode.NETWORK_PEER_MISSING,
        cluster(c -> c.monitoring(m -> m.nodes(true)).networkPolicies(p -> {})));
    add(
        "an allowed account in another namespace",
        ProblemCode.NETWORK_PEER_MISSING,
        cluster(c ->
            c.mesh(PERMISSIVE)
                .client(new ServiceAccount("till", "apps"))
                .networkPolicies(p -> p.client(peer -> peer.namespace("shop")))));
    add(
        "a twin without a permission",
        ProblemCode.ORIGIN_DIFFERS,
        cluster(
            c -> c.origin(OriginSpec.builder().omission("ACLs of groups are left out").build())));
    ClusterSpec secured = cluster(c -> c.security(s -> {}));
    add(
        "a secured cluster that is open without ACLs",
        ProblemCode.OPEN_WITHOUT_ACLS,
        secured.toBuilder()
            .kafka(k -> k.setting("allow.everyone.if.no.acl.found", "true"))
            .build());
    add(
        "load balancer without credentials",
        ProblemCode.OPEN_LOAD_BALANCER,
        exposed(new Balanced()));
    add("NodePort without credentials", ProblemCode.OPEN_EXPOSURE, exposed(NODE_PORT));
    addSecured(
        "ACL of all users beside anonymous clients",
        ProblemCode.ACL_OF_UNLISTED_USERS,
        s ->
            s.listener("client", Authentication.NONE)
                .acl(acl -> acl.topic("prices").allow(AclSpec.Operation.WRITE)));
    add(
        "cores without a unit",
        ProblemCode.AMOUNT_TOO_LARGE,
        secured.toBuilder().kafka(k -> k.resources(r -> r.cpu("500"))).build());
    ClusterSpec restricted = cluster(c -> c.networkPolicies(p -> {}));
    add(
        "NetworkPolicies on one machine",
        ProblemCode.TARGET_CANNOT,
        restricted,
        loopback(restricted));
  }

  /** An exposure with a load balancer for each broker. */
  private record Balanced() implements ExposureSpec {
    @Override
    public String kind() {
      return "load-balancer-per-broker";
    }

    @Override
    public ExposureNeeds needs() {
      return new ExposureNeeds.LoadBalancerOfOwn(OptionalInt.empty(), 1, true);
    }
  }

  private void targets() {
    ClusterSpec inMesh = cluster(c -> c.mesh(PERMISSIVE));
    add("mesh on one machine", ProblemCode.TARGET_CANNOT, inMesh, loopback(inMesh));
    ClusterSpec withPort = kafka(k -> k.brokers(3).clientPort(19_092));
    add("port on one machine", ProblemCode.TARGET_CANNOT, withPort, loopback(withPort));
    ClusterSpec older = kafka(k -> k.brokers(3).version("3.8.1"));
    add("version of another bundle", ProblemCode.TARGET_VERSION, older, loopback(older));
  }

  private static ClusterSpec tooManyNodePorts() {
    return cluster(
        z -> z.servers(3),
        k -> k.brokers(1_400),
        c -> c.listener(listener("one", NODE_PORT)).listener(listener("two", NODE_PORT)));
  }

  private static ClusterSpec existing(
      String connect, String chroot, Consumer<ClusterSpec.Builder> customizer) {
    ClusterSpec.Builder builder =
        ClusterSpec.builder()
            .quorum(new ExistingZooKeeper(connect, chroot))
            .kafka(kafka -> kafka.brokers(3));
    customizer.accept(builder);
    return builder.build();
  }

  private static MeshRules.Builder plain() {
    return MeshRules.builder()
        .delivery(MeshRules.Delivery.POD_ADDRESS)
        .outsiders(MeshRules.Outsiders.PORT_PERMISSIVE);
  }

  private static KubernetesFacts.Builder facts() {
    KubernetesFacts.Builder builder = KubernetesFacts.builder();
    KUBERNETES.machines().forEach(builder::machine);
    return builder;
  }

  private void add(String name, ProblemCode code, ClusterSpec spec) {
    add(name, code, spec, KUBERNETES);
  }

  private void add(String name, ProblemCode code, ClusterSpec spec, TargetFacts facts) {
    cases.add(new ProblemCase(name, code, spec, facts));
  }

  /**
   * A specification with a problem.
   *
   * @param name the description of the problem
   * @param code the expected code
   * @param spec the specification
   * @param facts the facts for the plan
   */
  record ProblemCase(String name, ProblemCode code, ClusterSpec spec, TargetFacts facts) {
    @Override
    public String toString() {
      return name;
    }
  }
}
