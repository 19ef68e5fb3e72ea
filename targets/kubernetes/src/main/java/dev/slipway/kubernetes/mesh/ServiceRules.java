package dev.slipway.kubernetes.mesh;

import static dev.slipway.kubernetes.mesh.RenderedObjects.all;
import static dev.slipway.kubernetes.mesh.RenderedObjects.named;

import dev.slipway.kubernetes.mesh.MeshLint.Opening;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/** Checks the Services and ports by which members of a mesh find each other. */
final class ServiceRules {
  private static final String PROTOCOL = "tcp";
  private static final String HEADLESS = "None";

  private final List<Service> services;
  private final List<RenderedWorkload> workloads;
  private final List<Opening> openings;
  private final List<MeshFinding> findings = new ArrayList<>();

  private ServiceRules(List<HasMetadata> objects, List<Opening> openings) {
    this.services = all(objects, Service.class);
    this.workloads = RenderedWorkload.all(objects);
    this.openings = openings;
  }

  /**
   * Returns all violations of these rules.
   *
   * @param openings the ports that the mesh's policies permit
   */
  static List<MeshFinding> findings(List<HasMetadata> objects, List<Opening> openings) {
    ServiceRules rules = new ServiceRules(objects, openings);
    rules.admitted();
    rules.services();
    for (RenderedWorkload workload : rules.workloads) {
      if (workload.object() instanceof StatefulSet set) {
        rules.governed(workload, String.valueOf(set.getSpec().getServiceName()));
      }
    }
    return rules.findings;
  }

  private void admitted() {
    for (Opening opening : openings) {
      if (opening.destinations().isEmpty()) {
        error(
            MeshCode.POLICY_PORT,
            opening.policy(),
            "port " + opening.port() + " of no workload",
            "a workload of this cluster",
            "use an existing workload in the policy");
      }
      for (RenderedWorkload workload : opening.destinations()) {
        if (!workload.ports().contains(opening.port())) {
          error(
              MeshCode.POLICY_PORT,
              opening.policy(),
              "port " + opening.port() + " of " + workload.named(),
              "a container port: " + workload.ports().stream().sorted().toList(),
              "use one of these ports in the policy");
        } else if (services.stream()
            .filter(service -> leadsTo(service, workload))
            .flatMap(service -> service.getSpec().getPorts().stream())
            .noneMatch(port -> target(port).equals(Optional.of(opening.port())))) {
          error(
              MeshCode.POLICY_PORT,
              opening.policy(),
              "port " + opening.port() + " of " + workload.named(),
              "a Service that declares the port: the client's sidecar supports no other",
              "declare the port in the headless Service");
        }
      }
    }
  }

  private void services() {
    for (Service service : services) {
      Set<Integer> targets = new HashSet<>();
      for (ServicePort port : service.getSpec().getPorts()) {
        protocol(service, port);
        Optional<Integer> target = target(port);
        if (target.isPresent() && !targets.add(target.get())) {
          error(
              MeshCode.TARGET_PORT_TWICE,
              named(service) + ".spec.ports[" + port.getName() + "]",
              "targetPort " + target.get(),
              "each target port once: Envoy rejects two equal filter chains",
              "remove one of them");
        }
        if (isHeadless(service) && !target.equals(Optional.of(port.getPort()))) {
          error(
              MeshCode.HEADLESS_SERVICE,
              named(service) + ".spec.ports[" + port.getName() + "]",
              port.getPort() + " -> " + target.map(Object::toString).orElse("a name"),
              "the same port and targetPort: clients connect to the pod's port",
              "give both the same number");
        }
      }
    }
  }

  private void protocol(Service service, ServicePort port) {
    if (!PROTOCOL.equals(port.getAppProtocol())
        || port.getName() == null
        || !port.getName().startsWith(PROTOCOL + "-")) {
      error(
          MeshCode.PORT_PROTOCOL,
          named(service) + ".spec.ports[" + port.getName() + "]",
          "appProtocol " + port.getAppProtocol(),
          "appProtocol tcp and a name that begins with tcp-",
          "set both; connections with HTTP or an unknown protocol fail");
    }
  }

  private void governed(RenderedWorkload workload, String governor) {
    List<Service> headless =
        services.stream()
            .filter(service -> isHeadless(service) && leadsTo(service, workload))
            .toList();
    Optional<Service> governing =
        headless.stream()
            .filter(service -> service.getMetadata().getName().equals(governor))
            .findFirst();
    if (governing.isEmpty()) {
      error(
          MeshCode.HEADLESS_SERVICE,
          workload.named() + ".spec.serviceName",
          governor,
          "the headless Service of these pods",
          "set its name");
    } else if (!Boolean.TRUE.equals(governing.get().getSpec().getPublishNotReadyAddresses())) {
      error(
          MeshCode.HEADLESS_SERVICE,
          named(governing.get()) + ".spec.publishNotReadyAddresses",
          String.valueOf(governing.get().getSpec().getPublishNotReadyAddresses()),
          "true: a mesh connects only to published pods, and these must connect to get ready",
          "set true");
    }
    Map<Integer, Service> first = new HashMap<>();
    for (Service service : headless) {
      for (ServicePort port : service.getSpec().getPorts()) {
        Service other = first.putIfAbsent(port.getPort(), service);
        if (other != null && !other.equals(service)) {
          error(
              MeshCode.HEADLESS_TWICE,
              named(service) + ".spec.ports[" + port.getName() + "]",
              port.getPort() + " of " + workload.named(),
              "one headless Service for a port, here " + named(other),
              "declare the port there only; Envoy rejects two filter chains for one address");
        }
      }
    }
  }

  private static boolean leadsTo(Service service, RenderedWorkload workload) {
    return Objects.equals(service.getMetadata().getNamespace(), workload.namespace())
        && !isOfOnePod(service)
        && workload.isSelectedBy(selector(service));
  }

  private static Map<String, String> selector(Service service) {
    return Objects.requireNonNullElse(service.getSpec().getSelector(), Map.of());
  }

  private static boolean isOfOnePod(Service service) {
    return selector(service).containsKey("statefulset.kubernetes.io/pod-name");
  }

  private static boolean isHeadless(Service service) {
    return HEADLESS.equals(service.getSpec().getClusterIP());
  }

  private static Optional<Integer> target(ServicePort port) {
    return port.getTargetPort() == null
        ? Optional.ofNullable(port.getPort())
        : Optional.ofNullable(port.getTargetPort().getIntVal());
  }

  private void error(MeshCode code, String place, String value, String expectation, String fix) {
    findings.add(MeshFinding.error(code, place, value, expectation, fix));
  }
}
