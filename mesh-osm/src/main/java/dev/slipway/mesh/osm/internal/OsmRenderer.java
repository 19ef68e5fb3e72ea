package dev.slipway.mesh.osm.internal;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.mesh.Admission;
import dev.slipway.kubernetes.mesh.ObservedPod;
import dev.slipway.kubernetes.spi.Contribution;
import dev.slipway.kubernetes.spi.Decoration;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.MeshRenderer;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import dev.slipway.mesh.osm.OpenServiceMesh;
import dev.slipway.mesh.osm.internal.smi.SmiTcpRoute;
import dev.slipway.mesh.osm.internal.smi.TrafficTarget;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders a route and a traffic target for each group of allowed connections, in the namespace of
 * the destination. Loaded by {@link java.util.ServiceLoader}.
 */
public final class OsmRenderer implements MeshRenderer<OpenServiceMesh> {
  /** Creates a renderer; called by {@link java.util.ServiceLoader}. */
  public OsmRenderer() {
    OsmResources.acceptAlphaVersions();
  }

  @Override
  public Class<OpenServiceMesh> specType() {
    return OpenServiceMesh.class;
  }

  @Override
  public Stream<ServedKind> kinds() {
    return Stream.concat(
        OsmResources.all(),
        Stream.of(OpenServiceMesh.OSM, OpenServiceMesh.FSM).map(EgressPolicies::kind));
  }

  @Override
  public Contribution contribute(OpenServiceMesh mesh, RenderContext context) {
    Contribution contribution =
        Contribution.of(
            Stream.concat(
                Admission.of(context.plan().traffic()).stream()
                    // Ports for all clients are excluded from the mesh, because no policy can allow
                    // a
                    // client without an identity.
                    .filter(admission -> !admission.ofAnybody())
                    .flatMap(admission -> policy(admission, context)),
                EgressPolicies.of(mesh, context)));
    for (WorkloadPlan workload : context.plan().workloads()) {
      contribution =
          contribution.with(
              workload.role(),
              WorkloadContribution.of(withExcluded(workload.party(), mesh, context)));
    }
    return contribution;
  }

  private static Stream<HasMetadata> policy(Admission admission, RenderContext context) {
    String name = context.name(admission.to()) + "-" + admission.purpose();
    return Stream.of(
        SmiTcpRoute.of(context.metadata(admission.to(), name), admission.ports()),
        TrafficTarget.of(
            context.metadata(admission.to(), name),
            admission.to().identity(),
            name,
            admission.sources()));
  }

  /**
   * Returns the same labels and annotations that {@code osm namespace add} sets.
   *
   * @see <a
   *     href="https://release-v1-2.docs.openservicemesh.io/docs/guides/app_onboarding/namespaces/">OSM:
   *     namespaces</a>
   */
  @Override
  public Decoration ofNamespace(OpenServiceMesh mesh, String namespace, RenderContext context) {
    OsmLabels labels = OsmLabels.of(mesh);
    return new Decoration(
        Map.of(labels.monitoredBy(), mesh.name()), Map.of(labels.injection(), "enabled"));
  }

  @Override
  public Decoration ofCompanion(
      OpenServiceMesh mesh, CompanionPlan workload, RenderContext context) {
    return withExcluded(workload.party(), mesh, context);
  }

  /** Returns the annotation that excludes the ports for external clients from the mesh. */
  private static Decoration withExcluded(
      Party.Member member, OpenServiceMesh mesh, RenderContext context) {
    List<Integer> excluded = context.plan().excludedPorts(member);
    return excluded.isEmpty()
        ? Decoration.none()
        : new Decoration(
            Map.of(),
            Map.of(
                OsmLabels.of(mesh).excludedInbound(),
                excluded.stream().sorted().map(Object::toString).collect(Collectors.joining(","))));
  }

  @Override
  public Decoration ofStranger(OpenServiceMesh mesh, RenderContext context) {
    return new Decoration(Map.of(), Map.of(OsmLabels.of(mesh).injection(), "disabled"));
  }

  @Override
  public Stream<MeshFinding> lint(
      OpenServiceMesh mesh, RenderContext context, List<HasMetadata> objects) {
    return new OsmLint(mesh, context, objects).findings();
  }

  @Override
  public Stream<MeshFinding> preflight(
      OpenServiceMesh mesh, RenderContext context, KubernetesClient client) {
    return findings(mesh, context, client, true);
  }

  private static Stream<MeshFinding> findings(
      OpenServiceMesh mesh,
      RenderContext context,
      KubernetesClient client,
      boolean checksManagedFields) {
    if (mesh.skipsPreflight()) {
      return Stream.of();
    }
    OsmState observed = new OsmStateReader(mesh, client).read(context);
    List<Integer> excluded =
        observed.config().value().map(OsmState.Config::excludedInbound).orElse(List.of());
    return Stream.concat(
        Preflight.findings(mesh, observed)
            .filter(finding -> checksManagedFields || !Preflight.isOfManagedField(finding)),
        new ExcludedPorts(mesh, context.plan(), excluded).findings().stream());
  }

  @Override
  public Stream<MeshFinding> beforePrepare(
      OpenServiceMesh mesh, RenderContext context, KubernetesClient client) {
    return findings(mesh, context, client, !mesh.managesMeshConfig());
  }

  @Override
  public void prepare(OpenServiceMesh mesh, KubernetesClient client) {
    if (mesh.managesMeshConfig()) {
      new OsmStateReader(mesh, client).patchMeshConfig();
    }
  }

  @Override
  public Stream<MeshFinding> afterCheck(
      OpenServiceMesh mesh, RenderContext context, KubernetesClient client) {
    OsmLabels labels = OsmLabels.of(mesh);
    Stream<MeshFinding> outside =
        ObservedPod.withoutSidecar(
            ObservedPod.of(context, client),
            labels.sidecar(),
            "check that the pod's namespace has the label "
                + labels.monitoredBy()
                + ". A pod without a persistent volume loses its data in a restart; if that is acceptable, restart the pod");
    return mesh.skipsPreflight() ? outside.map(MeshFinding::asWarning) : outside;
  }
}
