package dev.slipway.k3s;

import static dev.slipway.dsl.Slipway.cluster;
import static dev.slipway.exposure.Exposures.nodePortPerBroker;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.Deployment;
import dev.slipway.junit5.SlipwayCluster;
import dev.slipway.kubernetes.KubernetesDeployment;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.k3s.K3sContainer;
import org.testcontainers.utility.DockerImageName;

/** Tests the target k3s, which needs a Docker engine. */
@Tag("docker")
@SlipwayCluster(zookeeper = 0)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class K3sTargetTest {
  private static final String EMPTY_IMAGE = "example.com/shop/empty:1";

  /**
   * Tests an existing suite that runs in k3s with {@code slipway.target=k3s} and no other changes.
   */
  @Test
  @Order(1)
  void runsExistingTestSuite(Deployment kafka) {
    assertThat(kafka).isInstanceOf(KubernetesDeployment.class);
    kafka.verify(Duration.ofMinutes(5)).orThrow();
  }

  /** Tests a second container beside that of the suite, which runs until the end. */
  @Test
  @Order(2)
  void launchesClustersBehindMappedPorts() throws Exception {
    try (K3sContainer container = new K3sContainer(DockerImageName.parse(K3sTarget.DEFAULT_IMAGE));
        K3sTarget k3s = K3sTarget.of(withExposedPorts(container));
        KubernetesDeployment orders =
            k3s.deploy(
                cluster("orders").zookeeper(1).kafka(2).expose(nodePortPerBroker()).build());
        KubernetesDeployment payments =
            k3s.deploy(cluster("payments").kraft().kafka(1).expose(nodePortPerBroker()).build())) {
      for (KubernetesDeployment kafka : List.of(orders, payments)) {
        VerificationReport report = kafka.verify(Duration.ofMinutes(5));
        report.orThrow();
        assertThat(report.results())
            .filteredOn(result -> result.subject().startsWith("EXTERNAL"))
            .isNotEmpty()
            .allMatch(ProbeResult::passed);
        assertThat(kafka.bootstrapServers("external").split(","))
            .hasSize(kafka.plan().brokers().size())
            .allMatch(address -> address.startsWith(container.getHost() + ":"));
      }
      assertImportsLocalImages(container);
      // Testcontainers uses this label to remove containers of killed tests.
      assertThat(container.getContainerInfo().getConfig().getLabels())
          .containsEntry(
              DockerClientFactory.TESTCONTAINERS_SESSION_ID_LABEL, DockerClientFactory.SESSION_ID);
    }
  }

  private static K3sContainer withExposedPorts(K3sContainer container) {
    container.addExposedPorts(30_000, 30_001, 30_002);
    return container.withStartupTimeout(Duration.ofMinutes(10));
  }

  private static void assertImportsLocalImages(K3sContainer container) throws Exception {
    importEmptyImage();

    new ImageImporter(container).copy(Set.of(EMPTY_IMAGE, "example.com/shop/unknown:1"));

    assertThat(container.execInContainer("k3s", "ctr", "images", "ls", "-q").getStdout())
        .contains(EMPTY_IMAGE)
        .doesNotContain("unknown");
  }

  @Test
  @Order(3)
  void reportsReasonForFailedStart() throws Exception {
    importEmptyImage();

    assertThatThrownBy(() -> K3sTarget.create(EMPTY_IMAGE))
        .isInstanceOfSatisfying(
            NotReadyException.class,
            e -> assertThat(e.code()).isEqualTo(FailureCode.TARGET_UNAVAILABLE))
        .hasMessageContaining("the container");
  }

  /**
   * Creates an empty image locally. Without a registry, Testcontainers would try for minutes to
   * build or pull one.
   */
  private static void importEmptyImage() throws Exception {
    Process docker = new ProcessBuilder("docker", "import", "-", EMPTY_IMAGE).start();
    try (OutputStream archive = docker.getOutputStream()) {
      archive.write(new byte[1024]);
    }
    assertThat(docker.waitFor()).isZero();
  }
}
