package dev.slipway.it.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.ApiServerExtension;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Follows the pages that create a cluster on Kubernetes, and compares their output. */
@Tag("api-server")
class KubernetesPagesSimulationTest {
  @RegisterExtension
  static final ApiServerExtension API = new ApiServerExtension(SimulationTest.class);

  @BeforeAll
  static void createNodes() {
    KubernetesModel.createNodes(API.client());
  }

  @ParameterizedTest
  @CsvSource({"kubernetes.md, 2", "production.md, 1", "manifests.md, 1"})
  void followsPage(String page, int outputs, @TempDir Path folder) {
    try (Simulation simulation = Simulation.start(API.client())) {
      ManualPage manual = new ManualPage(simulation, new Caller(simulation).target, folder);

      assertThat(manual.follow(page)).isEqualTo(outputs);
    }
  }
}
