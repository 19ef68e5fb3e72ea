package dev.slipway.kubernetes.mesh;

import static dev.slipway.kubernetes.mesh.RenderedObjects.all;
import static dev.slipway.kubernetes.mesh.RenderedObjects.named;

import dev.slipway.core.internal.text.Expectations;
import dev.slipway.core.model.MeshRules;
import dev.slipway.core.plan.MeshPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.kubernetes.spi.RenderContext;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks rendered and patched objects by the rules that hold in every mesh. The module of a mesh
 * adds its own rules, and passes the ports that its policies permit. It does not access the
 * Kubernetes cluster.
 *
 * <p>All methods are pure functions.
 */
public final class MeshLint {
  private static final String SCRAPE = "prometheus.io/";

  private final RenderContext context;
  private final MeshPlan mesh;
  private final List<HasMetadata> objects;
  private final List<MeshFinding> findings = new ArrayList<>();

  private MeshLint(RenderContext context, MeshPlan mesh, List<HasMetadata> objects) {
    this.context = context;
    this.mesh = mesh;
    this.objects = objects;
  }

  /**
   * Returns all violations of the rules.
   *
   * @param context the context from which the objects were rendered; its plan has a mesh
   * @param objects the objects
   * @param openings the ports that the mesh's policies permit
   */
  public static Stream<MeshFinding> findings(
      RenderContext context, List<HasMetadata> objects, List<Opening> openings) {
    MeshLint lint = new MeshLint(context, context.plan().mesh().orElseThrow(), objects);
    lint.findings.addAll(ServiceRules.findings(objects, openings));
    lint.findings.addAll(IdentityRules.findings(objects, lint.mesh));
    lint.checkBindings();
    lint.checkReservedValues();
    return lint.findings.stream();
  }

  /**
   * A port of a workload that a policy permits.
   *
   * @param policy the policy, such as {@code TrafficTarget kafka/kafka-broker-clients}
   * @param destinations the workloads that the policy applies to
   * @param port the port of their pods
   */
  public record Opening(String policy, List<RenderedWorkload> destinations, int port) {
    /** Copies the list. */
    public Opening {
      destinations = List.copyOf(destinations);
    }
  }

  /**
   * Returns the member of the cluster that a workload belongs to; empty if a patch changed the
   * labels of its pods.
   */
  public static Optional<Party.Member> member(RenderedWorkload workload, RenderContext context) {
    return context.plan().members().stream()
        .filter(member -> workload.isSelectedBy(context.selector(member)))
        .findFirst();
  }

  /**
   * Returns a warning if the workload has init containers, which run before the sidecar does.
   *
   * @param because the expected value, or sentences that describe the consequence in this mesh
   */
  public static Optional<MeshFinding> initContainers(RenderedWorkload workload, String because) {
    List<String> names =
        workload.pod().getInitContainers().stream().map(Container::getName).toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            MeshFinding.warning(
                MeshCode.INIT_CONTAINER,
                workload.named(),
                "init containers " + names,
                withNames("init containers", names, because),
                "if an init container connects to pods in the mesh, move that work into the main container or out of the pod"));
  }

  /**
   * Returns a warning if the workload has annotations for metrics scrapers, which a mesh
   * overwrites.
   *
   * @param because the expected value, or sentences that describe the consequence in this mesh
   */
  public static Optional<MeshFinding> scrapeAnnotations(RenderedWorkload workload, String because) {
    List<String> keys =
        workload.annotations().keySet().stream()
            .filter(key -> key.startsWith(SCRAPE))
            .sorted()
            .toList();
    return keys.isEmpty()
        ? Optional.empty()
        : Optional.of(
            MeshFinding.warning(
                MeshCode.METRICS_ANNOTATION,
                workload.named() + ".spec.template.metadata.annotations",
                String.join(", ", keys),
                withNames("annotations", keys, because),
                "configure scrapers to find the metrics by Service"));
  }

  /** Adds the names to sentences, which are printed without the value of their finding. */
  private static String withNames(String what, List<String> names, String because) {
    return Expectations.isDescription(because)
        ? "The pods have " + what + " (" + String.join(", ", names) + "). " + because
        : because;
  }

  /**
   * Checks that ZooKeeper's quorum listens at the address to which sidecars deliver. Only
   * ConfigMaps are checked: files in a Secret are those of the planner.
   */
  private void checkBindings() {
    if (mesh.rules().delivery() != MeshRules.Delivery.LOOPBACK) {
      return;
    }
    String servers =
        context.plan().workload(NodeRole.ZOOKEEPER).map(workload -> workload.name()).orElse("");
    for (ConfigMap map : all(objects, ConfigMap.class)) {
      if (!map.getMetadata().getName().equals(servers)) {
        continue;
      }
      map.getData().entrySet().stream()
          .filter(file -> file.getKey().endsWith(".cfg"))
          .filter(file -> !file.getValue().contains("quorumListenOnAllIPs=true"))
          .forEach(file ->
              addError(
                  MeshCode.BIND_ADDRESS,
                  named(map) + ".data[" + file.getKey() + "]",
                  "the quorum listens only at the pod's address",
                  "ZooKeeper's quorum ports listen only at the pod's address, but the sidecar forwards traffic to 127.0.0.1.",
                  "set quorumListenOnAllIPs=true, or configure the mesh to forward traffic to the pod's address"));
    }
  }

  private void checkReservedValues() {
    for (RenderedWorkload workload : RenderedWorkload.all(objects)) {
      for (Integer port : workload.ports()) {
        if (mesh.rules().reservedPorts().contains(port)) {
          addError(
              MeshCode.RESERVED,
              workload.named(),
              "port " + port,
              "Port " + port + " is reserved for the containers of " + mesh.mesh().kind() + ".",
              "choose another port");
        }
      }
      PodSecurityContext security = workload.pod().getSecurityContext();
      Long user = security == null ? null : security.getRunAsUser();
      if (user != null
          && mesh.rules().reservedUid().isPresent()
          && user == mesh.rules().reservedUid().getAsInt()) {
        addError(
            MeshCode.RESERVED,
            workload.named(),
            "user id " + user,
            "The pods run with the sidecar's user id "
                + user
                + ", so their traffic bypasses the mesh.",
            "choose another user id");
      }
    }
  }

  private void addError(MeshCode code, String place, String value, String expectation, String fix) {
    findings.add(MeshFinding.error(code, place, value, expectation, fix));
  }
}
