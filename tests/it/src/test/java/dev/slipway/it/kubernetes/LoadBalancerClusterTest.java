package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Tests addresses of load balancers that are assigned late, changed, exchanged or removed, while
 * the brokers keep running.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Repeat
class LoadBalancerClusterTest {
  private static final String NAME = "balanced";
  private static final String PENDING = "fixture.local/load-balancer";
  private static final String TOPIC = "t";
  private static final Duration RESPONSE_LIMIT = Duration.ofMinutes(1);

  private final RealCluster real = RealCluster.connect();

  @AfterAll
  void end() {
    real.close();
  }

  private KubernetesTarget target() {
    return real.target();
  }

  private static ClusterSpec spec() {
    return spec(true);
  }

  private static ClusterSpec spec(boolean pending) {
    return ephemeralByDefault(
        cluster(NAME)
            .zookeeper(1)
            .kafka(kafka -> kafka.brokers(2).topic(TOPIC, topic -> topic.partitions(2)))
            .expose(
                pending
                    ? loadBalancerPerBroker().openToAll().port(9_094).annotation(PENDING, "none")
                    : loadBalancerPerBroker().openToAll().port(9_094))
            .build());
  }

  private void assignAddress(int broker, String address) {
    real.client()
        .services()
        .inNamespace(NAME)
        .withName(serviceName(broker))
        .editStatus(there ->
            new ServiceBuilder(there)
                .editOrNewStatus()
                .withNewLoadBalancer()
                .addNewIngress()
                .withIp(address)
                .endIngress()
                .endLoadBalancer()
                .endStatus()
                .build());
  }

  private static String serviceName(int broker) {
    return NAME + "-broker-" + broker + "-external-lb";
  }

  private Service awaitService(int broker) {
    return real.client()
        .services()
        .inNamespace(NAME)
        .withName(serviceName(broker))
        .waitUntilCondition(there -> there != null, 5, TimeUnit.MINUTES);
  }

  private Map<String, String> uids(String namespace) {
    return real.client().pods().inNamespace(namespace).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(), pod -> pod.getMetadata().getUid()));
  }

  private static Map<Integer, Endpoint> advertised(String address) throws IOException {
    return BrokerQuestion.advertised(new Endpoint(address, 9_094), RESPONSE_LIMIT);
  }

  @Test
  @Order(1)
  void startsBrokersBeforeAddressesAreAssigned() throws Exception {
    real.registerNamespace(NAME);
    CompletableFuture<KubernetesDeployment> deploying =
        CompletableFuture.supplyAsync(() -> target().deploy(spec()));
    awaitService(1);
    real.client()
        .pods()
        .inNamespace(NAME)
        .withName(NAME + "-broker-1")
        .waitUntilCondition(LoadBalancerClusterTest::isReady, 5, TimeUnit.MINUTES);
    assertThat(deploying).isNotDone();

    assignAddress(0, "10.99.1.100");
    assignAddress(1, "10.99.1.101");

    try (KubernetesDeployment kafka = deploying.get(5, TimeUnit.MINUTES)) {
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(kafka.bootstrapServers()).isEqualTo("10.99.1.100:9094,10.99.1.101:9094");
      assertThat(target().diff(spec()).changes()).isEmpty();
    }
    assertThat(restarts()).containsOnly(0);
  }

  @Test
  @Order(2)
  void updatesChangedAddressWithoutRestart() throws Exception {
    Map<String, String> before = uids(NAME);
    try (KubernetesDeployment kafka = target().attach(NAME)) {
      Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
      traffic.awaitAcknowledged(10);
      assignAddress(1, "10.99.1.111");

      VerificationReport report = kafka.verify();
      assertThat(report.passed()).isFalse();
      assertThat(report.toString()).contains("10.99.1.111:9094");
      assertThat(target().diff(spec()).steps())
          .extracting(Step::kind)
          .contains(Step.Kind.ADVERTISE);

      target().deploy(spec()).close();

      assertThat(advertised("10.99.1.100")).containsEntry(1, new Endpoint("10.99.1.111", 9_094));
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(traffic.lost(2)).isEmpty();
    }
    assertThat(uids(NAME)).isEqualTo(before);
  }

  @Test
  @Order(3)
  void swapsTwoAddressesAndMaintainsThem() throws Exception {
    assignAddress(0, "10.99.1.111");
    assignAddress(1, "10.99.1.100");
    Map<String, String> before = uids(NAME);

    try (KubernetesDeployment kafka = target().deploy(spec())) {
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(kafka.bootstrapServers()).isEqualTo("10.99.1.111:9094,10.99.1.100:9094");
    }
    assertThat(uids(NAME)).isEqualTo(before);

    for (String address : List.of("10.99.1.112", "10.99.1.100")) {
      assignAddress(1, address);

      assertThat(target().maintain(NAME, NAME).steps())
          .extracting(Step::kind)
          .containsExactly(Step.Kind.ADVERTISE);
      assertThat(advertised("10.99.1.111")).containsEntry(1, new Endpoint(address, 9_094));
    }
    assertThat(target().maintain(NAME, NAME).isEmpty()).isTrue();
    assertThat(uids(NAME)).isEqualTo(before);
  }

  /**
   * Tests that brokers advertise the same addresses after a restart. {@link
   * DynamicListenersClusterTest} covers it, too.
   */
  @Test
  @Order(4)
  void keepsAddressesAfterRestart() throws Exception {
    for (int broker = 0; broker < 2; broker++) {
      real.client().pods().inNamespace(NAME).withName(NAME + "-broker-" + broker).delete();
      real.client()
          .pods()
          .inNamespace(NAME)
          .withName(NAME + "-broker-" + broker)
          .waitUntilCondition(LoadBalancerClusterTest::isReady, 5, TimeUnit.MINUTES);
    }
    try (KubernetesDeployment kafka = target().attach(NAME)) {
      Verified.within(Duration.ofMinutes(5), kafka);
      assertThat(kafka.bootstrapServers()).isEqualTo("10.99.1.111:9094,10.99.1.100:9094");
    }
  }

  @Test
  @Order(5)
  void refusesAddressOfAnotherBroker() throws Exception {
    assignAddress(1, "10.99.1.111");

    assertThatThrownBy(() -> target().deploy(spec()))
        .isInstanceOfSatisfying(
            InvalidPlanException.class,
            refused ->
                assertThat(refused.problems())
                    .extracting(problem -> problem.code())
                    .contains(ProblemCode.ADVERTISED_DUPLICATE))
        .hasMessageContaining("already registered by broker 0");
    assertThat(advertised("10.99.1.111"))
        .containsEntry(0, new Endpoint("10.99.1.111", 9_094))
        .containsEntry(1, new Endpoint("10.99.1.100", 9_094));
  }

  @Test
  @Order(6)
  void doesNotAdvertiseUnreachableAddress() throws Exception {
    assignAddress(1, "192.0.2.77");

    TimedOut.assertError(
        target(),
        spec(),
        FailureCode.ADDRESS_UNAVAILABLE,
        error -> error.hasMessageContaining("192.0.2.77:9094 does not lead to broker 1 from here"));
    assertThat(advertised("10.99.1.111")).containsEntry(1, new Endpoint("10.99.1.100", 9_094));
  }

  @Test
  @Order(7)
  void reportsServiceWithoutAddress() {
    real.client()
        .services()
        .inNamespace(NAME)
        .withName(serviceName(1))
        .editStatus(there ->
            new ServiceBuilder(there)
                .editStatus()
                .withNewLoadBalancer()
                .endLoadBalancer()
                .endStatus()
                .build());

    TimedOut.assertError(
        target(),
        spec(),
        FailureCode.ADDRESS_UNAVAILABLE,
        error ->
            error.hasMessageFindingMatch(
                "Service " + serviceName(1) + " has no address within \\d+ s"));

    assignAddress(1, "10.99.1.112");
    try (KubernetesDeployment kafka = target().deploy(spec())) {
      kafka.verify(Until.LIMIT).orThrow();
      kafka.delete();
    }
  }

  @Test
  @Order(8)
  void addsBootstrapAddressesToSecuredClusterWithoutRestart() throws Exception {
    String name = real.registerNamespace("bootstrapped");
    ClusterSpec without =
        ephemeralByDefault(
            cluster(name)
                .kraft()
                .kafka(1)
                .expose(loadBalancerPerBroker())
                .expose("ports", nodePortPerBroker())
                .secured()
                .build());
    ClusterSpec with =
        cluster(without)
            .expose(loadBalancerPerBroker().withBootstrap())
            .expose("ports", nodePortPerBroker().bootstrapPort(30_029))
            .build();
    target().deploy(without).close();
    Map<String, String> before = uids(name);

    try (KubernetesDeployment kafka = target().deploy(with)) {
      assertThat(kafka.bootstrapServers("external")).endsWith(":9093");
      assertThat(kafka.bootstrapServers("ports")).endsWith(":30029");
      VerificationReport report = kafka.verify(Until.LIMIT);
      report.orThrow();
      assertThat(report.results())
          .filteredOn(result -> result.probe().equals("bootstrap"))
          .extracting(ProbeResult::subject)
          .containsExactlyInAnyOrder("EXTERNAL", "PORTS");
      for (String listener : List.of("external", "ports")) {
        try (Admin admin = Admin.create(kafka.clientSettings(listener))) {
          assertThat(admin.describeCluster().nodes().get()).hasSize(1);
        }
      }
    }
    assertThat(uids(name)).isEqualTo(before);
    assertThat(target().diff(with).changes()).isEmpty();
  }

  private static boolean isReady(Pod pod) {
    return pod != null
        && pod.getMetadata().getDeletionTimestamp() == null
        && pod.getStatus().getConditions().stream()
            .anyMatch(condition ->
                condition.getType().equals("Ready") && condition.getStatus().equals("True"));
  }

  private List<Integer> restarts() {
    return real.client().pods().inNamespace(NAME).list().getItems().stream()
        .map(pod -> pod.getStatus().getContainerStatuses().get(0).getRestartCount())
        .toList();
  }
}
