package dev.slipway.kubernetes.internal.session;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.image.SecretData;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.Map;
import java.util.Optional;

/**
 * A file among the configuration of a workload that is no part of its manifests. It has another
 * field manager, so a deployment doesn't delete it, and a change of it restarts no pod.
 */
public record UnrenderedFile(KubernetesClient client, WorkloadPlan nodes, String name) {
  /** Returns the ConfigMap, or the Secret that takes its place if a setting is secret. */
  private Optional<HasMetadata> configuration() {
    String namespace = nodes.identity().namespace();
    return Optional.<HasMetadata>ofNullable(
            client.configMaps().inNamespace(namespace).withName(nodes.name()).get())
        .or(
            () ->
                Optional.ofNullable(
                    client.secrets().inNamespace(namespace).withName(nodes.name()).get()));
  }

  private Optional<String> textIn(HasMetadata configuration) {
    return Optional.ofNullable(
            configuration instanceof Secret secret
                ? SecretData.texts(secret)
                : ((ConfigMap) configuration).getData())
        .map(files -> files.get(name));
  }

  /** Returns the text; empty if the file doesn't exist. */
  public Optional<String> read() {
    return configuration().flatMap(this::textIn);
  }

  /** Writes the text, unless the file has it or the workload has no configuration yet. */
  public void write(String text) {
    configuration()
        .filter(there -> !textIn(there).equals(Optional.of(text)))
        .ifPresent(
            there ->
                client
                    .resource(there)
                    .patch(
                        new PatchContext.Builder()
                            .withPatchType(PatchType.JSON_MERGE)
                            .withFieldManager(DeploymentAnnotations.FIELD_MANAGER)
                            .build(),
                        Serialization.asJson(
                            Map.of(
                                there instanceof Secret ? "stringData" : "data",
                                Map.of(name, text)))));
  }
}
