package dev.slipway.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.GenericKubernetesResourceList;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.NonNamespaceOperation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** Installs Strimzi's custom resource definitions in an API server of tests. */
public final class StrimziDefinitions {
  /** The name of the lock for classes that install definitions in the same API server. */
  public static final String LOCK = "Strimzi's definitions";

  private static final String VARIABLE = "SLIPWAY_STRIMZI_CRDS";
  private static final String GROUP = "kafka.strimzi.io";

  private StrimziDefinitions() {}

  /**
   * Replaces the definitions by those of a release, or skips the test if there are none.
   *
   * @param release the name of a folder below that of the variable, such as {@code 1.2.0}
   */
  public static void install(KubernetesClient client, String release) throws IOException {
    String folder = System.getenv(VARIABLE);
    assumeTrue(folder != null, VARIABLE + " names no folder with Strimzi's definitions");
    remove(client);
    try (Stream<Path> files = Files.list(Path.of(folder, release))) {
      for (Path file : files.toList()) {
        GenericKubernetesResource definition =
            client
                .getKubernetesSerialization()
                .unmarshal(Files.readString(file), GenericKubernetesResource.class);
        definitions(client).resource(definition).create();
        definitions(client)
            .resource(definition)
            .waitUntilCondition(
                now ->
                    String.valueOf(now.<Object>get("status", "conditions"))
                        .contains("InitialNamesAccepted"),
                2,
                TimeUnit.MINUTES);
      }
    }
    awaitDiscovery(client, true);
  }

  /** Removes the definitions with all their resources. */
  public static void remove(KubernetesClient client) {
    definitions(client).withLabel("app", "strimzi").withTimeout(2, TimeUnit.MINUTES).delete();
    awaitDiscovery(client, false);
  }

  private static void awaitDiscovery(KubernetesClient client, boolean isServed) {
    for (int attempt = 0; (client.getApiGroup(GROUP) != null) != isServed; attempt++) {
      if (attempt == 1_200) {
        throw new IllegalStateException("the discovery of " + GROUP + " is outdated");
      }
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
    }
  }

  private static NonNamespaceOperation<
          GenericKubernetesResource,
          GenericKubernetesResourceList,
          Resource<GenericKubernetesResource>>
      definitions(KubernetesClient client) {
    return client.genericKubernetesResources(
        new ResourceDefinitionContext.Builder()
            .withGroup("apiextensions.k8s.io")
            .withVersion("v1")
            .withKind("CustomResourceDefinition")
            .withPlural("customresourcedefinitions")
            .withNamespaced(false)
            .build());
  }
}
