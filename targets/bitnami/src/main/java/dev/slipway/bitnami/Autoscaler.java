package dev.slipway.bitnami;

import dev.slipway.core.problem.Omission.Impact;
import dev.slipway.kubernetes.internal.call.session.PagedList;
import dev.slipway.kubernetes.manifest.Labels;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;

/** The kinds of autoscalers, which would go on changing a StatefulSet after its takeover. */
enum Autoscaler {
  HPA(
      "autoscaling",
      "HorizontalPodAutoscaler",
      "scaleTargetRef",
      "remove nodes without moving their data"),
  VPA("autoscaling.k8s.io", "VerticalPodAutoscaler", "targetRef", "override the resources of pods");

  private final String group;
  private final String kind;
  private final String target;
  private final String effect;

  Autoscaler(String group, String kind, String target, String effect) {
    this.group = group;
    this.kind = kind;
    this.target = target;
    this.effect = effect;
  }

  void check(KubernetesClient client, ChartNodes nodes, ReleaseFindings findings) {
    ResourceDefinitionContext definition =
        new ResourceDefinitionContext.Builder()
            .withGroup(group)
            .withVersion("v1")
            .withKind(kind)
            .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
            .withNamespaced(true)
            .build();
    check(
        () ->
            PagedList.of(
                client.genericKubernetesResources(definition).inNamespace(nodes.namespace())),
        nodes,
        findings);
  }

  void check(
      Supplier<List<GenericKubernetesResource>> list, ChartNodes nodes, ReleaseFindings findings) {
    try {
      for (GenericKubernetesResource autoscaler : list.get()) {
        if ("StatefulSet".equals(autoscaler.get("spec", target, "kind"))
            && nodes.name().equals(autoscaler.get("spec", target, "name"))
            && !"Off".equals(autoscaler.get("spec", "updatePolicy", "updateMode"))) {
          findings.refuse(
              nodes.place() + ", " + kind,
              autoscaler.getMetadata().getName(),
              "The autoscaler {value} could " + effect + ".",
              fix(nodes));
        }
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        findings.omit(
            Impact.DATA,
            "%ss in %s couldn't be checked, since the account may not list them; make sure that none targets the release"
                .formatted(kind, nodes.namespace()));
      } else if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }

  private String fix(ChartNodes nodes) {
    String component =
        nodes.set().getSpec().getSelector().getMatchLabels().getOrDefault(Labels.COMPONENT, "");
    if (!component.matches("broker|controller-eligible")) {
      return "delete the autoscaler";
    }
    String role = component.replace("-eligible", "");
    // Without the autoscaler, the chart sets the number of pods again.
    String count = this == HPA ? " and " + role + ".replicaCount=" + nodes.count() : "";
    return "upgrade the release with %s.autoscaling.%s.enabled=false%s, or delete the autoscaler if it isn't the chart's"
        .formatted(role, name().toLowerCase(Locale.ROOT), count);
  }
}
