package dev.slipway.kubernetes.internal.call.observe;

import dev.slipway.kubernetes.internal.render.SecretSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Reads the Secrets and StatefulSets of a running cluster, each object once. Objects that the
 * account may not read are treated as missing.
 */
public final class ClusterSecrets implements SecretSource {
  private final KubernetesClient client;
  private final Map<String, Optional<Secret>> secrets = new HashMap<>();
  private final Map<String, Optional<StatefulSet>> statefulSets = new HashMap<>();

  public ClusterSecrets(KubernetesClient client) {
    this.client = client;
  }

  @Override
  public Optional<Secret> secret(String namespace, String name) {
    return secrets.computeIfAbsent(
        namespace + "/" + name,
        any -> readIfPermitted(() -> client.secrets().inNamespace(namespace).withName(name).get()));
  }

  @Override
  public Optional<StatefulSet> statefulSet(String namespace, String name) {
    return statefulSets.computeIfAbsent(
        namespace + "/" + name,
        any ->
            readIfPermitted(
                () -> client.apps().statefulSets().inNamespace(namespace).withName(name).get()));
  }

  private static <T extends HasMetadata> Optional<T> readIfPermitted(
      Supplier<@Nullable T> request) {
    try {
      return Optional.ofNullable(request.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
