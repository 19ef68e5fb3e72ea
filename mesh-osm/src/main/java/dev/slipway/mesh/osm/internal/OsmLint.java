package dev.slipway.mesh.osm.internal;

import static dev.slipway.kubernetes.spi.MeshFinding.error;

import dev.slipway.kubernetes.mesh.MeshLint;
import dev.slipway.kubernetes.mesh.MeshLint.Opening;
import dev.slipway.kubernetes.mesh.RenderedObjects;
import dev.slipway.kubernetes.mesh.RenderedWorkload;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.RenderContext;
import dev.slipway.mesh.osm.OpenServiceMesh;
import dev.slipway.mesh.osm.internal.smi.SmiTcpRoute;
import dev.slipway.mesh.osm.internal.smi.TrafficTarget;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks rendered objects against the rules of Open Service Mesh. It sends no requests. All methods
 * are pure functions.
 */
final class OsmLint {
  private final OpenServiceMesh mesh;
  private final OsmLabels metadata;
  private final RenderContext context;
  private final List<HasMetadata> objects;
  private final List<MeshFinding> findings = new ArrayList<>();

  OsmLint(OpenServiceMesh mesh, RenderContext context, List<HasMetadata> objects) {
    this.mesh = mesh;
    this.metadata = OsmLabels.of(mesh);
    this.context = context;
    this.objects = objects;
  }

  Stream<MeshFinding> findings() {
    List<Opening> openings = new ArrayList<>();
    for (TrafficTarget target : RenderedObjects.all(objects, TrafficTarget.class)) {
      openings.addAll(checkTarget(target));
    }
    for (RenderedWorkload workload : RenderedWorkload.all(objects)) {
      checkProbes(workload);
      checkExcludedPorts(workload);
      checkBypasses(workload);
    }
    return Stream.concat(
        findings.stream(), MeshLint.findings(context, objects, List.copyOf(openings)));
  }

  /** Returns the ports that a traffic target opens, and adds findings for its errors. */
  private List<Opening> checkTarget(TrafficTarget target) {
    String place = RenderedObjects.named(target);
    TrafficTarget.Spec spec = target.getSpec();
    String namespace = target.getMetadata().getNamespace();
    if (!spec.destination().namespace().equals(namespace)) {
      reportTarget(
          place + ".spec.destination.namespace",
          spec.destination().namespace(),
          namespace + ", the namespace of the TrafficTarget",
          "put the TrafficTarget into the namespace of its destination, or the mesh ignores it");
    }
    if (spec.sources().isEmpty()) {
      reportTarget(
          place + ".spec.sources",
          "none",
          "The TrafficTarget has no sources, so it allows every client.",
          "remove the TrafficTarget, or set its sources");
    }
    if (spec.rules().isEmpty()) {
      reportTarget(
          place + ".spec.rules",
          "none",
          "The TrafficTarget has no route, so the mesh ignores it.",
          "remove the TrafficTarget, or add a TCPRoute to its rules");
    }
    List<RenderedWorkload> destinations =
        RenderedWorkload.all(objects).stream()
            .filter(workload ->
                workload.namespace().equals(spec.destination().namespace())
                    && workload.account().equals(spec.destination().name()))
            .toList();
    List<Opening> openings = new ArrayList<>();
    for (TrafficTarget.Rule rule : spec.rules()) {
      Optional<SmiTcpRoute> route = route(rule, namespace);
      if (!rule.kind().equals(TrafficTarget.Rule.TCP_ROUTE)) {
        reportTarget(
            place + ".spec.rules",
            rule.kind() + " " + rule.name(),
            "The rule refers to "
                + rule.kind()
                + " "
                + rule.name()
                + ". A UDPRoute disables the whole TrafficTarget, and an HTTPRouteGroup allows every port.",
            "refer to a TCPRoute");
      } else if (route.isEmpty()) {
        reportTarget(
            place + ".spec.rules",
            "TCPRoute " + rule.name() + ", which does not exist",
            "TCPRoute "
                + rule.name()
                + " does not exist in namespace "
                + namespace
                + ", so the mesh ignores the whole TrafficTarget.",
            "add the TCPRoute");
      } else if (route.get().getSpec().matches().ports().isEmpty()) {
        reportTarget(
            RenderedObjects.named(route.get()) + ".spec.matches.ports",
            "none",
            "The TCPRoute has no ports, so it allows every port.",
            "set the ports");
      } else {
        route
            .get()
            .getSpec()
            .matches()
            .ports()
            .forEach(port -> openings.add(new Opening(place, destinations, port)));
      }
    }
    return openings;
  }

  private Optional<SmiTcpRoute> route(TrafficTarget.Rule rule, String namespace) {
    return RenderedObjects.all(objects, SmiTcpRoute.class).stream()
        .filter(route ->
            route.getMetadata().getName().equals(rule.name())
                && route.getMetadata().getNamespace().equals(namespace))
        .findFirst();
  }

  private void checkProbes(RenderedWorkload workload) {
    workload
        .networkProbed()
        .forEach((kind, containers) -> {
          if (containers.size() > 1) {
            findings.add(
                error(
                    MeshCode.PROBE_TWICE,
                    workload.named(),
                    kind
                        + " probes of "
                        + containers.stream().map(Container::getName).sorted().toList(),
                    "The containers "
                        + containers.stream()
                            .map(Container::getName)
                            .sorted()
                            .collect(Collectors.joining(", "))
                        + " each have a "
                        + kind
                        + " probe over the network. The mesh redirects all these probes to the last container.",
                    "use exec probes in all containers but one"));
          }
        });
    for (Container container : workload.pod().getContainers()) {
      Stream.of(
              container.getLivenessProbe(),
              container.getReadinessProbe(),
              container.getStartupProbe())
          .filter(Objects::nonNull)
          .filter(probe -> probe.getGrpc() != null)
          .forEach(probe ->
              findings.add(
                  error(
                      MeshCode.PROBE_UNHANDLED,
                      workload.named() + "[" + container.getName() + "]",
                      "a gRPC probe",
                      "The container has a gRPC probe, which fails because the mesh rewrites only HTTP and TCP probes.",
                      "use an exec probe")));
    }
  }

  private void checkExcludedPorts(RenderedWorkload workload) {
    String list = workload.annotations().get(metadata.excludedInbound());
    if (list == null) {
      return;
    }
    String place =
        workload.named()
            + ".spec.template.metadata.annotations["
            + metadata.excludedInbound()
            + "]";
    Set<String> excluded = new HashSet<>(List.of(list.split("\\s*,\\s*", -1)));
    checkExcludedCount(place, excluded);
    checkUnplannedExclusions(workload, place, excluded);
    checkHeadlessPorts(workload, excluded);
  }

  private void checkExcludedCount(String place, Set<String> excluded) {
    int maxPorts = mesh.rules().mostExcludedPorts().orElse(Integer.MAX_VALUE);
    if (excluded.size() > maxPorts) {
      findings.add(
          error(
              MeshCode.EXCLUDED_PORT,
              place,
              excluded.size() + " ports",
              "at most " + maxPorts + ", the limit of one iptables rule",
              "exclude fewer ports"));
    }
  }

  private void checkUnplannedExclusions(
      RenderedWorkload workload, String place, Set<String> excluded) {
    Set<String> planned =
        MeshLint.member(workload, context).map(context.plan()::excludedPorts).stream()
            .flatMap(List::stream)
            .map(Object::toString)
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> unplanned = new TreeSet<>(excluded);
    unplanned.removeAll(planned);
    if (!unplanned.isEmpty()) {
      findings.add(
          error(
              MeshCode.EXCLUDED_PORT,
              place,
              String.join(", ", unplanned),
              "Internal ports are excluded from the mesh, so they have no mTLS or authorization: "
                  + String.join(", ", unplanned)
                  + ".",
              "remove these ports from the annotation; exclude only ports of external listeners"));
    }
  }

  /**
   * Checks that no excluded port belongs to a headless Service, because mesh members connect to its
   * pods directly.
   */
  private void checkHeadlessPorts(RenderedWorkload workload, Set<String> excluded) {
    for (Service service : RenderedObjects.all(objects, Service.class)) {
      if (!"None".equals(service.getSpec().getClusterIP())
          || !Objects.equals(service.getMetadata().getNamespace(), workload.namespace())
          || service.getSpec().getSelector() == null
          || !workload.isSelectedBy(service.getSpec().getSelector())) {
        continue;
      }
      for (ServicePort port : service.getSpec().getPorts()) {
        if (excluded.contains(String.valueOf(port.getPort()))) {
          findings.add(
              error(
                  MeshCode.EXCLUDED_PORT,
                  RenderedObjects.named(service) + ".spec.ports[" + port.getName() + "]",
                  port.getPort() + ", which is excluded",
                  "The headless Service declares port "
                      + port.getPort()
                      + ", which is excluded from the mesh."
                      + " Clients in the mesh would use mTLS for this port and fail.",
                  "declare the port only in the Services for external clients"));
        }
      }
    }
  }

  private void checkBypasses(RenderedWorkload workload) {
    MeshLint.initContainers(
            workload,
            "Init containers run before the sidecar starts, so pods in the mesh reject their connections.")
        .ifPresent(findings::add);
    MeshLint.scrapeAnnotations(
            workload,
            "The mesh overwrites these annotations if the namespace has "
                + metadata.metrics()
                + ".")
        .ifPresent(findings::add);
  }

  private void reportTarget(String place, String value, String expectation, String fix) {
    findings.add(error(MeshCode.TRAFFIC_TARGET, place, value, expectation, fix));
  }
}
