package dev.slipway.it.released;

import static dev.slipway.core.model.AclSpec.Operation.DESCRIBE;
import static dev.slipway.core.model.AclSpec.Operation.READ;
import static dev.slipway.core.model.AclSpec.Operation.WRITE;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.tlsPassthrough;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.SaslUser;
import dev.slipway.core.model.VariableSpec;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The specifications of the files of release {@code 0b777082}. */
public final class ReleasedLayoutSpecs {
  private ReleasedLayoutSpecs() {}

  /** Returns the specifications that are stored as documents, by the names of the documents. */
  public static Map<String, ClusterSpec> all() {
    return Map.of(
        "racks",
        racks(),
        "adopted",
        adopted(),
        "passthrough",
        passthrough(),
        "rules",
        production());
  }

  /** Returns a cluster with racks, whose ids, names and ports aren't the defaults. */
  public static ClusterSpec racks() {
    return cluster("racks")
        .kraft(kraft ->
            kraft
                .controllers(1)
                .storage(persistent("1Gi"))
                .layout(layout ->
                    layout
                        .firstId(7)
                        .statefulSet("quorum")
                        .port(Use.CONTROLLER, "controller", 9095)))
        .kafka(kafka ->
            kafka
                .brokers(2)
                .version("3.9.2")
                .storage(persistent("1Gi"))
                .zonesAsRacks()
                .layout(layout ->
                    layout
                        .firstId(100)
                        .statefulSet("store")
                        .headlessService("store-headless")
                        .clientService("front")
                        .dataFolder("data")
                        .userId(1001)
                        .selectorLabel("app.kubernetes.io/instance", "shop")
                        .selectorLabel("app.kubernetes.io/component", "broker-eligible")
                        .port(Use.INTERNAL, "interbroker")))
        .build();
  }

  private static ClusterSpec adopted() {
    return cluster("adopted")
        .kraft(3)
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version("4.3.1")
                .rackLabel("example.com/rack")
                .layout(layout -> layout.adopted(true).shortLoadBalancerNames(true))
                .sasl(sasl ->
                    sasl.source("passwords")
                        .listener("client")
                        .mechanism(SaslMechanism.PLAIN)
                        .mechanism(SaslMechanism.SCRAM_SHA_256)
                        .user(SaslUser.of("till", "client-passwords", 1))
                        .interBrokerUser(SaslUser.of("broker", "broker-password"))
                        .interBrokerMechanism(SaslMechanism.SCRAM_SHA_256)
                        .controllerUser(SaslUser.of("controller", "controller-password")))
                .resources(resources ->
                    resources.cpu("500m").cpuLimit("2").memory("4Gi").memoryRequest("3Gi"))
                .placement(placement ->
                    placement
                        .nodeAffinity(NodeRequirement.in("pool", "kafka", "data"))
                        .nodeAffinity(NodeRequirement.doesNotExist("spot")))
                .pod(pod ->
                    pod.priorityClass("high")
                        .gracePeriod(Duration.ofSeconds(90))
                        .groupId(2000)
                        .claimAnnotation("example.com/backup", "daily")
                        .jsonLogs(true)
                        .logLevel("kafka.controller", "DEBUG")
                        .mount(MountSpec.image("example.com/plugins:1", "/opt/plugins").asPlugins())
                        .mount(MountSpec.secret("keys", "/etc/keys"))
                        .variable(VariableSpec.fromSecret("TOKEN", "tokens", "kafka"))
                        .variable(VariableSpec.fromConfigMap("REGION", "site", "region"))))
        .build();
  }

  private static ClusterSpec passthrough() {
    return cluster("passthrough")
        .kraft(3)
        .kafka(kafka -> kafka.brokers(3).version("4.3.1"))
        .expose(
            "gateway",
            tlsPassthrough("a.example.com", "a-{id}.example.com")
                .viaGateway("gateways", "public", "tls")
                .port(9443))
        .expose(
            "ingress",
            tlsPassthrough("b.example.com", "b-{id}.example.com")
                .viaIngress("nginx")
                .annotation("example.com/owner", "shop"))
        .expose(
            "router",
            tlsPassthrough("c.example.com", "c-{id}.example.com")
                .viaOpenShiftRouter()
                .label("router", "public"))
        .secured()
        .networkPolicies(policies ->
            policies
                .client(
                    client -> client.listener("client").namespace("shop").podLabel("app", "till"))
                .scraper(scraper -> scraper.namespaceLabel("team", "monitoring")))
        .build();
  }

  /** Returns the cluster from which the file of a twin was read. */
  public static ClusterSpec production() {
    return cluster("production")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("3.9.2")
                .firstId(40)
                .setting("num.partitions", "4")
                .topic(
                    "orders",
                    topic -> topic.partitions(3).replicas(1).setting("retention.ms", "-1"))
                .topic(
                    "prices",
                    topic -> topic.partitions(1).replicas(1).setting("cleanup.policy", "compact")))
        .secured(security ->
            security
                .listener("client", Authentication.SCRAM_SHA_512)
                .user(
                    "billing",
                    user ->
                        user.consume("orders")
                            .acl(
                                AclSpec.builder()
                                    .topic("prices")
                                    .deny(WRITE)
                                    .host("192.0.2.7")
                                    .build()))
                .acl(AclSpec.builder().group("public-*").allow(READ).build())
                .quota(quota -> quota.clientId("importer").limit("producer_byte_rate", "1000000"))
                .quota(quota -> quota.ip("192.0.2.1").limit("connection_creation_rate", "1000")))
        .build();
  }

  /** Returns a cluster with so many ACLs that its state is compressed. */
  public static ClusterSpec large() {
    return cluster("large")
        .kraft()
        .kafka(kafka -> kafka.brokers(1).version("3.9.2").storage(persistent("1Gi")))
        .secured(security ->
            security.user(
                "audit",
                user ->
                    IntStream.range(0, 3_000)
                        .forEach(number ->
                            user.acl(
                                AclSpec.builder()
                                    .topic("sales-" + number)
                                    .allow(DESCRIBE)
                                    .build()))))
        .build();
  }

  /** Returns so many topic settings to delete that their list is compressed. */
  public static Set<String> removedTopicSettings() {
    return IntStream.range(0, 1_000)
        .mapToObj(number -> "sales-" + number + "/retention.ms")
        .collect(Collectors.toSet());
  }

  /** Returns the cluster that was deployed through Strimzi. */
  public static ClusterSpec operated() {
    return cluster("operated")
        .kraft()
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("4.3.0")
                .storage(persistent("1Gi"))
                .zonesAsRacks()
                .pod(pod -> pod.environment("DB_PASSWORD", "hunter2"))
                .topic("orders", topic -> topic.partitions(3).setting("retention.ms", "-1")))
        .secured(security -> security.user("billing", user -> user.consume("orders")))
        .build();
  }
}
