package dev.slipway.kubernetes.internal.engine.advice;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.facts.MachineFacts;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.model.HostSource;
import dev.slipway.core.model.NodeAddressType;
import dev.slipway.kubernetes.advice.WaysIn;
import dev.slipway.kubernetes.advice.WaysIn.Outcome;
import dev.slipway.kubernetes.advice.WaysIn.Way;
import dev.slipway.kubernetes.mesh.Visible;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the advice for Kubernetes clusters of different distributions. */
class ExposureAdvisorTest {
  private static final Path DOCUMENTATION = Path.of("../../docs/check-exposures.md");
  private static final String NODE_PORT = "nodePortPerBroker()";
  private static final String HOST_PORT = "hostPort()";
  private static final String SHARED_NODE_PORT = "sharedNodePort()";
  private static final String LOAD_BALANCER = "loadBalancerPerBroker()";

  /** Returns the exposures by the method that creates them. */
  private static Map<String, ExposureSpec> exposures() {
    Map<String, ExposureSpec> exposures = new LinkedHashMap<>();
    exposures.put(
        NODE_PORT,
        new Exposed(
            new ExposureNeeds.PortOnEveryMachine(
                OptionalInt.empty(), new HostSource.OfNodes(NodeAddressType.EXTERNAL_DNS))));
    exposures.put(
        HOST_PORT,
        new Exposed(new ExposureNeeds.PortOfOwnMachine(OptionalInt.empty(), Optional.empty())));
    exposures.put(
        SHARED_NODE_PORT,
        new Exposed(new ExposureNeeds.SharedNodePort(OptionalInt.empty(), Map.of())));
    exposures.put("clusterIpPerBroker()", new Exposed(new ExposureNeeds.ServiceOfOwn()));
    exposures.put(
        "given(...)",
        new Exposed(
            new ExposureNeeds.GivenAddress(
                new HostSource.OneForAll("kafka.example.com"), OptionalInt.of(9094), 1)));
    exposures.put(
        LOAD_BALANCER,
        new Exposed(new ExposureNeeds.LoadBalancerOfOwn(OptionalInt.empty(), 1, true)));
    return exposures;
  }

  private record Exposed(ExposureNeeds needs) implements ExposureSpec {
    @Override
    public String kind() {
      return "exposed";
    }
  }

  private static ClusterSpec spec() {
    return ClusterSpec.builder()
        .name("orders")
        .zookeeper(zookeeper -> zookeeper.servers(3))
        .kafka(kafka -> kafka.brokers(3))
        .build();
  }

  /** A plain cluster with three reachable Kubernetes nodes. Tests change one property at a time. */
  private static final class TestEnvironment {
    private KubernetesDistribution distribution = KubernetesDistribution.UNKNOWN;
    private Visible<List<MachineFacts>> nodes = Visible.there(nodes(3));
    private Set<String> reachableAddresses = Set.of("10.0.0.1", "10.0.0.2", "10.0.0.3");
    private Visible<String> podSecurity = Visible.absent();
    private Visible<LoadBalancerStatus> loadBalancer = Visible.absent();
    private Optional<String> installedLoadBalancer = Optional.empty();
    private boolean mayForwardPorts = true;

    private static List<MachineFacts> nodes(int count) {
      return IntStream.rangeClosed(1, count)
          .mapToObj(i -> MachineFacts.of("n" + i, NodeAddressType.INTERNAL_IP, "10.0.0." + i))
          .toList();
    }

    WaysIn ratings() {
      ClusterEnvironment environment =
          new ClusterEnvironment(
              distribution,
              nodes,
              reachableAddresses,
              podSecurity,
              loadBalancer,
              installedLoadBalancer,
              mayForwardPorts);
      return new ExposureAdvisor(spec(), environment).exposures(exposures(), Map.of());
    }

    Way rating(String exposure) {
      return ratings().ways().stream()
          .filter(rating -> rating.exposure().equals(exposure))
          .findFirst()
          .orElseThrow();
    }
  }

  @Test
  void ratesPlainClusterAsDocumented() {
    TestEnvironment environment = new TestEnvironment();
    environment.podSecurity = Visible.there("baseline");

    assertThat(DOCUMENTATION).content().contains("```text\n" + environment.ratings() + "\n```");
  }

  @Test
  void explainsMissingPermissions() {
    TestEnvironment environment = new TestEnvironment();
    environment.nodes = Visible.unknown();
    environment.reachableAddresses = Set.of();
    environment.podSecurity = Visible.unknown();
    environment.loadBalancer = Visible.unknown();
    environment.mayForwardPorts = false;

    assertThat(environment.ratings())
        .hasToString(
            """
            3 brokers in namespace orders
              hostPort()               uncertain  this account may not list Kubernetes nodes
                                                  fix: grant 'list' of nodes; a deployment does not require it
              sharedNodePort()         uncertain  this account may not list Kubernetes nodes
                                                  fix: grant 'list' of nodes; a deployment does not require it
              clusterIpPerBroker()     uncertain  it is for pods in every namespace; external clients need a route to Services
              given(...)               uncertain  it works if the configured addresses lead to the brokers
              loadBalancerPerBroker()  uncertain  this account may not check whether other Services have an address
                                                  fix: grant 'list' of services in all namespaces
              nodePortPerBroker()      not here   brokers would advertise addresses of Kubernetes nodes, which this account may not list
                                                  fix: set host(...), or grant 'list' of nodes
              no exposure              not here   this account may not forward ports in namespace orders
                                                  fix: grant 'get' and 'create' of pods/portforward, which every deployment needs\
            """);
  }

  @ParameterizedTest
  @CsvSource({
    "K3S, WORKS, the brokers differ by port",
    "KIND, NOT_HERE, run cloud-provider-kind",
    "MINIKUBE, UNCERTAIN, run 'minikube tunnel'",
    "DOCKER_DESKTOP, UNCERTAIN, localhost",
    "AWS, UNCERTAIN, AWS provides load balancers",
    "GOOGLE_CLOUD, UNCERTAIN, Google Cloud provides load balancers",
    "AZURE, UNCERTAIN, Azure provides load balancers",
    "OTHER_PROVIDER, UNCERTAIN, ask the administrator",
    "UNKNOWN, NOT_HERE, install a load balancer"
  })
  void ratesLoadBalancersByDistribution(
      KubernetesDistribution distribution, Outcome outcome, String expectedText) {
    TestEnvironment environment = new TestEnvironment();
    environment.distribution = distribution;

    Way rating = environment.rating(LOAD_BALANCER);

    assertThat(rating.outcome()).isEqualTo(outcome);
    assertThat(rating.reason() + rating.fix()).contains(expectedText);
  }

  @ParameterizedTest
  @EnumSource(KubernetesDistribution.class)
  void ratesLoadBalancersByExistingServices(KubernetesDistribution distribution) {
    TestEnvironment environment = new TestEnvironment();
    environment.distribution = distribution;
    environment.loadBalancer =
        Visible.there(
            new LoadBalancerStatus("shop/web", Optional.of("192.0.2.7"), 443, Optional.empty()));
    assertThat(environment.rating(LOAD_BALANCER).outcome()).isEqualTo(Outcome.UNCERTAIN);
    assertThat(environment.rating(LOAD_BALANCER).fix()).contains("portForward()");

    environment.reachableAddresses = Set.of("192.0.2.7");
    assertThat(environment.rating(LOAD_BALANCER))
        .isEqualTo(
            new Way(
                LOAD_BALANCER,
                Outcome.WORKS,
                "Service shop/web has address 192.0.2.7, which is reachable from here",
                ""));

    environment.loadBalancer =
        Visible.there(
            new LoadBalancerStatus("shop/web", Optional.of("192.0.2.7"), 443, Optional.of("vpn")));
    assertThat(environment.rating(LOAD_BALANCER).fix()).contains("loadBalancerClass(\"vpn\")");

    environment.loadBalancer =
        Visible.there(new LoadBalancerStatus("shop/web", Optional.empty(), 443, Optional.empty()));
    assertThat(environment.rating(LOAD_BALANCER).outcome()).isEqualTo(Outcome.UNCERTAIN);
  }

  @Test
  void ratesLoadBalancersByInstalledImplementation() {
    TestEnvironment environment = new TestEnvironment();
    environment.installedLoadBalancer = Optional.of("MetalLB");

    assertThat(environment.rating(LOAD_BALANCER).outcome()).isEqualTo(Outcome.UNCERTAIN);
    assertThat(environment.rating(LOAD_BALANCER).fix())
        .isEqualTo("check that MetalLB has an address pool");

    // Cloud providers use Cilium for other purposes than load balancers.
    environment.distribution = KubernetesDistribution.GOOGLE_CLOUD;
    environment.installedLoadBalancer = Optional.of("Cilium");
    assertThat(environment.rating(LOAD_BALANCER).reason()).startsWith("Google Cloud provides");
  }

  @ParameterizedTest
  @CsvSource({
    "KIND, NOT_HERE, extraPortMappings",
    "MINIKUBE, NOT_HERE, loadBalancerPerBroker()",
    "DOCKER_DESKTOP, NOT_HERE, loadBalancerPerBroker()",
    "AWS, UNCERTAIN, firewall",
    "UNKNOWN, UNCERTAIN, firewall"
  })
  void explainsUnreachableKubernetesNodes(
      KubernetesDistribution distribution, Outcome outcome, String expectedText) {
    TestEnvironment environment = new TestEnvironment();
    environment.distribution = distribution;
    environment.reachableAddresses = Set.of();

    for (String exposure : List.of(NODE_PORT, HOST_PORT, SHARED_NODE_PORT)) {
      assertThat(environment.rating(exposure).outcome()).isEqualTo(outcome);
      assertThat(environment.rating(exposure).fix()).contains(expectedText, "portForward()");
    }
    environment.distribution = KubernetesDistribution.K3S;
    assertThat(environment.rating(LOAD_BALANCER).outcome()).isEqualTo(Outcome.UNCERTAIN);
  }

  /**
   * Tests Kubernetes nodes with an external and an internal address, as in clouds. Brokers can read
   * only the internal one.
   */
  @Test
  void ratesNodesByAdvertisedAddress() {
    TestEnvironment environment = new TestEnvironment();
    environment.nodes =
        Visible.there(
            IntStream.rangeClosed(1, 3)
                .mapToObj(i ->
                    new MachineFacts(
                        "n" + i,
                        Map.of(
                            NodeAddressType.EXTERNAL_IP, List.of("192.0.2." + i),
                            NodeAddressType.INTERNAL_IP, List.of("10.0.0." + i)),
                        MachineFacts.State.READY,
                        Map.of(),
                        List.of()))
                .toList());
    environment.reachableAddresses = Set.of("192.0.2.1");

    assertThat(environment.rating(NODE_PORT).outcome()).isEqualTo(Outcome.WORKS);
    assertThat(environment.rating(HOST_PORT).outcome()).isEqualTo(Outcome.UNCERTAIN);
    assertThat(environment.rating(HOST_PORT).reason()).contains("10.0.0.1");
  }

  @Test
  void requiresKubernetesNodeForEachBroker() {
    TestEnvironment environment = new TestEnvironment();
    environment.nodes = Visible.there(TestEnvironment.nodes(2));

    assertThat(environment.rating(NODE_PORT).outcome()).isEqualTo(Outcome.WORKS);
    for (String exposure : List.of(HOST_PORT, SHARED_NODE_PORT)) {
      assertThat(environment.rating(exposure).reason())
          .isEqualTo("brokers can run on 2 Kubernetes nodes, but each broker needs its own node");
    }

    environment.nodes = Visible.there(List.of());
    assertThat(environment.rating(NODE_PORT).outcome()).isEqualTo(Outcome.NOT_HERE);
  }

  @ParameterizedTest
  @CsvSource({"baseline, NOT_HERE", "restricted, NOT_HERE", "privileged, WORKS"})
  void ratesHostPortsByPodSecurityLevel(String level, Outcome outcome) {
    TestEnvironment environment = new TestEnvironment();
    environment.podSecurity = Visible.there(level);

    assertThat(environment.rating(HOST_PORT).outcome()).isEqualTo(outcome);
    assertThat(environment.rating(SHARED_NODE_PORT).outcome()).isEqualTo(Outcome.WORKS);
  }

  @Test
  void namesTheDistribution() {
    TestEnvironment environment = new TestEnvironment();
    environment.distribution = KubernetesDistribution.DOCKER_DESKTOP;

    assertThat(environment.ratings().subject())
        .isEqualTo("3 brokers in namespace orders, on Docker Desktop");
  }
}
