package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.compatibility.FormerPod;
import dev.slipway.kubernetes.internal.render.compatibility.StartDefaults;
import dev.slipway.kubernetes.internal.render.image.DynamicConfigParts;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.ArrayList;
import java.util.List;

/** Renders all objects of a plan, in their order, and applies the patches. */
public final class ManifestRenderer {
  private ManifestRenderer() {}

  /** Renders the manifests of a plan. The given patches follow those of the specification. */
  public static Manifests render(
      ClusterPlan plan, ServerVersion version, ProviderSource providers, Patches patches) {
    // A plan with a migration is one of its phases.
    return render(plan, version, providers, patches, plan.spec().migration().isEmpty());
  }

  /**
   * Renders the manifests of an intermediate stage of a change, like {@link #render(ClusterPlan,
   * ServerVersion, ProviderSource, Patches)}. The patches of the specification are applied as far
   * as the stage has their objects and fields.
   */
  public static Manifests renderStage(
      ClusterPlan plan, ServerVersion version, ProviderSource providers, Patches patches) {
    return render(plan, version, providers, patches, false);
  }

  private static Manifests render(
      ClusterPlan plan,
      ServerVersion version,
      ProviderSource providers,
      Patches patches,
      boolean isFinal) {
    RenderContext context = new RenderContext(plan, version);
    MeshDecorations mesh = MeshDecorations.of(context, providers);
    Contributions contributions = Contributions.of(context, mesh, providers);
    List<Workload> workloads = Workload.of(plan, contributions::to);
    List<HasMetadata> objects = new ArrayList<>();
    objects.addAll(NamespaceObjects.render(context, mesh));
    objects.add(OwnerObject.render(context, workloads, providers.json()));
    objects.addAll(AliasTrace.render(context));
    for (Workload workload : workloads) {
      objects.add(ServiceAccounts.render(workload, context));
      objects.add(ConfigObjects.render(workload, context));
      objects.addAll(ServiceObjects.render(workload, context));
      objects.add(PodDisruptionBudgets.render(workload, context));
      objects.add(StatefulSetObjects.render(workload, context));
    }
    objects.addAll(MonitoringObjects.render(context, mesh, providers));
    objects.addAll(NetworkPolicyObjects.render(context));
    new ContributionConflicts(context, workloads, contributions).orThrow(objects);
    objects.addAll(contributions.objects());
    ServiceDecorations services = ServiceDecorations.of(objects, mesh);
    objects.replaceAll(services::applyTo);
    KubernetesSerialization serialization = providers.serialization();
    List<HasMetadata> specified = SpecPatches.apply(plan, objects, serialization, isFinal);
    ObjectSizes.require(plan, specified);
    List<HasMetadata> stamped =
        ConfigHashes.stamped(
            PatchedFields.annotate(
                objects, patches.applyTo(specified, serialization), serialization),
            serialization,
            DynamicConfigParts.of(plan, DynamicSettings.of(plan)::include),
            new FormerPod(plan),
            ConfigObjects.incompleteFiles(workloads));
    StartDefaults.addTo(stamped, plan);
    return Manifests.of(plan.name(), stamped, ManifestHeader.of(plan, version), serialization)
        .explained(ManifestExplanation.of(context, workloads, contributions, mesh, services));
  }
}
