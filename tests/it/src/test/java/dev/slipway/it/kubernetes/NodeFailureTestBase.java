package dev.slipway.it.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Tests that a running cluster loses no record when pods are deleted and Kubernetes nodes are cut
 * off, while a client writes with acks=all.
 */
@Tag("cluster")
@Isolated("disables the network of a Kubernetes node")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
abstract class NodeFailureTestBase {
  static final String TOPIC = "orders";
  static final int PARTITIONS = 6;

  private static final int MORE_RECORDS = 50;
  private static final int FAILURE_SECONDS = 45;

  private final RealCluster real = RealCluster.connect();
  private final String name;
  private final ClusterSpec spec;
  private KubernetesDeployment kafka;

  /**
   * Tests a cluster.
   *
   * @param spec a cluster with three brokers, three ZooKeeper servers or controllers, and {@link
   *     #TOPIC} with {@link #PARTITIONS}
   */
  NodeFailureTestBase(ClusterSpec spec) {
    this.name = real.registerNamespace(spec.name());
    this.spec = spec;
  }

  @BeforeAll
  void deploy() {
    kafka = real.target().deploy(spec);
  }

  @AfterAll
  void clean() {
    if (kafka != null) {
      kafka.close();
    }
    real.close();
  }

  /**
   * Tests the deletion of a broker's pod without a mesh. {@link IstioMeshTest} tests it in a mesh.
   */
  @Test
  @Order(1)
  void losesNoRecordWhenBrokerPodIsDeleted() throws Exception {
    assertNoRecordLostDuring(() -> delete(name + "-broker-1"));
  }

  /**
   * Tests the deletion of the quorum's leader without a mesh. {@link IstioMeshTest} tests it in a
   * mesh.
   */
  @Test
  @Order(2)
  void losesNoRecordWhenQuorumLeaderIsDeleted() throws Exception {
    assertNoRecordLostDuring(() -> delete(leader()));
  }

  @Test
  @Order(3)
  void reportsNetworkFailureAndLosesNoRecord() throws Exception {
    String node = pod(name + "-broker-2").getSpec().getNodeName();
    assertNoRecordLostDuring(() -> {
      try (NetworkFailure networkFailure =
          NetworkFailure.of(real.client(), name, node, FAILURE_SECONDS)) {
        VerificationReport report = kafka.verify();

        assertThat(report.failures())
            .as(report.toString())
            .extracting(ProbeResult::subject)
            .contains("EXTERNAL of broker " + advertisedAt(networkFailure.address()));
        networkFailure.awaitEnd();
      }
    });
  }

  /** Returns the id of the broker that advertises an address to external clients. */
  private int advertisedAt(String address) {
    return kafka.plan().brokers().stream()
        .filter(
            broker -> broker.listener("EXTERNAL").advertised().toString().startsWith(address + ":"))
        .mapToInt(BrokerPlan::id)
        .findFirst()
        .orElseThrow();
  }

  private interface Failure {
    void trigger() throws Exception;
  }

  private void assertNoRecordLostDuring(Failure failure) throws Exception {
    Traffic traffic = Traffic.start(kafka.bootstrapServers(), TOPIC);
    traffic.awaitAcknowledged(MORE_RECORDS);

    failure.trigger();

    traffic.awaitAcknowledged(MORE_RECORDS);
    // A second deployment returns once all nodes are ready again.
    real.target().deploy(spec).close();
    assertThat(traffic.lost(PARTITIONS)).isEmpty();
    kafka.verify(Until.LIMIT).orThrow();
  }

  private Pod pod(String pod) {
    return real.client().pods().inNamespace(name).withName(pod).get();
  }

  private void delete(String pod) {
    String uid = pod(pod).getMetadata().getUid();
    real.client().pods().inNamespace(name).withName(pod).delete();
    real.client()
        .pods()
        .inNamespace(name)
        .withName(pod)
        .waitUntilCondition(
            now -> now != null && !now.getMetadata().getUid().equals(uid), 5, TimeUnit.MINUTES);
  }

  /**
   * Returns the pod of the quorum's leader. The probe of the quorum reports its name or id, as in
   * {@code controller 2 is the leader}.
   */
  private String leader() {
    return kafka.verify(Until.LIMIT).orThrow().results().stream()
        .filter(probe -> probe.probe().equals("quorum"))
        .map(probe -> probe.seen().replaceFirst("(?:controller )?(\\S+) is the leader.*", "$1"))
        .map(leader -> leader.matches("\\d+") ? name + "-broker-" + leader : leader)
        .findFirst()
        .orElseThrow();
  }
}
