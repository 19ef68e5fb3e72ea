package dev.slipway.kubernetes.mesh;

import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.Namespace;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Reads the namespaces that existed before the cluster. Only their owners may change their labels
 * and annotations.
 */
public final class ExistingNamespaces {
  private ExistingNamespaces() {}

  /**
   * Reads a property of each existing namespace. The result is sorted by the name of the namespace,
   * and empty if the namespaces were created for the cluster. Namespaces that the account may not
   * read are left out. Needs {@code get} of each namespace.
   */
  public static <T> Map<String, T> read(
      RenderContext context, KubernetesClient client, Function<Namespace, T> reader) {
    Map<String, T> seen = new TreeMap<>();
    if (context.plan().spec().namespaces().existing()) {
      context.plan().workloads().stream()
          .map(WorkloadPlan::role)
          .map(context::namespace)
          .forEach(name ->
              Visible.of(() -> client.namespaces().withName(name).get())
                  .value()
                  .ifPresent(namespace -> seen.put(name, reader.apply(namespace))));
    }
    return seen;
  }
}
