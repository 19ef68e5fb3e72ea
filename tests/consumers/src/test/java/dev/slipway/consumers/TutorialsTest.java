package dev.slipway.consumers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.testing.TestCluster;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
  void followsTutorialForKubernetes() throws Exception {
    ManualProject platform =
        new ManualProject(
            new ConsumerProject("tutorial-kubernetes"),
            Map.of("KUBECONFIG", TestCluster.kubeconfig().toString()));

    assertThat(platform.follow("tutorial-kubernetes.md")).isEqualTo(5);
  }
}
