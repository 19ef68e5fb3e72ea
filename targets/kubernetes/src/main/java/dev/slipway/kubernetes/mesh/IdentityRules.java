package dev.slipway.kubernetes.mesh;

import dev.slipway.core.plan.MeshPlan;
import dev.slipway.kubernetes.spi.MeshCode;
import dev.slipway.kubernetes.spi.MeshFinding;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Checks that each workload has its own identity in the mesh, which is its ServiceAccount. */
final class IdentityRules {
  private final MeshPlan mesh;
  private final List<RenderedWorkload> workloads;
  private final List<MeshFinding> findings = new ArrayList<>();

  private IdentityRules(List<HasMetadata> objects, MeshPlan mesh) {
    this.workloads = RenderedWorkload.all(objects);
    this.mesh = mesh;
  }

  /** Returns all violations of these rules. */
  static List<MeshFinding> findings(List<HasMetadata> objects, MeshPlan mesh) {
    IdentityRules rules = new IdentityRules(objects, mesh);
    rules.accounts();
    return rules.findings;
  }

  private void accounts() {
    Map<String, RenderedWorkload> first = new HashMap<>();
    for (RenderedWorkload workload : workloads) {
      String account = workload.account();
      String place = workload.named() + ".spec.template.spec.serviceAccountName";
      RenderedWorkload other = first.putIfAbsent(workload.namespace() + "/" + account, workload);
      if (account.equals(RenderedWorkload.DEFAULT_ACCOUNT)) {
        error(
            place,
            account,
            "its own ServiceAccount: all pods without one use default",
            "use another ServiceAccount");
      } else if (other != null) {
        error(
            place,
            account + ", also used by " + other.named(),
            "its own ServiceAccount: otherwise both have the same permissions",
            "give each workload a ServiceAccount");
      } else if (!mesh.rules().dotInIdentityAllowed() && account.indexOf('.') >= 0) {
        error(
            place,
            account,
            "a name without a dot, at which " + mesh.mesh().kind() + " splits identities",
            "use another ServiceAccount");
      }
    }
  }

  private void error(String place, String value, String expectation, String fix) {
    findings.add(MeshFinding.error(MeshCode.IDENTITY, place, value, expectation, fix));
  }
}
