package dev.slipway.mesh.osm.internal;

import static dev.slipway.kubernetes.spi.MeshFinding.error;

import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.internal.text.ShortList;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.kubernetes.mesh.Admission;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import dev.slipway.mesh.osm.OpenServiceMesh;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Checks the ports that a mesh excludes for all of its pods. The injector merges them with those of
 * each pod, and an excluded port has neither encryption nor authorization. The class sends no
 * requests.
 *
 * <p>All methods are pure functions.
 */
final class ExcludedPorts {
  private final OpenServiceMesh mesh;
  private final ClusterPlan plan;
  private final List<Integer> excluded;

  /**
   * Creates a check for a cluster.
   *
   * @param excluded the ports that the MeshConfig excludes
   */
  ExcludedPorts(OpenServiceMesh mesh, ClusterPlan plan, List<Integer> excluded) {
    this.mesh = mesh;
    this.plan = plan;
    this.excluded = excluded;
  }

  List<MeshFinding> findings() {
    List<MeshFinding> findings = new ArrayList<>();
    if (excluded.isEmpty()) {
      return findings;
    }
    Map<Party.Member, Set<Integer>> ports = ports();
    Set<Integer> ofMembers = new TreeSet<>();
    ports.forEach((member, its) -> {
      its.removeAll(plan.excludedPorts(member));
      ofMembers.addAll(its);
    });
    ofMembers.retainAll(excluded);
    if (!ofMembers.isEmpty()) {
      findings.add(
          finding(
              MeshCode.MESH_CONFIG,
              ofMembers,
              "The list excludes internal ports of the cluster from the mesh, so they have no mTLS or authorization: "
                  + ShortList.of(List.copyOf(ofMembers), ofMembers.size())
                  + ".",
              "remove these ports from the list, which affects the whole mesh."
                  + " A pod without a persistent volume loses its data in a restart; if that is acceptable, restart the pods that use the ports, one at a time"));
    }
    int maxPorts = mesh.rules().mostExcludedPorts().orElse(Integer.MAX_VALUE);
    if (ports.keySet().stream().anyMatch(member -> withOwn(member).size() > maxPorts)) {
      findings.add(
          finding(
              MeshCode.EXCLUDED_PORT,
              excluded.size() + " ports, besides those of listeners for external clients",
              "The list has "
                  + Quantities.count(excluded.size(), "port")
                  + ". With the ports of external listeners, a pod excludes more than "
                  + maxPorts
                  + ", the limit of one iptables rule.",
              "exclude fewer ports"));
    }
    return findings;
  }

  /**
   * Returns the ports at which mesh members listen, including those without planned connections.
   */
  private Map<Party.Member, Set<Integer>> ports() {
    Map<Party.Member, Set<Integer>> ports = new HashMap<>();
    for (WorkloadPlan workload : plan.workloads()) {
      ports.put(
          workload.party(),
          workload.ports().stream().map(PortPlan::number).collect(Collectors.toSet()));
    }
    for (Admission admission : Admission.of(plan.traffic())) {
      ports.computeIfAbsent(admission.to(), any -> new HashSet<>()).addAll(admission.ports());
    }
    return ports;
  }

  private Set<Integer> withOwn(Party.Member member) {
    Set<Integer> merged = new HashSet<>(plan.excludedPorts(member));
    merged.addAll(excluded);
    return merged;
  }

  private MeshFinding finding(MeshCode code, Object value, String expectation, String fix) {
    return error(
        code,
        "MeshConfig "
            + mesh.controlPlane()
            + "/"
            + OsmLabels.of(mesh).meshConfig()
            + ".spec.traffic.inboundPortExclusionList",
        value,
        expectation,
        fix);
  }
}
