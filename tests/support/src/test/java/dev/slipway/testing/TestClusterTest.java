package dev.slipway.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TestClusterTest {
  @Test
  void usesOnlyItsOwnVariable(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("config"));

    assertThat(TestCluster.kubeconfig(Map.of(TestCluster.VARIABLE, file.toString())))
        .isEqualTo(file);
    assertThatThrownBy(() -> TestCluster.kubeconfig(Map.of("KUBECONFIG", file.toString())))
        .hasMessageContaining("SLIPWAY_TEST_KUBECONFIG: ''");
  }
}
