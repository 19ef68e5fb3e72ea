package dev.slipway.kubernetes.render;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.kubernetes.internal.render.ManifestRenderer;
import dev.slipway.kubernetes.manifest.Manifests;
import dev.slipway.kubernetes.manifest.Patches;
import dev.slipway.kubernetes.manifest.ServerVersion;
import dev.slipway.kubernetes.spi.ProviderSource;

/**
 * Renders a plan as Kubernetes objects. This is a pure function: the same arguments give the same
 * manifests.
 */
public final class KubernetesRenderer {
  private KubernetesRenderer() {}

  /**
   * Renders the manifests of a plan.
   *
   * @param plan the plan, made with the facts of a Kubernetes cluster; if it is not {@linkplain
   *     ClusterPlan#complete() complete}, the configuration files of nodes whose address is unknown
   *     are left out, and no pod starts without its file
   * @param version the version of the API server
   * @param providers the renderers of exposures and meshes
   * @throws dev.slipway.core.problem.MissingProviderException if an exposure or the mesh has no
   *     renderer
   * @throws dev.slipway.kubernetes.spi.ContributionException if their contributions contradict each
   *     other
   * @throws dev.slipway.core.problem.InvalidPlanException if a patch of the specification is
   *     invalid
   */
  public static Manifests render(
      ClusterPlan plan, ServerVersion version, ProviderSource providers) {
    return render(plan, version, providers, Patches.none());
  }

  /**
   * Renders the manifests of a plan and applies patches to them.
   *
   * @param plan the plan, made with the facts of a Kubernetes cluster; if it is not {@linkplain
   *     ClusterPlan#complete() complete}, the configuration files of nodes whose address is unknown
   *     are left out, and no pod starts without its file
   * @param version the version of the API server
   * @param providers the renderers of exposures and meshes
   * @param patches the changes to the rendered objects, after the patches of the specification
   * @throws dev.slipway.core.problem.MissingProviderException if an exposure or the mesh has no
   *     renderer
   * @throws dev.slipway.kubernetes.spi.ContributionException if their contributions contradict each
   *     other
   * @throws dev.slipway.core.problem.InvalidPlanException if a patch of the specification is
   *     invalid
   * @throws IllegalArgumentException if no object matches one of the given patches
   */
  public static Manifests render(
      ClusterPlan plan, ServerVersion version, ProviderSource providers, Patches patches) {
    return ManifestRenderer.render(plan, version, providers, patches);
  }
}
