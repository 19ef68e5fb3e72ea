package dev.slipway.cli;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** Writes kubeconfigs for the API server of a client. */
final class Kubeconfig {
  private Kubeconfig() {}

  /** Writes a file with a context for each token, and without a current context. */
  static Path write(Path file, KubernetesClient client, Map<String, String> tokens)
      throws IOException {
    StringBuilder contexts = new StringBuilder("contexts:\n");
    StringBuilder users = new StringBuilder("users:\n");
    tokens.forEach((name, token) -> {
      contexts.append("- {name: %s, context: {cluster: test, user: %s}}\n".formatted(name, name));
      users.append("- {name: %s, user: {token: '%s'}}\n".formatted(name, token));
    });
    return Files.writeString(
        file,
        """
        apiVersion: v1
        kind: Config
        clusters:
        - {name: test, cluster: {server: '%s', insecure-skip-tls-verify: true}}
        """
                .formatted(client.getMasterUrl())
            + contexts
            + users);
  }
}
