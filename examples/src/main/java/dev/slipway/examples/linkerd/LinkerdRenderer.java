package dev.slipway.examples.linkerd;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.mesh.MeshLint;
import dev.slipway.kubernetes.mesh.ObservedPod;
import dev.slipway.kubernetes.mesh.RenderedWorkload;
import dev.slipway.kubernetes.mesh.Visible;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.MeshRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Adds the pods of a cluster to Linkerd, and denies all connections that the plan doesn't have. */
public final class LinkerdRenderer implements MeshRenderer<Linkerd> {
  private static final String INJECT = "linkerd.io/inject";

  /** Creates the renderer; called by {@link java.util.ServiceLoader}. */
  public LinkerdRenderer() {}

  @Override
  public Class<Linkerd> specType() {
    return Linkerd.class;
  }

  @Override
  public Stream<ServedKind> kinds() {
    return Stream.of(
        LinkerdPolicies.SERVER, LinkerdPolicies.AUTHENTICATION, LinkerdPolicies.AUTHORIZATION);
  }

  @Override
  public Contribution contribute(Linkerd mesh, RenderContext context) {
    Contribution contribution = Contribution.of(new LinkerdPolicies(context).render());
    for (WorkloadPlan workload : context.plan().workloads()) {
      contribution = contribution.with(workload.role(), WorkloadContribution.of(injection()));
    }
    return contribution;
  }

  private static Decoration injection() {
    return new Decoration(
        Map.of(), Map.of(INJECT, "enabled", "config.linkerd.io/default-inbound-policy", "deny"));
  }

  @Override
  public Decoration ofCompanion(Linkerd mesh, CompanionPlan workload, RenderContext context) {
    return injection();
  }

  @Override
  public Decoration ofStranger(Linkerd mesh, RenderContext context) {
    return new Decoration(Map.of(), Map.of(INJECT, "disabled"));
  }

  /** Disables the protocol detection of the clients' proxies for Kafka and ZooKeeper. */
  @Override
  public Decoration ofService(Linkerd mesh, Service service, RenderContext context) {
    String component = service.getMetadata().getLabels().get(Labels.COMPONENT);
    if (context.plan().companions().stream()
        .anyMatch(monitoring -> monitoring.role().word().equals(component))) {
      return Decoration.none();
    }
    List<String> ports =
        service.getSpec().getPorts().stream().map(port -> port.getPort().toString()).toList();
    return new Decoration(
        Map.of(), Map.of("config.linkerd.io/opaque-ports", String.join(",", ports)));
  }

  /** Admits all clients, since pods without a proxy have no identity. */
  @Override
  public Stream<HasMetadata> whileJoining(Linkerd mesh, Stream<HasMetadata> objects) {
    return objects.map(LinkerdPolicies::admitAll);
  }

  @Override
  public Stream<MeshFinding> lint(Linkerd mesh, RenderContext context, List<HasMetadata> objects) {
    return Stream.concat(
        MeshLint.findings(context, objects, List.of()),
        RenderedWorkload.all(objects).stream().flatMap(LinkerdRenderer::skippedTraffic));
  }

  private static Stream<MeshFinding> skippedTraffic(RenderedWorkload workload) {
    return workload.annotations().keySet().stream()
        .filter(key -> key.startsWith("config.linkerd.io/skip-"))
        .sorted()
        .map(key ->
            MeshFinding.warning(
                MeshCode.OTHER,
                workload.named(),
                "annotation " + key,
                "The annotation " + key + " lets traffic bypass the proxy, without mTLS.",
                "remove the annotation"));
  }

  @Override
  public Stream<MeshFinding> preflight(
      Linkerd mesh, RenderContext context, KubernetesClient client) {
    var config = client.configMaps().inNamespace(mesh.controlPlane()).withName("linkerd-config");
    if (!Visible.of(config::get).isAbsent()) {
      return Stream.of();
    }
    return Stream.of(
        MeshFinding.error(
            MeshCode.MESH_MISSING,
            "Namespace " + mesh.controlPlane(),
            "no ConfigMap linkerd-config",
            "Linkerd is not installed here: the ConfigMap linkerd-config is missing.",
            "run 'linkerd install', or set the namespace of the control plane"));
  }

  @Override
  public Stream<MeshFinding> afterCheck(
      Linkerd mesh, RenderContext context, KubernetesClient client) {
    List<ObservedPod> pods = ObservedPod.of(context, client);
    return ObservedPod.withoutSidecar(
        pods,
        "linkerd-proxy",
        "run 'linkerd check'. A pod without a persistent volume loses its data in a restart; if that is acceptable, restart the pod");
  }
}
