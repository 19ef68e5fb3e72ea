package dev.slipway.kubernetes.internal.render;

import dev.slipway.kubernetes.mesh.RenderedObjects;
import dev.slipway.kubernetes.spi.Decoration;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The labels and annotations that a mesh adds to Services.
 *
 * @param byService the additions, by the kind, namespace and name of the Service
 */
record ServiceDecorations(Map<String, Decoration> byService) {
  static ServiceDecorations of(List<HasMetadata> objects, MeshDecorations mesh) {
    Map<String, Decoration> byService = new TreeMap<>();
    for (Service service : RenderedObjects.all(objects, Service.class)) {
      if (service.getSpec() != null && !"ExternalName".equals(service.getSpec().getType())) {
        Decoration requested = mesh.service(service);
        ObjectMeta own = service.getMetadata();
        byService.put(
            RenderedObjects.named(service),
            new Decoration(
                without(requested.labels(), own.getLabels()),
                without(requested.annotations(), own.getAnnotations())));
      }
    }
    return new ServiceDecorations(byService);
  }

  private static Map<String, String> without(
      Map<String, String> requested, @Nullable Map<String, String> existing) {
    Map<String, String> added = new TreeMap<>(requested);
    if (existing != null) {
      added.keySet().removeAll(existing.keySet());
    }
    return added;
  }

  /** Returns a copy of a Service with its additions, or the object itself if it has none. */
  HasMetadata applyTo(HasMetadata object) {
    Decoration added = byService.getOrDefault(RenderedObjects.named(object), Decoration.none());
    return object instanceof Service service && !added.equals(Decoration.none())
        ? service
            .edit()
            .editMetadata()
            .addToLabels(added.labels())
            .addToAnnotations(added.annotations())
            .endMetadata()
            .build()
        : object;
  }
}
