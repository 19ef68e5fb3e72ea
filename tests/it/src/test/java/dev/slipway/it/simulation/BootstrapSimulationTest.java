package dev.slipway.it.simulation;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.pem.Pem;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.change.Risk;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.testing.ApiServerExtension;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Tests that bootstrap addresses reach certificates and clients, and restart no broker. */
@Tag("api-server")
class BootstrapSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  private static final String LOAD_BALANCER = "shop-broker-external-bootstrap-lb";

  private final KubernetesClient client = API.client();
  private final Simulation simulation = Simulation.start(client);
  private final String namespace = simulation.namespace;
  private final KubernetesTarget target = new Caller(simulation).target;
  private final ClusterSpec secured =
      cluster(Layout.COMBINED.spec(namespace))
          .secured(security -> security.user("till", user -> user.produce("orders")))
          .build();

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @AfterEach
  void checkInvariants() {
    simulation.close();
  }

  @Test
  @Repeat
  void followsLoadBalancerThatIsAddedToRunningCluster() throws Exception {
    ClusterSpec without = cluster(secured).expose(loadBalancerPerBroker()).build();
    ClusterSpec with = cluster(secured).expose(loadBalancerPerBroker().withBootstrap()).build();
    String ofBrokers = deploy(without);
    simulation.change(
        "no more addresses",
        () -> {
          simulation.kubernetes.assignsAddresses = false;
          simulation.kubernetes.restarted.clear();
        });
    assertThat(target.diff(with).summary().risks()).isEmpty();

    deployUntilAssigned(with, "198.51.100.77");
    assertClientsUse("198.51.100.77", with);

    assign("[]");
    assertMaintenanceRefuses();
    assign("[{\"ip\":\"198.51.100.78\"}]");
    assertMaintenanceRefuses();
    deploy(with);
    assertClientsUse("198.51.100.78", with);

    assertThat(target.diff(without).summary().risks())
        .extracting(Risk::kind)
        .containsExactly(Risk.Kind.INTERRUPTS_CLIENTS);
    assertThat(deploy(without)).isEqualTo(ofBrokers).isEqualTo(inSecret());
    assertThat(service(LOAD_BALANCER).get()).isNull();
    assertThat(simulation.kubernetes.restarted).isEmpty();
  }

  @Test
  void givesAssignedAddressToNewCluster() {
    ClusterSpec spec = cluster(secured).expose(loadBalancerPerBroker().withBootstrap()).build();

    assertThat(deploy(spec)).matches("198\\.51\\.100\\.\\d+:9093");

    assertClientsUse(
        service(LOAD_BALANCER).require().getStatus().getLoadBalancer().getIngress().get(0).getIp(),
        spec);
  }

  @Test
  @Repeat
  void addsAndMovesNodePortWithoutRestart() {
    deploy(cluster(secured).expose(nodePortPerBroker()).build());
    simulation.change("the cluster runs", simulation.kubernetes.restarted::clear);

    for (int port : List.of(30_021, 30_022)) {
      ClusterSpec spec = cluster(secured).expose(nodePortPerBroker().bootstrapPort(port)).build();

      assertThat(deploy(spec))
          .isEqualTo("192.0.2.1:%1$d,192.0.2.2:%1$d,192.0.2.3:%1$d".formatted(port))
          .isEqualTo(inSecret());
      assertThat(service("shop-broker-external-bootstrap").require().getSpec().getPorts())
          .extracting(ServicePort::getNodePort)
          .containsExactly(port);
      assertThat(target.diff(spec).changes()).isEmpty();
    }
    assertCertificatesHave("192.0.2.1", "192.0.2.2", "192.0.2.3");
    assertThat(simulation.kubernetes.restarted).isEmpty();
  }

  @Test
  void addsLoadBalancerToClusterWithZooKeeper() {
    ClusterSpec plain = Layout.ZOOKEEPER.spec(namespace);
    ClusterSpec spec =
        cluster(plain).expose(loadBalancerPerBroker().openToAll().withBootstrap()).build();
    deploy(cluster(plain).expose(loadBalancerPerBroker().openToAll()).build());

    assertThat(deploy(spec)).isEqualTo("198.51.100.4:9093");

    assertThat(target.diff(spec).changes()).isEmpty();
    assertThat(simulation.kubernetes.restarted).isEmpty();
  }

  private String deploy(ClusterSpec spec) {
    try (KubernetesDeployment kafka = target.deploy(spec)) {
      return kafka.bootstrapServers();
    }
  }

  /** Assigns the address only when the deployment waits for it. */
  private void deployUntilAssigned(ClusterSpec spec, String address) throws Exception {
    List<String> progress = new CopyOnWriteArrayList<>();
    Future<Optional<RuntimeException>> call =
        new Caller(simulation)
            .begin(own -> own.progress(step -> progress.add(step.message())).deploy(spec).close());
    Until.met(() ->
        call.isDone()
            || progress.stream()
                .anyMatch(line -> line.contains(LOAD_BALANCER + " has no address")));
    assertThat(call.isDone() ? List.of(call.get()) : List.of()).as("the end of the call").isEmpty();
    assign("[{\"ip\":\"" + address + "\"}]");
    assertThat(call.get()).isEmpty();
  }

  private void assign(String ingress) {
    simulation.change(
        "the load balancer gets " + ingress,
        () -> {
          service(LOAD_BALANCER)
              .subresource("status")
              .patch(
                  PatchContext.of(PatchType.JSON_MERGE),
                  "{\"status\":{\"loadBalancer\":{\"ingress\":" + ingress + "}}}");
          simulation.kubernetes.observe("services", LOAD_BALANCER);
        });
  }

  private void assertMaintenanceRefuses() {
    assertThat(target.maintain(Layout.CLUSTER, namespace).changes())
        .singleElement()
        .returns(Changes.Action.REFUSE, Changes.Change::action)
        .extracting(Changes.Change::why)
        .asString()
        .contains("bootstrap load balancer");
  }

  private void assertClientsUse(String host, ClusterSpec spec) {
    try (KubernetesDeployment kafka = target.attach(Layout.CLUSTER, namespace)) {
      assertThat(kafka.bootstrapServers()).isEqualTo(host + ":9093").isEqualTo(inSecret());
    }
    assertCertificatesHave(host);
    assertThat(target.diff(spec).changes()).isEmpty();
  }

  private void assertCertificatesHave(String... hosts) {
    List<List<String>> presented =
        simulation.read(() ->
            simulation.kafka.running.values().stream()
                .map(broker ->
                    Pem.hosts(simulation.kafka.certificate(broker, "EXTERNAL").orElseThrow()))
                .toList());
    assertThat(presented).hasSize(3).allSatisfy(names -> assertThat(names).contains(hosts));
  }

  private String inSecret() {
    return SecretData.texts(
            client.secrets().inNamespace(namespace).withName("shop-user-till").require())
        .getOrDefault("external.properties", "")
        .lines()
        .filter(line -> line.startsWith("bootstrap.servers="))
        .findFirst()
        .orElseThrow()
        .substring("bootstrap.servers=".length());
  }

  private Resource<Service> service(String name) {
    return client.services().inNamespace(namespace).withName(name);
  }
}
