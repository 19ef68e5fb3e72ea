package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.portForward;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.slipway.core.internal.protocol.BrokerQuestion;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.testing.TestGroup;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Service;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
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
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests brokers at forwarded ports of this computer. The addresses are fixed, since other programs
 * are configured with them.
 */
@Tag("cluster")
@Isolated("counts threads and files")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class PortForwardClusterTest {
  private static final String NAME = "forwarded";
  private static final String TOPIC = "orders";
  private static final int FIRST = 19_392;
  private static final String ADDRESSES = "127.0.0.1:19392,127.0.0.1:19393,127.0.0.1:19394";
  private static final int CONNECTIONS = TestGroup.SOAK.isSelected() ? 1_000 : 100;
  private static final int MORE_RECORDS = 50;
  private static final int ATTEMPTS = 3;
  private static final Duration LIMIT = Duration.ofMinutes(2);

  private final RealCluster real = RealCluster.connect();
  private KubernetesDeployment kafka;

  @BeforeAll
  void deploy() {
    real.awaitNamespaceDeleted(real.registerNamespace(NAME));
    kafka = target().deploy(spec(NAME));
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

  private static ClusterSpec spec(String name) {
    return cluster(name)
        .zookeeper(1)
        .kafka(brokers -> brokers.brokers(3).topic(TOPIC, topic -> topic.partitions(3)))
        .expose("local", portForward().from(FIRST))
        .build();
  }

  @Test
  @Order(1)
  void servesLocalProgramsAtFixedPorts() throws Exception {
    kafka.verify(Until.LIMIT).orThrow();

    assertThat(kafka.bootstrapServers()).isEqualTo(ADDRESSES);
    assertThat(kafka.bootstrapServers("local")).isEqualTo(ADDRESSES);
    assertThat(LocalClient.run("localhost:" + (FIRST + 1), TOPIC)).isEqualTo("[to 0]");
    assertThat(real.client().services().inNamespace(NAME).list().getItems())
        .extracting(Service::getSpec)
        .allMatch(service -> service.getType().equals("ClusterIP"));
    assertThat(target().diff(spec(NAME)).changes()).isEmpty();
  }

  @Test
  @Order(2)
  void reconnectsToRecreatedPod() throws Exception {
    Traffic traffic = Traffic.start(ADDRESSES, TOPIC);
    traffic.awaitAcknowledged(MORE_RECORDS);

    replace(NAME + "-broker-1");

    traffic.awaitAcknowledged(MORE_RECORDS);
    assertThat(traffic.lost(3)).isEmpty();
    assertThat(responds(1)).isTrue();
  }

  private void replace(String pod) {
    String before = uid(pod);
    real.client().pods().inNamespace(NAME).withName(pod).delete();
    real.client()
        .pods()
        .inNamespace(NAME)
        .withName(pod)
        .waitUntilCondition(
            now -> now != null && !now.getMetadata().getUid().equals(before), 5, TimeUnit.MINUTES);
    real.client().pods().inNamespace(NAME).withName(pod).waitUntilReady(5, TimeUnit.MINUTES);
  }

  private String uid(String pod) {
    return real.client().pods().inNamespace(NAME).withName(pod).get().getMetadata().getUid();
  }

  /**
   * Checks whether this broker responds, with several attempts: on a busy computer, one stream in
   * thousands ends without a response.
   */
  private static boolean responds(int broker) throws IOException {
    Endpoint address = new Endpoint("127.0.0.1", FIRST + broker);
    for (int attempt = 1; ; attempt++) {
      try {
        return BrokerQuestion.whoAnswers(address, broker, 2, LIMIT).equals(OptionalInt.of(broker));
      } catch (IOException e) {
        if (attempt == ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  @Test
  @Order(3)
  void refusesUsedPortsBeforeAnyChange() {
    assertThatThrownBy(() -> target().deploy(spec("latecomer")))
        .isInstanceOf(InvalidPlanException.class)
        .hasMessageContaining("(3 errors)")
        .hasMessageContaining(
            "[PLAN-022] listeners[local].exposure.from: Port 19393 is already in use"
                + " on this computer.\n"
                + "      fix: choose another port, remove from(...) to"
                + " get a free port, or close what uses the port, such as an"
                + " open deployment of this cluster");
    assertThat(real.client().namespaces().withName("latecomer").get()).isNull();
  }

  @Test
  @Order(4)
  void forwardsOtherPortsForSecondDeployment() throws Exception {
    try (KubernetesDeployment second = target().attach(NAME)) {
      assertThat(second.bootstrapServers("local")).doesNotContain(":" + FIRST);
      second.verify(Until.LIMIT).orThrow();
    }
    assertThat(responds(0)).isTrue();
  }

  /**
   * Tests that closed connections leave no threads, files or sockets behind, neither in this JVM
   * nor in brokers.
   */
  @Test
  @Order(5)
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "counts file descriptors")
  void releasesResourcesOfClosedConnections() throws Exception {
    openConnections(20);
    ResourceUsage before = resourceUsage();

    openConnections(CONNECTIONS);

    long end = System.nanoTime() + LIMIT.toNanos();
    ResourceUsage after = resourceUsage();
    while (after.exceeds(before) && System.nanoTime() < end) {
      after = resourceUsage();
    }
    System.out.printf("%d connections: %s, then %s%n", CONNECTIONS, before, after);
    assertThat(after.exceeds(before)).as("%s, then %s", before, after).isFalse();
  }

  private static void openConnections(int times) throws IOException {
    for (int i = 0; i < times; i++) {
      assertThat(responds(i % 3)).isTrue();
    }
  }

  private ResourceUsage resourceUsage() {
    return new ResourceUsage(
        Thread.getAllStackTraces().size(),
        ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean())
            .getOpenFileDescriptorCount(),
        Long.parseLong(
            new PodShell(real.client(), NAME, NAME + "-broker-0")
                .run("cat /proc/net/tcp /proc/net/tcp6 | grep -c ':2386 .* 01 ' || true")
                .strip()));
  }

  /** The resources that connections use. The comparison tolerates a few that other code uses. */
  private record ResourceUsage(int threads, long files, long brokerConnections) {
    private static final int TOLERANCE = 5;

    boolean exceeds(ResourceUsage before) {
      return threads > before.threads + TOLERANCE
          || files > before.files + TOLERANCE
          || brokerConnections > before.brokerConnections + TOLERANCE;
    }
  }

  @Test
  @Order(6)
  void forwardsPortsOnlyWhileDeploymentIsOpen() throws Exception {
    kafka.close();

    for (int broker = 0; broker < 3; broker++) {
      int port = FIRST + broker;
      assertThatThrownBy(() -> new Socket(InetAddress.getLoopbackAddress(), port).close())
          .hasMessageContaining("refused");
    }
    kafka = target().attach(NAME);
    assertThat(responds(2)).isTrue();
    assertThat(kafka.bootstrapServers()).isEqualTo(ADDRESSES);
  }
}
