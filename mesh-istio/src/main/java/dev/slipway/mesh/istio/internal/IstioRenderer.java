package dev.slipway.mesh.istio.internal;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.render.library.Fabric8Versions;
import dev.slipway.kubernetes.mesh.ObservedPod;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.MeshRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.mesh.istio.DataPlane;
import dev.slipway.mesh.istio.Istio;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Renders strict mutual TLS, a default deny, and one policy for each group of allowed connections.
 * Loaded by {@link java.util.ServiceLoader}.
 *
 * <p>In a namespace that is created for the cluster, the default deny applies to all pods. In an
 * existing namespace it applies only to the cluster's own pods, since other applications can run
 * there.
 */
public final class IstioRenderer implements MeshRenderer<Istio> {
  /** Creates a renderer; called by {@link java.util.ServiceLoader}. */
  public IstioRenderer() {}

  @Override
  public Class<Istio> specType() {
    return Istio.class;
  }

  @Override
  public Stream<ServedKind> kinds() {
    return IstioResources.all();
  }

  @Override
  public Contribution contribute(Istio mesh, RenderContext context) {
    Fabric8Versions.require("istio-model");
    Contribution contribution = Contribution.of(Policies.of(mesh, context));
    WorkloadContribution podMetadata = WorkloadContribution.of(ofPods(mesh, context));
    for (WorkloadPlan workload : context.plan().workloads()) {
      contribution = contribution.with(workload.role(), podMetadata);
    }
    return contribution;
  }

  /**
   * Returns the objects for the time while pods join the mesh: servers accept plaintext and TLS
   * from every client, because pods outside the mesh have no identity that a policy could allow.
   */
  @Override
  public Stream<HasMetadata> whileJoining(Istio mesh, Stream<HasMetadata> objects) {
    return objects.flatMap(Policies::whileJoining);
  }

  /**
   * Returns the label that adds the pods of a namespace to the mesh.
   *
   * @see <a href="https://istio.io/latest/docs/setup/additional-setup/sidecar-injection/">Istio:
   *     sidecar injection</a>
   */
  @Override
  public Decoration ofNamespace(Istio mesh, String namespace, RenderContext context) {
    return new Decoration(joining(mesh), Map.of());
  }

  /**
   * Returns the label that adds pods to the mesh. There is only one, because several would be
   * ambiguous.
   */
  private static Map<String, String> joining(Istio mesh) {
    if (mesh.dataPlane() == DataPlane.AMBIENT) {
      return Map.of(IstioLabels.DATA_PLANE, IstioLabels.AMBIENT);
    }
    return mesh.revision()
        .map(revision -> Map.of(IstioLabels.REVISION, revision))
        .orElseGet(() -> Map.of(IstioLabels.INJECTION, "enabled"));
  }

  /**
   * Returns the labels and annotations of pods. In an existing namespace, which is not changed, the
   * pods' own labels add them to the mesh.
   */
  private static Decoration ofPods(Istio mesh, RenderContext context) {
    boolean shared = context.plan().spec().namespaces().existing();
    Map<String, String> labels = new TreeMap<>();
    Map<String, String> annotations = new TreeMap<>();
    if (mesh.dataPlane() == DataPlane.AMBIENT) {
      if (shared) {
        labels.put(IstioLabels.DATA_PLANE, IstioLabels.AMBIENT);
      }
      return new Decoration(labels, annotations);
    }
    if (shared) {
      labels.put(IstioLabels.INJECT, "true");
    }
    // The label is needed even if the namespace has it: a proxy keeps its control plane until its
    // pod restarts.
    mesh.revision().ifPresent(revision -> labels.put(IstioLabels.REVISION, revision));
    if (IstioLabels.requestsNativeSidecars(mesh, context.version())) {
      annotations.put(IstioLabels.NATIVE, "true");
    }
    // This setting has no effect on native sidecars. It is needed for versions of Istio without
    // them.
    annotations.put(IstioLabels.PROXY_CONFIG, json(ProxyConfig.ofServer()));
    // Without these annotations, a pod has the included and excluded ports of Istio's installation.
    // A port that bypasses its sidecar has neither encryption nor authorization.
    annotations.put(IstioLabels.INCLUDED_INBOUND, "*");
    annotations.put(IstioLabels.EXCLUDED_INBOUND, "");
    return new Decoration(labels, annotations);
  }

  @Override
  public Decoration ofCompanion(Istio mesh, CompanionPlan workload, RenderContext context) {
    return ofPods(mesh, context);
  }

  /**
   * Returns the labels that keep a pod out of the mesh. They cover both data planes, because the
   * namespace can use another one than the cluster.
   */
  @Override
  public Decoration ofStranger(Istio mesh, RenderContext context) {
    return new Decoration(
        Map.of(IstioLabels.INJECT, "false", IstioLabels.DATA_PLANE, "none"), Map.of());
  }

  private static String json(@Nullable Object value) {
    try {
      return new ObjectMapper().writeValueAsString(value);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException(
          "Slipway can't write Istio's proxy configuration as JSON.", e);
    }
  }

  @Override
  public Stream<MeshFinding> lint(Istio mesh, RenderContext context, List<HasMetadata> objects) {
    return new IstioLint(mesh, context, objects).findings();
  }

  @Override
  public Stream<MeshFinding> preflight(Istio mesh, RenderContext context, KubernetesClient client) {
    return mesh.skipsPreflight()
        ? Stream.of()
        : Preflight.findings(mesh, new IstioStateReader(mesh, client).read(context));
  }

  @Override
  public Stream<MeshFinding> afterCheck(
      Istio mesh, RenderContext context, KubernetesClient client) {
    List<ObservedPod> observed = new ArrayList<>();
    List<MeshFinding> bypassed = new ArrayList<>();
    for (WorkloadPlan workload : context.plan().workloads()) {
      List<Pod> pods = pods(workload, context, client);
      pods.forEach(pod -> observed.add(ObservedPod.of(pod)));
      BypassedPorts.findings(workload, pods).forEach(bypassed::add);
    }
    Stream<MeshFinding> outside =
        mesh.dataPlane() == DataPlane.AMBIENT
            ? Preflight.outsideAmbient(observed)
            : ObservedPod.withoutSidecar(
                observed,
                IstioLabels.SIDECAR,
                "check that the control plane injects sidecars for "
                    + joining(mesh)
                    + ". A pod without a persistent volume loses its data in a restart; if that is acceptable, restart the pod");
    return Stream.concat(
        mesh.skipsPreflight() ? outside.map(MeshFinding::asWarning) : outside, bypassed.stream());
  }

  private static List<Pod> pods(
      WorkloadPlan workload, RenderContext context, KubernetesClient client) {
    return client
        .pods()
        .inNamespace(context.namespace(workload.role()))
        .withLabels(context.selector(workload.role()))
        .list()
        .getItems();
  }
}
