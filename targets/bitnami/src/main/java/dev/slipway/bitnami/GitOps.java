package dev.slipway.bitnami;

import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A tool that applies a release again and again.
 *
 * @param owner the tool and its object
 * @param suspension the way to stop it
 * @param removal the way to make it forget the release
 */
record GitOps(String owner, String suspension, String removal) {
  /** The annotations with which these tools don't delete an object. */
  static final Map<String, String> KEEP =
      Map.of(
          "argocd.argoproj.io/sync-options",
          "Prune=false,Delete=false",
          "kustomize.toolkit.fluxcd.io/prune",
          "disabled");

  private static final String ARGO = "argocd.argoproj.io/";

  /** Checks whether such a tool tracks objects by this label or annotation. */
  static boolean isKey(String key) {
    return !KEEP.containsKey(key) && (key.startsWith(ARGO) || key.contains(".toolkit.fluxcd.io/"));
  }

  static List<GitOps> of(List<StatefulSet> sets) {
    return sets.stream()
        .map(StatefulSet::getMetadata)
        .flatMap(set ->
            Stream.of(
                argo(set),
                flux(set, "helm", "HelmRelease"),
                flux(set, "kustomize", "Kustomization")))
        .flatMap(Optional::stream)
        .distinct()
        .toList();
  }

  private static Optional<GitOps> argo(ObjectMeta set) {
    String id = set.getAnnotations().get(ARGO + "tracking-id");
    String name = id != null ? id.replaceFirst(":.*", "") : set.getLabels().get(ARGO + "instance");
    if (name == null
        && set.getManagedFields().stream()
            .anyMatch(entry -> entry.getManager().startsWith("argocd"))) {
      name = set.getLabels().get(InternalLabels.INSTANCE);
    }
    if (name == null) {
      return Optional.empty();
    }
    return Optional.of(
        new GitOps(
            "Argo CD, Application " + name,
            "run argocd app set " + name + " --sync-policy none, and don't sync it",
            "remove Kafka from the sources of the Argo CD Application %s before it syncs again; if it has nothing else, run argocd app delete %s --cascade=false"
                .formatted(name, name)));
  }

  private static Optional<GitOps> flux(ObjectMeta set, String group, String kind) {
    String prefix = group + ".toolkit.fluxcd.io/";
    String name = set.getLabels().get(prefix + "name");
    if (name == null) {
      return Optional.empty();
    }
    String namespace = set.getLabels().getOrDefault(prefix + "namespace", set.getNamespace());
    String object = kind + " " + namespace + "/" + name;
    return Optional.of(
        new GitOps(
            "Flux, " + object,
            "run flux suspend %s %s --namespace %s"
                .formatted(kind.toLowerCase(Locale.ROOT), name, namespace),
            "remove Kafka from the sources of Flux's "
                + object
                + " before you resume it; if it has nothing else, delete it while it is suspended"));
  }
}
