package dev.slipway.it.released;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.existing;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.dsl.Slipway.serviceAccount;
import static dev.slipway.exposure.AddressSharing.METALLB;
import static dev.slipway.exposure.Exposures.clusterIpPerBroker;
import static dev.slipway.exposure.Exposures.externalNames;
import static dev.slipway.exposure.Exposures.given;
import static dev.slipway.exposure.Exposures.givenTemplate;
import static dev.slipway.exposure.Exposures.hostPort;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerServer;
import static dev.slipway.exposure.Exposures.portForward;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static dev.slipway.mesh.istio.Istio.istio;
import static dev.slipway.mesh.osm.OpenServiceMesh.FSM;
import static dev.slipway.mesh.osm.OpenServiceMesh.OSM;

import dev.slipway.core.model.AntiAffinity;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.core.model.SpreadSpec;
import dev.slipway.core.model.Toleration;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.mesh.osm.LocalProxyMode;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;

/**
 * The specifications of all stored files. Versions are explicit, since a document keeps them when
 * the defaults change.
 */
final class ReleasedSpecs {
  private static final Consumer<ZooKeeperSpec.Builder> ZOOKEEPER =
      zookeeper -> zookeeper.servers(3).version("3.9.4");
  private static final Consumer<KafkaSpec.Builder> KAFKA =
      kafka -> kafka.brokers(3).version("3.9.2");

  private ReleasedSpecs() {}

  /** Returns the specifications that are stored as documents, by the names of the documents. */
  static Map<String, ClusterSpec> all() {
    return Map.ofEntries(
        Map.entry("combined", combined()),
        Map.entry("controllers", controllers()),
        Map.entry("everything", everything()),
        Map.entry("existing-zookeeper", existingZooKeeper()),
        Map.entry("forwarded", forwarded()),
        Map.entry("given", givenAddresses()),
        Map.entry("load-balancers", loadBalancers()),
        Map.entry("mission", mission()),
        Map.entry("monitored", monitored()),
        Map.entry("names", names()),
        Map.entry("smallest", smallest()),
        Map.entry("two-namespaces", twoNamespaces()));
  }

  static ClusterSpec of(String document) {
    return Objects.requireNonNull(all().get(document), document);
  }

  /** Returns the specification of a cluster on Kubernetes, with secrets. */
  static ClusterSpec streams() {
    return cluster("streams")
        .kraft(kraft -> kraft.controllers(1).storage(persistent("5Gi")))
        .kafka(kafka ->
            kafka
                .brokers(1)
                .version("4.3.1")
                .storage(persistent("100Gi"))
                .setting("ssl.key.password", "hunter3")
                .pod(pod -> pod.environment("DB_PASSWORD", "hunter2")))
        .expose(nodePortPerBroker().from(30093).host("kafka.example.com"))
        .build();
  }

  /** Returns the specification of the data folder with ZooKeeper. */
  static ClusterSpec diary() {
    return cluster("diary")
        .zookeeper(zookeeper -> zookeeper.servers(1).version("3.9.4").setting("preAllocSize", "64"))
        .kafka(withoutRetentionLimit("kafka.security.authorizer.AclAuthorizer"))
        .build();
  }

  /** Returns the specification of the data folder with a controller. */
  static ClusterSpec journal() {
    return cluster("journal")
        .kraft(1)
        .kafka(withoutRetentionLimit("org.apache.kafka.metadata.authorizer.StandardAuthorizer"))
        .build();
  }

  /** Configures a broker with ACLs that never deletes records or offsets because of their age. */
  private static Consumer<KafkaSpec.Builder> withoutRetentionLimit(String authorizer) {
    return kafka ->
        kafka
            .brokers(1)
            .version("3.9.2")
            .setting("authorizer.class.name", authorizer)
            .setting("super.users", "User:ANONYMOUS")
            .setting("allow.everyone.if.no.acl.found", "true")
            .setting("offsets.retention.minutes", "50000000")
            .topic("orders", topic -> topic.partitions(2).setting("retention.ms", "-1"));
  }

  private static ClusterSpec smallest() {
    return cluster()
        .zookeeper(zookeeper -> zookeeper.servers(1).version("3.9.4"))
        .kafka(kafka -> kafka.brokers(1).version("3.9.2"))
        .build();
  }

  private static ClusterSpec mission() {
    return cluster()
        .zookeeper(ZOOKEEPER)
        .kafka(KAFKA)
        .mesh(OSM)
        .expose(nodePortPerBroker())
        .build();
  }

  private static ClusterSpec combined() {
    return cluster("edge")
        .kraft()
        .kafka(KAFKA)
        .mesh(istio().ambient().restrictingEgress())
        .expose(sharedNodePort().port(31980).on("runapp", "kafka"))
        .inNamespace("kafka-test")
        .build();
  }

  private static ClusterSpec controllers() {
    return cluster("streams")
        .kraft(kraft ->
            kraft
                .controllers(3)
                .resources(resources -> resources.heap("1Gi"))
                .storage(persistent("5Gi"))
                .placement(placement -> placement.toleration(Toleration.of("dedicated")))
                .pod(pod -> pod.label("tier", "metadata"))
                .setting("controller.quorum.election.timeout.ms", "2000"))
        .kafka(kafka -> kafka.brokers(3).version("4.3.1").storage(persistent("100Gi")))
        .mesh(istio())
        .expose(nodePortPerBroker().prefer(NodeAddressType.INTERNAL_IP))
        .inExistingNamespace("streams")
        .build();
  }

  private static ClusterSpec existingZooKeeper() {
    return cluster("late")
        .zookeeper(existing("zk-0.zk:2181,zk-1.zk:2181", "/kafka"))
        .kafka(KAFKA)
        .mesh(FSM.localProxyMode(LocalProxyMode.POD_IP).controlPlaneIn("mesh").withoutPreflight())
        .expose(hostPort().port(19094).prefer(NodeAddressType.EXTERNAL_IP))
        .build();
  }

  private static ClusterSpec loadBalancers() {
    return cluster("public")
        .zookeeper(ZOOKEEPER)
        .kafka(KAFKA)
        .expose(
            loadBalancerPerBroker()
                .from(9100)
                .addresses("192.0.2.1", "192.0.2.2", "192.0.2.3")
                .annotation("example.com/pool", "kafka")
                .loadBalancerClass("example.com/lb")
                .sourceRange("198.51.100.0/24")
                .local()
                .withoutNodePorts())
        .expose("shared", loadBalancerPerBroker().sharing(METALLB))
        .expose("same", loadBalancerPerBroker().port(9094))
        .build();
  }

  private static ClusterSpec names() {
    return cluster("inside")
        .zookeeper(ZOOKEEPER)
        .kafka(KAFKA)
        .expose(externalNames("shop").bootstrap("old-kafka").bootstrap("older-kafka", 9092))
        .expose("routed", clusterIpPerBroker())
        .build();
  }

  private static ClusterSpec givenAddresses() {
    return cluster("behind")
        .zookeeper(ZOOKEEPER)
        .kafka(KAFKA)
        .expose(given("a.example.com", "b.example.com", "c.example.com").port(443))
        .expose("one", given("proxy.example.com").from(9200))
        .expose("template", givenTemplate("broker-{id}.example.com"))
        .build();
  }

  private static ClusterSpec forwarded() {
    return cluster("mine")
        .zookeeper(zookeeper -> zookeeper.servers(1).version("3.9.4"))
        .kafka(kafka -> kafka.brokers(1).version("3.9.2").topic("notes"))
        .expose(portForward().from(19092))
        .build();
  }

  private static ClusterSpec twoNamespaces() {
    return cluster("old")
        .zookeeper(ZOOKEEPER.andThen(zookeeper -> zookeeper.chroot("/kafka-root")))
        .kafka(KAFKA)
        .mesh(
            istio()
                .revision("1-9")
                .version("1.9")
                .trustDomain("corp")
                .controlPlaneIn("istio")
                .withoutPreflight())
        .allow(serviceAccount("default", "kafka"))
        .inNamespaces("zookeeper", "kafka")
        .build();
  }

  private static ClusterSpec monitored() {
    return cluster("seen")
        .zookeeper(
            ZOOKEEPER.andThen(zookeeper ->
                zookeeper.storage(persistent("50Gi")).expose(nodePortPerServer().from(32181))))
        .kafka(KAFKA.andThen(kafka -> kafka.storage(persistent("100Gi"))))
        .monitoring(monitoring ->
            monitoring
                .consumerLag(lag -> lag.version("1.9.0"))
                .dashboards()
                .scrapedFromOutside()
                .prometheus(prometheus ->
                    prometheus.version("2.42.0").storage("20Gi").expose(nodePortPerBroker())))
        .build();
  }

  private static ClusterSpec everything() {
    return cluster("orders")
        .zookeeper(zookeeper ->
            zookeeper
                .servers(5)
                .version("3.8.4")
                .image("registry.example.com/zookeeper:3.8.4")
                .chroot("/orders")
                .resources(resources -> resources.heap("512Mi").memory("1Gi").cpu("500m"))
                .storage(persistent("10Gi"))
                .placement(placement -> placement.antiAffinity(AntiAffinity.REQUIRED))
                .setting("tickTime", "3000")
                .expose(portForward().from(32181)))
        .kafka(kafka ->
            kafka
                .brokers(3)
                .version("3.8.1")
                .image("registry.example.com/kafka:3.8.1")
                .clientPort(19092)
                .internalPort(19093)
                .resources(resources -> resources.heap("2Gi").memory("4Gi").cpu("1.5"))
                .storage(persistent("100G", "fast"))
                .placement(placement ->
                    placement
                        .nodeSelector("disk", "ssd")
                        .spread(SpreadSpec.overZones(3))
                        .toleration(Toleration.of("dedicated", "kafka"))
                        .toleration(Toleration.of("spot")))
                .pod(pod ->
                    pod.label("team", "orders")
                        .annotation("example.com/note", "")
                        .environment("TZ", "UTC")
                        .environment("DB_PASSWORD", "hunter2")
                        .imagePullSecret("registry"))
                .settings(Map.of("ssl.key.password", "hunter3", "num.io.threads", "16"))
                .jmx(nodePortPerBroker().from(30999), "jmx-login")
                .topic("orders")
                .topic(
                    "payments",
                    topic -> topic.partitions(12).replicas(3).setting("cleanup.policy", "compact")))
        .mesh(
            OSM.named("corp")
                .controlPlaneIn("mesh")
                .localProxyMode(LocalProxyMode.LOCALHOST)
                .managingMeshConfig())
        .expose(
            nodePortPerBroker()
                .from(30093)
                .hosts("a.example.com", "b.example.com", "c.example.com"))
        .expose("offices", nodePortPerBroker().host("kafka.example.com"))
        .listener(listener ->
            listener
                .name("partners")
                .port(9097)
                .exposure(nodePortPerBroker().hostTemplate("broker-{id}.example.com")))
        .allow(serviceAccount("orders", "apps"), serviceAccount("billing", "apps"))
        .monitoring(monitoring ->
            monitoring
                .agent("/opt/jmx/agent.jar")
                .consumerLag(lag -> lag.version("1.8.0").groups("shop-.*").topics("orders"))
                .dashboards()
                .operator()
                .scrapedBy("prometheus", "monitoring")
                .prometheus(prometheus ->
                    prometheus
                        .version("2.42.0")
                        .storage("20Gi")
                        .retention(Duration.ofDays(30))
                        .interval(Duration.ofSeconds(10))
                        .patience(Duration.ofMinutes(1))
                        .alertmanager("alerts:9093")
                        .resources(resources -> resources.memory("512Mi"))
                        .readBy("grafana", "monitoring")
                        .expose(portForward().from(30990))))
        .inExistingNamespaces("zk", "streams")
        .label("team", "orders")
        .annotation("example.com/owner", "orders")
        .build();
  }
}
