package dev.slipway.kubernetes.internal.render;

import dev.slipway.kubernetes.internal.render.Contributions.Part;
import dev.slipway.kubernetes.internal.render.FieldConflicts.Claim;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.mesh.RenderedObjects;
import dev.slipway.kubernetes.spi.RenderContext;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Lists the source of each additional object and setting, by object and by kind of pod. */
final class ManifestExplanation {
  private final Map<String, Map<String, List<String>>> bySubject = new LinkedHashMap<>();

  private ManifestExplanation() {}

  static List<String> of(
      RenderContext context,
      List<Workload> workloads,
      Contributions contributions,
      MeshDecorations mesh,
      ServiceDecorations services) {
    ManifestExplanation explanation = new ManifestExplanation();
    for (String name : NamespaceObjects.names(context)) {
      explanation.addIfAny(
          "Namespace " + name, mesh.by(), PodFieldConflicts.ofMetadata(mesh.namespace(name)));
    }
    for (Part part : contributions.parts()) {
      part.added()
          .objects()
          .forEach(object -> explanation.add(RenderedObjects.named(object), part.by(), List.of()));
    }
    services
        .byService()
        .forEach((service, added) ->
            explanation.addIfAny(service, mesh.by(), PodFieldConflicts.ofMetadata(added)));
    for (Workload workload : workloads) {
      String subject = "pods of " + context.namespace(workload.role()) + "/" + workload.name();
      for (Part part : contributions.parts()) {
        explanation.addIfAny(
            subject, part.by(), PodFieldConflicts.of(part.added().to(workload.role())));
      }
    }
    return explanation.lines();
  }

  private void addIfAny(String subject, String by, Stream<Claim> claims) {
    List<String> added = claims.filter(claim -> !claim.implied()).map(Claim::toString).toList();
    if (!added.isEmpty()) {
      add(subject, by, added);
    }
  }

  private void add(String subject, String by, List<String> added) {
    bySubject
        .computeIfAbsent(subject, unknown -> new LinkedHashMap<>())
        .computeIfAbsent(by, unknown -> new ArrayList<>())
        .addAll(added);
  }

  private List<String> lines() {
    List<String> lines = new ArrayList<>();
    bySubject.forEach((subject, adders) -> {
      lines.add(subject);
      adders.forEach((by, added) -> {
        lines.add("  by " + by);
        added.forEach(line -> lines.add("    " + line));
      });
    });
    return lines;
  }
}
