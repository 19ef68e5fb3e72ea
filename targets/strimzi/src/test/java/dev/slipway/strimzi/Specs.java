package dev.slipway.strimzi;

import static dev.slipway.core.model.AclSpec.Operation.DESCRIBE_CONFIGS;
import static dev.slipway.core.model.AclSpec.Operation.READ;
import static dev.slipway.core.model.AclSpec.Operation.WRITE;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.givenTemplate;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerServer;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.tlsPassthrough;
import static dev.slipway.mesh.istio.Istio.istio;

import dev.slipway.core.model.AclSpec;
import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.Authentication;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.MountSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.NodeRequirement;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.QuotaSpec;
import dev.slipway.core.model.SaslMechanism;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.VariableSpec;
import dev.slipway.exposure.AddressSharing;
import java.time.Duration;
import java.util.Optional;

/** Specifications that use every option. */
public final class Specs {
  private Specs() {}

  private static <B extends NodeSpec.Builder<B>> B options(B nodes) {
    return nodes
        .storage(persistent("10Gi", "fast"))
        .resources(resources ->
            resources.heap("1Gi").memory("2Gi").memoryRequest("1536Mi").cpu("500m").cpuLimit("2"))
        .placement(placement ->
            placement
                .nodeSelector("disk", "ssd")
                .nodeAffinity(NodeRequirement.notIn("pool", "spot", "gpu"))
                .antiAffinity(AntiAffinity.REQUIRED)
                .spread(SpreadSpec.overZones(3))
                .toleration(
                    new Toleration("dedicated", Optional.of("kafka"), Optional.of("NoSchedule"))))
        .pod(pod ->
            pod.label("team", "shop")
                .annotation("note", "a: b")
                .environment("GREETING", "$(HOME)")
                .imagePullSecret("registry")
                .variable(VariableSpec.fromSecret("TOKEN", "tokens", "kafka"))
                .mount(MountSpec.configMap("rules", "/mnt/rules"))
                .gracePeriod(Duration.ofMinutes(10))
                .priorityClass("high")
                .groupId(3000)
                .claimAnnotation("backup", "daily"));
  }

  /** Returns a secured cluster in KRaft mode with all options that Strimzi has. */
  public static ClusterSpec withKraft() {
    return cluster("orders")
        .kraft(kraft -> options(kraft.controllers(3)).firstId(50))
        .kafka(kafka ->
            options(kafka.brokers(3))
                .layout(layout -> layout.firstId(100).userId(2000))
                .version("4.2.1")
                .image("example.com/strimzi/kafka:4.2.1")
                .zonesAsRacks()
                .clientPort(9192)
                .internalPort(9193)
                .setting("log.retention.ms", "7200000")
                .topic(
                    "payments",
                    topic -> topic.partitions(6).replicas(3).setting("cleanup.policy", "compact"))
                .topic("Audit_Log"))
        .listener(listener ->
            listener
                .name("nodes")
                .port(9200)
                .exposure(nodePortPerBroker().from(31_000).prefer(NodeAddressType.INTERNAL_IP)))
        .listener(listener ->
            listener
                .name("lb")
                .port(9201)
                .exposure(
                    loadBalancerPerBroker()
                        .loadBalancerClass("example.com/own")
                        .annotation("tier", "internal")
                        .sourceRange("10.0.0.0/8")
                        .addresses("192.0.2.1", "192.0.2.2", "192.0.2.3")
                        .local()
                        .withoutNodePorts()))
        .expose("proxy", given("kafka.example.com").from(19_092))
        .secured(security ->
            security
                .listener("client", Authentication.MUTUAL_TLS)
                .listener("nodes", Authentication.SCRAM_SHA_512)
                .listener(
                    "lb",
                    listener ->
                        listener
                            .authentication(Authentication.SCRAM_SHA_512)
                            .certificate("public")
                            .host("orders.example.com"))
                .listener(
                    "proxy",
                    listener ->
                        listener
                            .authentication(Authentication.SCRAM_SHA_512)
                            .plaintext("the proxy encrypts"))
                .user(
                    "checkout",
                    user ->
                        user.authentication(Authentication.SCRAM_SHA_512)
                            .passwordSecret("passwords")
                            .passwordKey("checkout")
                            .produce("payments")
                            .consume("audit-*")
                            .group("checkout")
                            .transactionalId("checkout-*")
                            .streamsApplication("totals")
                            .acl(acl -> acl.topic("secret-*").deny(READ, WRITE).host("192.0.2.9"))
                            .acl(acl -> acl.cluster().allow(DESCRIBE_CONFIGS))
                            .producerByteRate(DataSize.of("1Mi"))
                            .consumerByteRate(DataSize.of("2Mi"))
                            .requestPercentage(50))
                .user(
                    "operations",
                    user -> user.authentication(Authentication.MUTUAL_TLS).admin(true)))
        .monitoring(monitoring ->
            monitoring.consumerLag(lag ->
                lag.image("example.com/strimzi/kafka:4.2.1").groups("shop-.*").topics("payments")))
        .label("owner", "shop")
        .annotation("contact", "shop@example.com")
        .inExistingNamespace("platform")
        .build();
  }

  /** Returns a cluster with ZooKeeper and the other exposures. */
  public static ClusterSpec withZooKeeper() {
    return cluster("legacy")
        .zookeeper(zookeeper ->
            options(zookeeper.servers(3))
                .layout(layout -> layout.userId(2000))
                .image("example.com/strimzi/kafka:3.9.1")
                .setting("tickTime", "3000"))
        .kafka(kafka -> kafka.brokers(2).version("3.9.1"))
        .expose(nodePortPerBroker().hosts("a.example.com", "b.example.com"))
        .expose("inside", clusterIpPerBroker())
        .expose("named", givenTemplate("broker-{id}.example.com").port(443))
        .expose("local", portForward())
        .monitoring(monitoring -> monitoring.consumerLag())
        .build();
  }

  /** Returns a cluster with the options that Strimzi lacks, as far as they can be combined. */
  public static ClusterSpec refused() {
    return cluster("orders")
        .zookeeper(zookeeper ->
            zookeeper
                .servers(3)
                .version("3.9.3")
                .chroot("/kafka")
                .expose(nodePortPerServer())
                .firstId(5)
                .setting("4lw.commands.whitelist", "*"))
        .kafka(kafka ->
            kafka
                .brokers(3)
                .image("apache/kafka:3.9.2")
                .jmx(nodePortPerBroker().from(30_999), "login")
                .clientPort(9091)
                .setting("broker.rack", "a")
                .setting("sasl.kerberos.service.name", "kafka")
                .setting("plugin.password", "hunter2")
                .pod(pod ->
                    pod.environment("STRIMZI_KAFKA_GC_LOG_ENABLED", "true")
                        .annotation("strimzi.io/manual-rolling-update", "true"))
                .layout(layout ->
                    layout
                        .statefulSet("a")
                        .headlessService("b")
                        .clientService("c")
                        .dataFolder("d")
                        .port(PortSpec.Use.CLIENT, "tcp-e")
                        .selectorLabel("f", "g")
                        .shortLoadBalancerNames(true)
                        .adopted(true))
                .sasl(sasl -> sasl.source("passwords").mechanism(SaslMechanism.PLAIN)))
        .expose("with-hyphen", hostPort())
        .expose("shared", loadBalancerPerBroker().sharing(AddressSharing.CILIUM))
        .allow(new ServiceAccount("shop", "apps"))
        .inNamespaces("zookeeper", "kafka")
        .secured(security ->
            security
                .acl(acl -> acl.topic("public").allow(READ))
                .quota(quota -> quota.user(QuotaSpec.DEFAULT).limit("producer_byte_rate", "1000"))
                .caGeneration(2)
                .trustedCaGeneration(1)
                .migrationStage(1)
                .signingKeys("https://example.com/keys")
                .listener("client", listener -> listener.issuer("own"))
                .listener("shared", listener -> listener.clusterIssuer("all"))
                .user(
                    "Alice",
                    user ->
                        user.acl(acl ->
                            acl.resource(AclSpec.Resource.DELEGATION_TOKEN).name("*").allow(READ)))
                .user("pod", user -> user.serviceAccount(new ServiceAccount("pod", "apps"))))
        .monitoring(monitoring ->
            monitoring
                .agent("/agent.jar")
                .prometheus()
                .dashboards()
                .operator()
                .scrapedBy("prometheus", "monitoring")
                .scrapedFromOutside()
                .placement(placement -> placement.nodeSelector("pool", "monitoring"))
                .consumerLag(lag -> lag.version("1.8.0")))
        .mesh(istio())
        .build();
  }

  /** Returns a cluster with host names and NetworkPolicies that every version of Strimzi has. */
  public static ClusterSpec withHostNames() {
    return cluster("orders")
        .kraft()
        .kafka(kafka -> kafka.brokers(1).firstId(7))
        .expose(
            "ingress",
            tlsPassthrough("a.example.com", "b{id}.a.example.com")
                .viaIngress("nginx")
                .port(8443)
                .label("shard", "private")
                .annotation("tier", "internal"))
        .expose(
            "router", tlsPassthrough("b.example.com", "b{id}.b.example.com").viaOpenShiftRouter())
        .expose(
            "lb",
            loadBalancerPerBroker()
                .hostTemplate("b{id}.c.example.com")
                .brokerAnnotation("name", "{host}")
                .bootstrap("c.example.com")
                .bootstrapAnnotation("name", "c.example.com"))
        .expose("ports", nodePortPerBroker().bootstrapPort(30_990))
        .expose("assigned", loadBalancerPerBroker().withBootstrap())
        .expose("fixed", loadBalancerPerBroker().bootstrapAddress("192.0.2.9"))
        .secured()
        .networkPolicies(policies ->
            policies
                .client(peer -> peer.podLabel("app", "till"))
                .client(peer ->
                    peer.listener("ingress")
                        .namespace("proxies")
                        .namespaceLabel("team", "network")))
        .build();
  }

  /** Returns a cluster behind a Gateway. */
  public static ClusterSpec withGateway() {
    return cluster("orders")
        .kraft()
        .kafka(1)
        .expose(
            tlsPassthrough("a.example.com", "b{id}.a.example.com")
                .viaGateway("gateways", "public", "kafka"))
        .secured()
        .build();
  }
}
