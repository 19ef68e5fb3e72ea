package dev.slipway.mesh.osm.internal;

import dev.slipway.kubernetes.mesh.ExistingNamespaces;
import dev.slipway.kubernetes.mesh.MeshInspection;
import dev.slipway.kubernetes.mesh.Visible;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.osm.OpenServiceMesh;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhook;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads the state of a mesh from the Kubernetes cluster, and changes its MeshConfig.
 *
 * <p>It uses the permissions to {@code get} the MeshConfig and the Deployments in the control
 * plane's namespace, to {@code list} mutating webhooks, and to {@code get} the cluster's existing
 * namespaces. State that can't be read is not checked. Changes need the permission to {@code patch}
 * the MeshConfig.
 */
final class OsmStateReader {
  private static final String VERSION = "app.kubernetes.io/version";

  private final OpenServiceMesh mesh;
  private final OsmLabels metadata;
  private final KubernetesClient client;

  OsmStateReader(OpenServiceMesh mesh, KubernetesClient client) {
    this.mesh = mesh;
    this.metadata = OsmLabels.of(mesh);
    this.client = client;
  }

  OsmState read(RenderContext context) {
    return new OsmState(
        MeshInspection.servedKinds(OsmResources.all(), client),
        Visible.of(() -> meshConfig().get()).map(OsmStateReader::config),
        version(),
        injects(),
        ExistingNamespaces.read(context, client, OsmStateReader::labelled));
  }

  /**
   * Changes the MeshConfig with a merge patch, so that other settings stay. Does nothing without a
   * MeshConfig.
   */
  void patchMeshConfig() {
    if (Visible.of(() -> meshConfig().get()).value().isEmpty()) {
      return;
    }
    Map<String, Object> patch =
        Map.of(
            "spec",
            Map.of(
                "sidecar",
                Map.of("localProxyMode", OsmLabels.written(mesh.localProxyMode())),
                "traffic",
                Map.of("enablePermissiveTrafficPolicyMode", false, "enableEgress", false)));
    meshConfig()
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            client.getKubernetesSerialization().asJson(patch));
  }

  private Resource<GenericKubernetesResource> meshConfig() {
    return client
        .genericKubernetesResources(
            new ResourceDefinitionContext.Builder()
                .withGroup(metadata.configGroup())
                .withVersion(metadata.configVersion())
                .withKind("MeshConfig")
                .withPlural("meshconfigs")
                .withNamespaced(true)
                .build())
        .inNamespace(mesh.controlPlane())
        .withName(metadata.meshConfig());
  }

  private static OsmState.Config config(GenericKubernetesResource config) {
    return new OsmState.Config(
        Objects.requireNonNullElse(config.get("spec", "sidecar", "localProxyMode"), ""),
        isTrue(config.get("spec", "traffic", "enablePermissiveTrafficPolicyMode")),
        isTrue(config.get("spec", "traffic", "enableEgress")),
        ports(config.get("spec", "traffic", "inboundPortExclusionList")));
  }

  private static List<Integer> ports(@Nullable Object value) {
    return value instanceof List<?> ports
        ? ports.stream()
            .filter(Number.class::isInstance)
            .map(port -> ((Number) port).intValue())
            .toList()
        : List.of();
  }

  private static boolean isTrue(@Nullable Object value) {
    return Boolean.TRUE.equals(value);
  }

  private Visible<String> version() {
    return Visible.of(() ->
            client
                .apps()
                .deployments()
                .inNamespace(mesh.controlPlane())
                .withName(metadata.controller())
                .get())
        .map(deployment ->
            Objects.requireNonNullElse(
                    deployment.getMetadata().getLabels(), Map.<String, String>of())
                .getOrDefault(VERSION, ""));
  }

  private Visible<Boolean> injects() {
    return Visible.of(
            () -> client.admissionRegistration().v1().mutatingWebhookConfigurations().list())
        .map(list ->
            list.getItems().stream()
                .flatMap(configuration -> configuration.getWebhooks().stream())
                .anyMatch(this::injectsPods));
  }

  private boolean injectsPods(MutatingWebhook webhook) {
    return webhook.getClientConfig().getService() != null
        && mesh.controlPlane().equals(webhook.getClientConfig().getService().getNamespace())
        && webhook.getRules().stream().anyMatch(rule -> rule.getResources().contains("pods"));
  }

  private static OsmState.NamespaceMetadata labelled(Namespace namespace) {
    return new OsmState.NamespaceMetadata(
        Objects.requireNonNullElse(namespace.getMetadata().getLabels(), Map.of()),
        Objects.requireNonNullElse(namespace.getMetadata().getAnnotations(), Map.of()));
  }
}
