package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.ManualShell;
import dev.slipway.testing.TestCluster;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the tutorials and the recipes in empty folders, with only what their pages show. */
class TutorialsTest {
  @Test
  @Tag("thorough")
  void followsTutorialAndRecipesForTests() throws Exception {
    ManualProject shop = new ManualProject(new ConsumerProject("tutorial-test"), Map.of());
    assertThat(shop.follow("tutorial-test.md")).isEqualTo(2);

    shop.follow("json-and-avro.md");
    shop.follow("recipes.md");
    shop.follow("connect-tests.md");
    shop.follow("schema-registry.md");

    assertThat(shop.run("mvn test -Dtest=*Test,!CheckoutTest,!BrokerFailureTest"))
        .contains("Tests run: 10, Failures: 0, Errors: 0, Skipped: 0")
        .doesNotContain("SLF4J");
  }

  @Test
  @Tag("cluster")
  @DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs the commands with bash")
  void followsTutorialForKubernetes(@TempDir Path folder) throws Exception {
    // The tutorial in Java has the page's namespace, and can run at the same time.
    ManualShell shell = new ManualShell(folder).replacing("tutorial", "tutorial-cli");
    try {
      assertThat(shell.follow("tutorial-kubernetes.md")).isEqualTo(8);
    } finally {
      shell.execute("kubectl delete namespace tutorial-cli --ignore-not-found --wait=false");
    }
  }

  @Test
  @Tag("cluster")
  void followsTutorialForKubernetesInJava() throws Exception {
    ManualProject platform =
        new ManualProject(
            new ConsumerProject("tutorial-kubernetes"),
            Map.of("KUBECONFIG", TestCluster.kubeconfig().toString()));

    assertThat(platform.follow("tutorial-kubernetes-java.md")).isEqualTo(5);
  }
}
