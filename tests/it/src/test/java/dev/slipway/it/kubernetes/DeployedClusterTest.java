package dev.slipway.it.kubernetes;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.dsl.Slipway.persistent;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static dev.slipway.testing.FailureCodes.hasCode;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.kubernetes.KubernetesDeployment;
import dev.slipway.kubernetes.KubernetesTarget;
import dev.slipway.kubernetes.render.OwnerObject;
import dev.slipway.testing.Repeat;
import dev.slipway.testing.Until;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests operations on a deployed cluster with one ZooKeeper server and one broker. */
@Tag("cluster")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DeployedClusterTest {
  private static final String NAME = "standing";
  private static final String TOPIC = "orders";

  private final RealCluster real = RealCluster.connect();
  private ClusterPlan deployedPlan;

  @BeforeAll
  void deploy() throws Exception {
    real.registerNamespace(NAME);
    try (KubernetesDeployment kafka = target().deploy(spec());
        Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.bootstrapServers()))) {
      deployedPlan = kafka.plan();
      kafka.verify(Until.LIMIT).orThrow();
      assertThat(admin.listTopics().names().get()).contains(TOPIC);
    }
  }

  @AfterAll
  void end() {
    real.close();
  }

  private KubernetesTarget target() {
    return real.target().patched(RealCluster.restrictedNamespaces(NAME));
  }

  private static ClusterSpec spec() {
    return cluster(NAME)
        .zookeeper(1)
        .kafka(
            kafka ->
                kafka
                    .brokers(1)
                    .topic(TOPIC)
                    .setting("ssl.keystore.password", "swordfish")
                    .pod(
                        pod ->
                            pod.environment("GREETING", "marlin")
                                .environment("KAFKA_OPTS", "-Dmine=herring")))
        .expose(nodePortPerBroker())
        .build();
  }

  private Map<String, String> uids() {
    return real.client().pods().inNamespace(NAME).list().getItems().stream()
        .collect(
            Collectors.toMap(
                pod -> pod.getMetadata().getName(), (Pod pod) -> pod.getMetadata().getUid()));
  }

  @Test
  @Order(1)
  void writesNothingTheSecondTime() {
    assertThat(target().diff(spec()).isEmpty()).isTrue();
    Map<String, String> before = uids();
    int written = real.writes();
    int requested = real.requests();

    try (KubernetesDeployment again = target().deploy(spec())) {
      assertThat(real.writes()).isEqualTo(written);
      assertThat(real.requests() - requested).isLessThan(50);
      assertThat(uids()).isEqualTo(before).hasSize(2);
      again.verify(Until.LIMIT).orThrow();
    }
  }

  @Test
  @Order(2)
  void attachesWithDeployedPlan() {
    try (KubernetesDeployment kafka = target().attach(NAME)) {
      assertThat(kafka.plan().spec()).isEqualTo(spec());
      assertThat(kafka.plan().brokers()).isEqualTo(deployedPlan.brokers());
      assertThat(kafka.plan().describe()).doesNotContain("swordfish", "marlin", "herring");
      assertThat(target().diff(kafka.plan().spec()).changes()).isEmpty();
      kafka.verify(Until.LIMIT).orThrow();
    }
    assertThatThrownBy(() -> target().attach("nobody"))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.NOT_FOUND))
        .hasMessageContainingAll("nobody-slipway", "fix: deploy the cluster");
  }

  @Test
  @Order(3)
  void refusesChangeOfImmutableFields() {
    ClusterSpec persistent =
        cluster(spec()).kafka(kafka -> kafka.storage(persistent("1Gi"))).build();
    int written = real.writes();

    assertThatThrownBy(() -> target().deploy(persistent))
        .isInstanceOf(ApplyException.class)
        .satisfies(hasCode(FailureCode.UNSUPPORTED_CHANGE))
        .hasMessageContaining("StatefulSet standing/standing-broker");
    assertThat(real.writes()).isEqualTo(written);
  }

  @Test
  @Order(4)
  void attachesWithoutStoredPlan() {
    real.client()
        .configMaps()
        .inNamespace(NAME)
        .withName(OwnerObject.name(NAME))
        .edit(
            owner -> {
              owner.getData().remove(OwnerObject.PLAN);
              return owner;
            });

    try (KubernetesDeployment kafka = target().attach(NAME)) {
      assertThat(kafka.plan().brokers()).isEqualTo(deployedPlan.brokers());
    }
  }

  /**
   * Tests a deployment into a namespace that is being deleted. Objects may remain there after the
   * pods, and must not be compared with the new ones.
   */
  @Test
  @Order(5)
  @Repeat
  void ignoresObjectsInTerminatingNamespace() {
    ClusterSpec other =
        cluster(NAME)
            .zookeeper(zookeeper -> zookeeper.servers(1).storage(persistent("1Gi")))
            .kafka(kafka -> kafka.brokers(1).storage(persistent("1Gi")))
            .build();

    real.client().namespaces().withName(NAME).delete();

    try (KubernetesDeployment kafka = target().deploy(other)) {
      kafka.verify(Until.LIMIT).orThrow();
      kafka.deleteWithVolumes();
    }
  }
}
