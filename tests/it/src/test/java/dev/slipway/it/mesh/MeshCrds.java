package dev.slipway.it.mesh;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.VersionInfo;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Assumptions;

/** Installs the meshes' custom resource definitions on a real cluster. */
public final class MeshCrds {
  private static final String ALLOW_UNSTABLE = "slipway.mesh.cluster";
  private static final int FIRST_STABLE_MINOR = 24;
  private static final double LAST_STABLE_GO = 1.17;

  private MeshCrds() {}

  /**
   * Installs the definitions and returns when the API server serves their kinds. Skips the test
   * with a warning on an API server that crashes because of custom resources: Kubernetes before
   * 1.24 that is built with Go 1.18 or later. Its reflect2 1.0.1 relies on a memory layout of maps
   * that Go has changed. {@code "-Dslipway.mesh.cluster=true"} runs the test there, too.
   */
  public static synchronized void install(KubernetesClient client) throws IOException {
    requireStableApiServer(client.getKubernetesVersion());
    for (Path file : CrdSchemas.files()) {
      try (InputStream text = Files.newInputStream(file)) {
        // Creates the definition instead of applying it: an old API server refuses to merge unknown
        // fields, and drops them on creation.
        for (HasMetadata definition : client.load(text).items()) {
          if (client.resource(definition).get() == null) {
            client.resource(definition).create();
          }
        }
      }
    }
    for (CustomResourceDefinition definition :
        client.apiextensions().v1().customResourceDefinitions().list().getItems()) {
      client.resource(definition).waitUntilCondition(MeshCrds::isEstablished, 5, TimeUnit.MINUTES);
    }
  }

  private static boolean isEstablished(CustomResourceDefinition definition) {
    return definition.getStatus() != null
        && definition.getStatus().getConditions().stream()
            .anyMatch(condition ->
                condition.getType().equals("Established") && condition.getStatus().equals("True"));
  }

  private static void requireStableApiServer(VersionInfo version) {
    int minor = Integer.parseInt(version.getMinor().replaceAll("\\D.*", ""));
    double go = Double.parseDouble(version.getGoVersion().replaceAll("^go(\\d+\\.\\d+).*", "$1"));
    if (minor < FIRST_STABLE_MINOR && go > LAST_STABLE_GO && !Boolean.getBoolean(ALLOW_UNSTABLE)) {
      String reason =
          "this API server (%s, %s) crashes because of custom resources"
              .formatted(version.getGitVersion(), version.getGoVersion());
      System.err.printf("%n*** NOT RUN: objects of meshes on a real cluster: %s ***%n%n", reason);
      Assumptions.abort(reason);
    }
  }
}
