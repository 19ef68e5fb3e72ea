package dev.slipway.kubernetes.internal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.slipway.core.internal.time.Deadline;
import dev.slipway.kubernetes.internal.call.observe.ExistingObjects;
import dev.slipway.kubernetes.internal.call.session.ClusterRef;
import dev.slipway.kubernetes.internal.call.session.Ownership;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.RequestExecutor;
import dev.slipway.kubernetes.internal.call.write.TestWriters;
import dev.slipway.kubernetes.internal.step.apply.Applier;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.testing.ApiServerExtension;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests Services in the namespaces of clients with a real API server: which cluster they belong to,
 * and where they can't be created.
 */
@Tag("api-server")
class ExternalNameServicesTest {
  @RegisterExtension static final ApiServerExtension API = new ApiServerExtension();

  private static RequestExecutor requests;

  @BeforeAll
  static void start() {
    requests = new RequestExecutor();
    for (String name : List.of("home", "home-2", "shop")) {
      API.client()
          .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
          .create();
    }
  }

  @AfterAll
  static void stop() {
    requests.close();
  }

  private static Service service(String namespace, String name, Map<String, String> labels) {
    return new ServiceBuilder()
        .withNewMetadata()
        .withNamespace(namespace)
        .withName(name)
        .withLabels(labels)
        .endMetadata()
        .withNewSpec()
        .withType("ExternalName")
        .withExternalName("orders-broker." + namespace + ".svc.cluster.local")
        .endSpec()
        .build();
  }

  private static List<String> existingObjects(String namespace) {
    return ExistingObjects.read(
            API.client(),
            requests,
            ServerVersion.of(API.client().getKubernetesVersion().getGitVersion()),
            "orders",
            List.of(namespace))
        .light()
        .map(Ownership::named)
        .toList();
  }

  /**
   * Tests three clusters of the same name, one of which is in the namespace of the others' clients.
   */
  @Test
  void findsOnlyServicesOfOwnCluster() {
    for (String home : List.of("home", "home-2")) {
      API.client()
          .resource(
              new ConfigMapBuilder()
                  .withNewMetadata()
                  .withNamespace(home)
                  .withName("orders-slipway.shop")
                  .withLabels(Ownership.selector("orders"))
                  .endMetadata()
                  .withData(Map.of("namespace", "shop"))
                  .build())
          .create();
      API.client()
          .resource(service("shop", "of-" + home, Ownership.aliases("orders", home)))
          .create();
    }
    API.client().resource(service("shop", "lives-here", Ownership.selector("orders"))).create();

    assertThat(existingObjects("home"))
        .as("the Service before the ConfigMap that records its namespace")
        .containsExactly("Service shop/of-home", "ConfigMap home/orders-slipway.shop");
    assertThat(existingObjects("home-2"))
        .containsExactly("Service shop/of-home-2", "ConfigMap home-2/orders-slipway.shop");
    assertThat(existingObjects("shop")).containsExactly("Service shop/lives-here");
  }

  @Test
  void reportsMissingClientNamespace() {
    Applier applier =
        new Applier(
            TestWriters.in(API.client(), "default"),
            requests,
            new ProgressTracker(
                ClusterRef.NONE, Deadline.exact(Duration.ofSeconds(20)), progress -> {}),
            false);
    Map<String, String> labels = Ownership.aliases("orders", "home");
    HasMetadata inExistingNamespace = service("shop", "old-kafka", labels);
    HasMetadata inMissingNamespace = service("nowhere", "old-kafka", labels);
    HasMetadata inCreatedNamespace = service("made", "old-kafka", labels);
    HasMetadata namespace =
        new NamespaceBuilder().withNewMetadata().withName("made").endMetadata().build();

    assertThat(
            applier.withoutNamespace(
                List.of(inExistingNamespace, inMissingNamespace, inCreatedNamespace, namespace)))
        .containsExactly(Map.entry(inMissingNamespace, "namespace nowhere does not exist"));
    assertThat(API.client().resource(inExistingNamespace).get())
        .as("the check creates nothing")
        .isNull();
  }
}
