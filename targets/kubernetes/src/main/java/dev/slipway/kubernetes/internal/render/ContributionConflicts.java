package dev.slipway.kubernetes.internal.render;

import dev.slipway.core.facts.ServedKind;
import dev.slipway.core.internal.plan.ClientNamespaces;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.internal.render.Contributions.Part;
import dev.slipway.kubernetes.internal.render.FieldConflicts.Claim;
import dev.slipway.kubernetes.internal.render.image.ImageEntrypoint;
import dev.slipway.kubernetes.internal.render.image.Workload;
import dev.slipway.kubernetes.internal.render.label.InternalLabels;
import dev.slipway.kubernetes.manifest.Labels;
import dev.slipway.kubernetes.mesh.RenderedObjects;
import dev.slipway.kubernetes.spi.ContributionException;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.kubernetes.spi.WorkloadContribution;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds contributions that can't be rendered: those that contradict each other, and objects that
 * Slipway could not find again to remove them.
 */
final class ContributionConflicts {
  private static final String SLIPWAY = "Slipway";
  private static final String USER = "the specification";

  private final RenderContext context;
  private final List<Workload> workloads;
  private final Contributions contributions;

  ContributionConflicts(
      RenderContext context, List<Workload> workloads, Contributions contributions) {
    this.context = context;
    this.workloads = workloads;
    this.contributions = contributions;
  }

  /**
   * Throws an exception if there are conflicts.
   *
   * @param own Slipway's own objects
   * @throws ContributionException if there are any
   */
  void orThrow(Collection<HasMetadata> own) {
    List<String> found = new ArrayList<>();
    workloads.forEach(workload -> ofPods(workload).forEach(found::add));
    FieldConflicts objects = new FieldConflicts();
    objects.add(SLIPWAY, own.stream().map(ContributionConflicts::object));
    for (Part part : contributions.parts()) {
      objects.add(part.by(), part.added().objects().stream().map(ContributionConflicts::object));
      part.added().objects().forEach(object -> notFoundAgain(part, object).forEach(found::add));
    }
    objects.conflicts().forEach(found::add);
    if (!found.isEmpty()) {
      throw new ContributionException(context.plan().name(), found);
    }
  }

  private Stream<String> ofPods(Workload workload) {
    if (workload.added().equals(WorkloadContribution.none())) {
      return Stream.of();
    }
    FieldConflicts claims = new FieldConflicts();
    claims.add(SLIPWAY, PodFieldConflicts.ofSlipway(workload, context));
    claims.add(USER, PodFieldConflicts.ofUser(workload, context));
    List<String> impossible = new ArrayList<>();
    Set<String> ports =
        Stream.concat(workload.plan().ports().stream(), workload.added().ports().stream())
            .map(PortPlan::name)
            .collect(Collectors.toCollection(TreeSet::new));
    for (Part part : contributions.parts()) {
      WorkloadContribution added = part.added().to(workload.role());
      claims.add(part.by(), PodFieldConflicts.of(added));
      added.hostPorts().keySet().stream()
          .filter(port -> !ports.contains(port))
          .forEach(port ->
              impossible.add(
                  "host port of "
                      + port
                      + ": "
                      + part.by()
                      + " refers to a container port that does not exist. The ports are "
                      + String.join(", ", ports)
                      + "."));
      if (!added.arguments().isEmpty() && !ImageEntrypoint.of(workload).takesArguments()) {
        impossible.add(
            "arguments: "
                + part.by()
                + " adds '"
                + String.join(" ", added.arguments())
                + "', but the server accepts no arguments.");
      }
    }
    return Stream.concat(claims.conflicts(), impossible.stream())
        .map(line -> "pods of " + workload.name() + ", " + line);
  }

  private static Claim object(HasMetadata object) {
    return new Claim("object " + RenderedObjects.named(object), object, object.getApiVersion());
  }

  /**
   * Returns the reasons why Slipway would not find an object again. It searches by label, among
   * known kinds of objects, in the namespaces of the cluster.
   */
  private Stream<String> notFoundAgain(Part part, HasMetadata object) {
    Stream.Builder<String> why = Stream.builder();
    String place = "object " + RenderedObjects.named(object) + ", added by " + part.by() + ": ";
    ObjectMeta metadata = object.getMetadata();
    Map<String, String> labels = metadata.getLabels() == null ? Map.of() : metadata.getLabels();
    boolean alias = labels.containsKey(InternalLabels.ALIAS_OF);
    Set<ServedKind> kinds = alias ? Set.of(kind(Service.class)) : kinds(part);
    ServedKind kind = new ServedKind(object.getApiVersion(), object.getKind());
    if (!kinds.contains(kind)) {
      why.add(
          place
              + "kind "
              + kind
              + " (expected: "
              + (alias
                  ? "a Service, because the object is an alias for clients"
                  : "a kind that the renderer's kinds() returns")
              + ")");
    }
    Map<String, String> selector =
        alias ? context.aliasSelector() : Map.of(Labels.CLUSTER, context.plan().name());
    if (!labels.entrySet().containsAll(selector.entrySet())) {
      why.add(
          place
              + "the labels "
              + words(selector)
              + " are missing. Slipway needs them to find the object again.");
    }
    Collection<String> namespaces = alias ? ClientNamespaces.of(context.plan()) : ownNamespaces();
    if (metadata.getNamespace() == null || !namespaces.contains(metadata.getNamespace())) {
      why.add(
          place
              + "namespace "
              + metadata.getNamespace()
              + " (expected: "
              + (namespaces.isEmpty()
                  ? "a declared namespace of clients"
                  : "one of " + String.join(", ", namespaces))
              + ")");
    }
    return why.build();
  }

  private Set<ServedKind> kinds(Part part) {
    return Stream.concat(
            LightKinds.of(context.version()).stream().map(ContributionConflicts::kind),
            part.kinds().stream())
        .collect(Collectors.toSet());
  }

  private static ServedKind kind(Class<? extends HasMetadata> type) {
    return new ServedKind(HasMetadata.getApiVersion(type), HasMetadata.getKind(type));
  }

  private static String words(Map<String, String> labels) {
    return labels.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  private Set<String> ownNamespaces() {
    return context.plan().workloads().stream()
        .map(WorkloadPlan::role)
        .map(context::namespace)
        .collect(Collectors.toCollection(TreeSet::new));
  }
}
