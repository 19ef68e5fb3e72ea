package dev.slipway.it.kubernetes;

import static dev.slipway.core.internal.layout.NodeStorage.ephemeralByDefault;
import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.loadBalancerPerBroker;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.exposure.Exposures.sharedNodePort;
import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.ExposureSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.change.Step;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;

/**
 * Tests that exposures are added, changed and removed while a producer writes, without a restart of
 * brokers.
 */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Repeat
class DynamicListenersClusterTest {
  private static final String NAME = "switched";
  private static final String TOPIC = "t";

  /** An address of this computer at which nothing listens until a test does. */
  private static final String LATE_ADDRESS = "127.0.0.77";

  /** The API server assigns the lowest ports last, so other tests don't get these. */
  private static final int OTHER_PORTS = 30_060;

  private static final Duration RESPONSE_LIMIT = Duration.ofMinutes(1);
  private static final int ADDRESS_CHANGES =
      TestGroup.SOAK.isSelected() ? 1_000 : TestGroup.REPEAT.isSelected() ? 200 : 10;

  private final RealCluster real = RealCluster.connect();
  private KubernetesDeployment kafka;
  private Map<String, String> pods;

  @BeforeAll
  void deploy() {
    real.registerNamespace(NAME);
    kafka = target().deploy(spec(Map.of("external", nodePortPerBroker())));
    pods = pods();
  }

  @AfterAll
  void end() {
    if (kafka != null) {
      kafka.close();
    }
    real.close();
  }

  private KubernetesTarget target() {
    return real.target();
  }

  static ClusterSpec loadBalancerSpec() {
    return spec(Map.of("external", loadBalancerPerBroker().openToAll()));
  }

  private static ClusterSpec spec(Map<String, ExposureSpec> exposures) {
    var stage =
        cluster(NAME)
            .zookeeper(1)
            .kafka(brokers -> brokers.brokers(2).topic(TOPIC, topic -> topic.partitions(2)));
    for (Map.Entry<String, ExposureSpec> exposure : new TreeMap<>(exposures).entrySet()) {
      stage = stage.expose(exposure.getKey(), exposure.getValue());
    }
    return ephemeralByDefault(stage.build());
  }

  /** Returns a value for each pod by its name. It changes when the pod is replaced or restarted. */
  private Map<String, String> pods() {
    return real.client().pods().inNamespace(NAME).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(),
                pod ->
                    pod.getMetadata().getUid()
                        + pod.getStatus().getContainerStatuses().get(0).getRestartCount()));
  }

  private List<String> services() {
    return real.client().services().inNamespace(NAME).list().getItems().stream()
        .map(service -> service.getMetadata().getName())
        .filter(name -> name.matches(".*-broker-\\d-.*"))
        .toList();
  }

  @Test
  @Order(1)
  void replacesExposureUnderTraffic() throws Exception {
    ClusterSpec spec = loadBalancerSpec();
    String before = kafka.bootstrapServers();
    Traffic traffic = Traffic.start(before, TOPIC);
    traffic.awaitAcknowledged(10);
    assertThat(target().diff(spec).steps())
        .extracting(Step::kind)
        .contains(Step.Kind.SERVICES, Step.Kind.ADVERTISE, Step.Kind.REMOVE)
        .doesNotContain(Step.Kind.RESTART);

    kafka = target().keepOldListenersFor(Duration.ofSeconds(2)).deploy(spec);

    assertThat(kafka.bootstrapServers()).isNotEqualTo(before).contains(":9094,").contains(":9095");
    traffic.awaitAcknowledged(10);
    assertThat(traffic.lost(kafka.bootstrapServers(), 2)).isEmpty();
    assertThat(services())
        .containsExactly(NAME + "-broker-0-external-lb", NAME + "-broker-1-external-lb");
    kafka.verify(Until.LIMIT).orThrow();
    assertThat(target().diff(spec).changes()).isEmpty();
    assertThat(pods()).isEqualTo(pods);
  }

  @Test
  @Order(2)
  void addsAndRemovesListenersUnderTraffic() throws Exception {
    Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
    traffic.awaitAcknowledged(10);

    kafka =
        target()
            .deploy(
                spec(
                    Map.of(
                        "external",
                        loadBalancerPerBroker().openToAll(),
                        "partners",
                        nodePortPerBroker())));
    kafka.verify(Until.LIMIT).orThrow();
    traffic.awaitAcknowledged(10);
    assertThat(traffic.lost(kafka.bootstrapServers("partners"), 2)).isEmpty();

    ClusterSpec left = spec(Map.of("partners", nodePortPerBroker()));
    kafka = target().deploy(left);

    kafka.verify(Until.LIMIT).orThrow();
    assertThat(kafka.plan().listeners()).hasSize(3);
    assertThat(kafka.plan().listener("partners").port()).isEqualTo(9_095);
    assertThat(listeners()).allMatch(listeners -> !listeners.contains("EXTERNAL"));
    assertThat(target().diff(left).changes()).isEmpty();
    assertThat(pods()).isEqualTo(pods);
  }

  /** Tests that clients which have only the old ports can still get the new ones there. */
  @Test
  @Order(3)
  void keepsOldNodePortsOpenForClients() throws Exception {
    Endpoint before = Endpoint.parse(kafka.bootstrapServers("partners").split(",", -1)[0]);
    List<Map<Integer, Endpoint>> advertised = new ArrayList<>();
    KubernetesTarget target =
        target()
            .keepOldListenersFor(Duration.ofSeconds(1))
            .progress(event -> {
              if (event.message().startsWith("old listeners and ports stay open")) {
                advertised.add(advertisedAt(before));
              }
            });
    ClusterSpec moved = spec(Map.of("partners", nodePortPerBroker().from(OTHER_PORTS)));

    kafka = target.deploy(moved);

    assertThat(advertised).hasSize(1);
    assertThat(advertised.get(0).values())
        .extracting(Endpoint::port)
        .containsExactlyInAnyOrder(OTHER_PORTS, OTHER_PORTS + 1);
    Until.met(() -> advertisedAt(before).isEmpty());
    kafka.verify(Until.LIMIT).orThrow();
    assertThat(target().diff(moved).changes()).isEmpty();
    assertThat(pods()).isEqualTo(pods);
  }

  /** Returns the advertised addresses by broker, or none if there is no response. */
  private static Map<Integer, Endpoint> advertisedAt(Endpoint address) {
    try {
      return BrokerQuestion.advertised(address, RESPONSE_LIMIT);
    } catch (IOException silent) {
      return Map.of();
    }
  }

  private List<String> listeners() throws Exception {
    return listenerSettings().stream().map(ConfigEntry::value).toList();
  }

  private List<ConfigEntry> listenerSettings() throws Exception {
    List<ConfigResource> brokers =
        List.of(
            new ConfigResource(ConfigResource.Type.BROKER, "0"),
            new ConfigResource(ConfigResource.Type.BROKER, "1"));
    try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      return admin.describeConfigs(brokers).all().get(5, TimeUnit.MINUTES).values().stream()
          .map(config -> config.get("listeners"))
          .toList();
    }
  }

  @Test
  @Order(4)
  void keepsAddressesAfterPodRestart() throws Exception {
    for (int broker = 0; broker < 2; broker++) {
      String name = NAME + "-broker-" + broker;
      real.client().pods().inNamespace(NAME).withName(name).delete();
      Verified.within(Duration.ofMinutes(5), kafka);
    }

    kafka = target().deploy(spec(Map.of("partners", nodePortPerBroker())));

    kafka.verify(Until.LIMIT).orThrow();
    // The configuration files have the same addresses by then, so no dynamic setting is left.
    assertThat(listenerSettings())
        .extracting(ConfigEntry::source)
        .containsOnly(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
  }

  @Test
  @Order(5)
  void completesKilledAddressChange() throws Exception {
    kafka = target().deploy(loadBalancerSpec());
    pods = pods();
    assignAddress(0, "10.99.1.140");
    assignAddress(1, "10.99.1.141");

    Process program = AddressChangeProgram.start("10.99.1.140");

    assertThat(program.waitFor(5, TimeUnit.MINUTES)).isTrue();
    assertThat(program.exitValue()).isEqualTo(AddressChangeProgram.EXIT_CODE);
    awaitAdvertised(0, "10.99.1.140");
    assertThat(advertised(0)).doesNotContainEntry(1, new Endpoint("10.99.1.141", 9_095));
    kafka = target().deploy(loadBalancerSpec());
    kafka.verify(Until.LIMIT).orThrow();
    assertThat(kafka.bootstrapServers()).isEqualTo("10.99.1.140:9094,10.99.1.141:9095");
    assertThat(pods()).isEqualTo(pods);
  }

  /**
   * Tests a broker that registers again after its session has expired. It has to advertise the
   * latest dynamic address, not the one in its file at startup.
   */
  @Test
  @Order(6)
  void keepsAddressAfterSessionExpiry() throws Exception {
    PausedBroker paused = PausedBroker.pause(real.client(), NAME, NAME + "-broker-1");
    try {
      Until.met(() -> isUnregistered(1));
    } finally {
      paused.resume();
    }

    Verified.within(Duration.ofMinutes(5), kafka);
    awaitAdvertised(1, "10.99.1.141");
    assertThat(pods()).isEqualTo(pods);
  }

  @Test
  @Order(7)
  void followsAddressChangesUnderTraffic() throws Exception {
    kafka.follow();
    Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
    traffic.awaitAcknowledged(10);
    List<Long> took = new ArrayList<>();

    for (int i = 0; i < ADDRESS_CHANGES; i++) {
      int broker = i % 2;
      String address = "10.99.1." + (150 + broker * 10 + (i / 2) % 2);
      assignAddress(broker, address);
      long begin = System.nanoTime();
      awaitAdvertised(broker, address);
      took.add(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin));
    }

    traffic.awaitAcknowledged(10);
    assertThat(traffic.lost(kafka.bootstrapServers(), 2)).isEmpty();
    kafka.verify(Until.LIMIT).orThrow();
    assertThat(pods()).isEqualTo(pods);
    Collections.sort(took);
    System.out.printf(
        "%d switches under traffic: median %d ms, slowest %d ms%n",
        ADDRESS_CHANGES, took.get(ADDRESS_CHANGES / 2), took.get(ADDRESS_CHANGES - 1));
  }

  /**
   * Tests a load balancer whose name resolves only minutes after its assignment, when the first
   * attempt has failed.
   */
  @Test
  @Order(8)
  @DisabledOnOs(value = OS.MAC, disabledReason = "has only one loopback address")
  void advertisesAddressOnceReachable() throws Exception {
    kafka.close();
    CountDownLatch attemptFailed = new CountDownLatch(1);
    KubernetesTarget target =
        target()
            .progress(event -> {
              if (event.message().startsWith("retrying soon")) {
                attemptFailed.countDown();
              }
            });
    try (KubernetesDeployment following = target.attach(NAME).follow()) {
      assignAddress(0, LATE_ADDRESS);
      assertThat(attemptFailed.await(5, TimeUnit.MINUTES)).isTrue();
      assertThat(advertised(1)).doesNotContainEntry(0, new Endpoint(LATE_ADDRESS, 9_094));

      try (TcpProxy proxy = TcpProxy.start(LATE_ADDRESS, 9_094, podIp(0))) {
        assertThat(proxy.isOpen()).isTrue();
        awaitAdvertised(0, LATE_ADDRESS);
        assignAddress(0, "10.99.1.150");
        awaitAdvertised(0, "10.99.1.150");
      }
      assertThat(following.bootstrapServers()).startsWith("10.99.1.150:9094,");
    }
  }

  /**
   * Tests that the dynamic addresses of brokers are removed when an exposure lets brokers find
   * their addresses at startup. The dynamic ones would hide these.
   */
  @Test
  @Order(9)
  void removesDynamicAddressesForSharedNodePort() throws Exception {
    kafka.close();

    kafka = target().deploy(spec(Map.of("external", sharedNodePort())));

    kafka.verify(Until.LIMIT).orThrow();
    assertThat(listenerSettings())
        .extracting(ConfigEntry::source)
        .containsOnly(ConfigEntry.ConfigSource.STATIC_BROKER_CONFIG);
  }

  private void assignAddress(int broker, String address) {
    real.client()
        .services()
        .inNamespace(NAME)
        .withName(NAME + "-broker-" + broker + "-external-lb")
        .editStatus(there -> withAddress(there, address));
  }

  private static Service withAddress(Service there, String address) {
    return new ServiceBuilder(there)
        .editOrNewStatus()
        .withNewLoadBalancer()
        .addNewIngress()
        .withIp(address)
        .endIngress()
        .endLoadBalancer()
        .endStatus()
        .build();
  }

  /** Waits until the other broker returns this address in its metadata. */
  private void awaitAdvertised(int broker, String address) throws Exception {
    Endpoint expected = new Endpoint(address, 9_094 + broker);
    Until.met(() -> {
      try {
        return expected.equals(advertised(1 - broker).get(broker));
      } catch (IOException busy) {
        return false;
      }
    });
  }

  /** Checks whether the other broker's metadata lacks this broker. */
  private boolean isUnregistered(int broker) throws Exception {
    try {
      return !advertised(1 - broker).containsKey(broker);
    } catch (IOException busy) {
      return false;
    }
  }

  private Map<Integer, Endpoint> advertised(int broker) throws Exception {
    return BrokerQuestion.advertised(new Endpoint(podIp(broker), 9_094), RESPONSE_LIMIT);
  }

  private String podIp(int broker) {
    return real.client()
        .pods()
        .inNamespace(NAME)
        .withName(NAME + "-broker-" + broker)
        .get()
        .getStatus()
        .getPodIP();
  }
}
