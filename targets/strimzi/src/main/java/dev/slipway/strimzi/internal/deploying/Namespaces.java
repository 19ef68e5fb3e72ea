package dev.slipway.strimzi.internal.deploying;

import dev.slipway.core.model.ClusterSpec;
import dev.slipway.kubernetes.internal.call.observe.NamespaceContents;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.write.KubernetesWriter;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.strimzi.internal.resource.Kind;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Creates and deletes the namespace of a cluster, unless the specification calls it an existing
 * one.
 */
public record Namespaces(KubernetesWriter writer, ClusterSpec spec) {
  /** The annotation with the cluster for which a namespace was created. */
  private static final String CREATED_FOR = "slipway.dev/strimzi-cluster";

  public static Namespace render(ClusterSpec spec) {
    return new NamespaceBuilder()
        .withNewMetadata()
        .withName(spec.namespaces().kafka())
        .withLabels(spec.labels())
        .addToLabels(InternalLabels.MANAGED_BY, InternalLabels.SLIPWAY)
        .withAnnotations(spec.annotations())
        .addToAnnotations(CREATED_FOR, spec.name())
        .endMetadata()
        .build();
  }

  private Optional<Namespace> get() {
    String name = spec.namespaces().kafka();
    return ResourceClient.request(
        "get Namespace " + name,
        () -> Optional.ofNullable(writer.client().namespaces().withName(name).get()));
  }

  boolean isMissing() {
    return !spec.namespaces().existing() && get().isEmpty();
  }

  /** Waits until the namespace is gone, if it is being deleted. */
  void awaitDeletion(ProgressTracker tracker) {
    Namespace namespace = spec.namespaces().existing() ? null : get().orElse(null);
    if (namespace == null || !namespace.isMarkedForDeletion()) {
      return;
    }
    tracker.report(
        "namespace",
        "waiting until the earlier deletion of namespace "
            + spec.namespaces().kafka()
            + " has finished");
    Predicate<Namespace> isGone = now -> now == null || !now.isMarkedForDeletion();
    long limit = tracker.left().toMillis() + 1;
    ResourceClient.request(
        "wait for the deletion of Namespace " + spec.namespaces().kafka(),
        () ->
            writer
                .client()
                .resource(namespace)
                .waitUntilCondition(isGone, limit, TimeUnit.MILLISECONDS));
  }

  /** Creates the namespace if it is missing, and returns whether it was. */
  boolean create() {
    return isMissing()
        && ResourceClient.request(
            "create Namespace " + spec.namespaces().kafka(),
            () -> {
              try {
                writer.create(render(spec));
                return true;
              } catch (KubernetesClientException e) {
                if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
                  throw e;
                }
                return false;
              }
            });
  }

  /** Returns the namespace if it was created for the cluster, and isn't being deleted. */
  Optional<Namespace> findCreated() {
    return (spec.namespaces().existing() ? Optional.<Namespace>empty() : get())
        .filter(namespace ->
            !namespace.isMarkedForDeletion()
                && spec.name().equals(namespace.getMetadata().getAnnotations().get(CREATED_FOR)));
  }

  /**
   * Deletes the namespace if it was created for the cluster, and has no claims, workloads or other
   * clusters.
   */
  void deleteIfUnused(ResourceClient resources) {
    String name = spec.namespaces().kafka();
    Namespace namespace = findCreated().orElse(null);
    if (namespace == null || !resources.list(Kind.KAFKA).isEmpty()) {
      return;
    }
    // The garbage collector may not have deleted the operator's Deployments yet.
    NamespaceContents contents =
        new NamespaceContents(
            writer.client(),
            object ->
                object.getKind().equals("Deployment")
                    && spec.name()
                        .equals(object.getMetadata().getLabels().get("strimzi.io/cluster")));
    if (ResourceClient.request(
            "list the objects of Namespace " + name, () -> contents.ofOthers(name))
        .isEmpty()) {
      ResourceClient.request("delete Namespace " + name, () -> writer.delete(namespace));
    }
  }
}
