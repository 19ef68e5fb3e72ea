package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.image.SecretData;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file among the configuration of a workload that is no part of its manifests. It has another
 * field manager, so a deployment doesn't delete it, and a change of it restarts no pod.
 */
public record UnrenderedFile(KubernetesWriter writer, WorkloadPlan nodes, String name) {
  /**
   * Returns the ConfigMap, or the Secret that takes its place if a setting is secret. Both exist
   * while the pods change from one to the other.
   */
  private List<HasMetadata> configurations() {
    KubernetesClient client = writer.client();
    String namespace = nodes.identity().namespace();
    List<HasMetadata> both = new ArrayList<>();
    Optional.ofNullable(client.configMaps().inNamespace(namespace).withName(nodes.name()).get())
        .ifPresent(both::add);
    try {
      Optional.ofNullable(client.secrets().inNamespace(namespace).withName(nodes.name()).get())
          .filter(secret -> secret.getMetadata().getLabels().containsKey(Labels.CLUSTER))
          .ifPresent(both::add);
    } catch (KubernetesClientException e) {
      // An account that only maintains a cluster without secrets needs no such permission.
      if (both.isEmpty() || e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
    }
    return both;
  }

  private Optional<String> textIn(HasMetadata configuration) {
    return Optional.ofNullable(
            configuration instanceof Secret secret
                ? SecretData.texts(secret)
                : ((ConfigMap) configuration).getData())
        .map(files -> files.get(name));
  }

  /** Returns the text in each configuration; empty for one that lacks the file. */
  public List<Optional<String>> read() {
    return configurations().stream().map(this::textIn).toList();
  }

  /** Writes the text, unless the file has it or the workload has no configuration yet. */
  public void write(String text) {
    configurations().stream()
        .filter(there -> !textIn(there).equals(Optional.of(text)))
        .forEach(there ->
            writer.mergeUnrendered(
                there,
                Map.of(there instanceof Secret ? "stringData" : "data", Map.of(name, text))));
  }

  /** Checks whether the file is missing or has no text. */
  public boolean isEmpty() {
    return read().stream().flatMap(Optional::stream).allMatch(String::isEmpty);
  }

  /** Empties the file, and doesn't create it. */
  public void clear() {
    if (!isEmpty()) {
      write("");
    }
  }
}
