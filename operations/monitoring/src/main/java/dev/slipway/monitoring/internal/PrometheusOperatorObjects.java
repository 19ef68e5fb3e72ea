package dev.slipway.monitoring.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Renders the objects for a Prometheus operator.
 *
 * @see <a href="https://prometheus-operator.dev/docs/api-reference/api/">Prometheus operator: API
 *     reference</a>
 */
final class PrometheusOperatorObjects {
  private static final String VERSION = "monitoring.coreos.com/v1";
  private static final ServedKind POD_MONITOR = new ServedKind(VERSION, "PodMonitor");
  private static final ServedKind RULE = new ServedKind(VERSION, "PrometheusRule");

  private PrometheusOperatorObjects() {}

  static Stream<ServedKind> kinds() {
    return Stream.of(POD_MONITOR, RULE);
  }

  static Stream<HasMetadata> render(RenderContext context) {
    return Stream.of(
        object(POD_MONITOR, monitor(context), context),
        object(RULE, new Alerts(context.plan()).groups(), context));
  }

  private static HasMetadata object(
      ServedKind kind, Map<String, Object> spec, RenderContext context) {
    GenericKubernetesResource object = new GenericKubernetesResource();
    object.setApiVersion(kind.apiVersion());
    object.setKind(kind.kind());
    object.setMetadata(context.metadata(NodeRole.BROKER, context.plan().name()));
    object.setAdditionalProperty("spec", spec);
    return object;
  }

  /**
   * Returns the spec of a PodMonitor for all pods of the cluster with a metrics port. It sets the
   * labels that Slipway's alerts need.
   */
  private static Map<String, Object> monitor(RenderContext context) {
    Map<String, Object> spec = new LinkedHashMap<>();
    spec.put("jobLabel", Labels.COMPONENT);
    spec.put(
        "namespaceSelector",
        Map.of(
            "matchNames",
            context.plan().workloads().stream()
                .map(WorkloadPlan::identity)
                .map(identity -> identity.namespace())
                .distinct()
                .toList()));
    spec.put("selector", Map.of("matchLabels", Map.of(Labels.CLUSTER, context.plan().name())));
    Map<String, Object> cluster = new LinkedHashMap<>();
    cluster.put("targetLabel", LabelSelector.CLUSTER);
    cluster.put("replacement", context.plan().name());
    Map<String, Object> endpoint = new LinkedHashMap<>();
    endpoint.put("port", MonitoringPlan.PORT);
    List<Map<String, Object>> relabelings = new ArrayList<>(List.of(cluster));
    if (context.plan().workloads().stream()
        .anyMatch(nodes -> !nodes.spec().layout().selectorLabels().isEmpty())) {
      // The label of the component may have any value then, but containers are named after their
      // role.
      relabelings.add(
          new TreeMap<>(
              Map.of(
                  "sourceLabels",
                  List.of("__meta_kubernetes_pod_container_name"),
                  "targetLabel",
                  "job")));
    }
    endpoint.put("relabelings", relabelings);
    spec.put("podMetricsEndpoints", List.of(endpoint));
    return spec;
  }
}
