package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;
import java.util.ArrayList;
import java.util.List;

/** Checks that the metadata and the pods of a cluster with volumes are as safe as its data. */
final class DurabilityChecks {
  private DurabilityChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    if (!(inputs.facts() instanceof KubernetesFacts)) {
      return;
    }
    boolean brokersHaveVolumes = inputs.spec().kafka().storage() instanceof StorageSpec.Persistent;
    inputs
        .nodes()
        .forEach(
            (role, nodes) -> {
              String place = role == NodeRole.CONTROLLER ? "kraft" : role.program();
              if (nodes.storage() instanceof StorageSpec.Persistent) {
                requests(place, nodes.resources(), problems);
              } else if (brokersHaveVolumes) {
                problems.warning(
                    ProblemCode.METADATA_WITHOUT_VOLUME,
                    place + ".storage",
                    "ephemeral",
                    "volumes, as the brokers have: they can't use their data without the metadata",
                    "use storage(persistent(...))");
              }
            });
  }

  private static void requests(String place, ResourcesSpec resources, ProblemList problems) {
    List<String> missing = new ArrayList<>();
    if (resources.memory().isEmpty() && resources.memoryRequest().isEmpty()) {
      missing.add("memory");
    }
    if (resources.cpu().isEmpty() && resources.cpuLimit().isEmpty()) {
      missing.add("cpu");
    }
    if (!missing.isEmpty()) {
      problems.warning(
          ProblemCode.REQUESTS_MISSING,
          place + ".resources",
          "no " + String.join(" and no ", missing),
          "requests of both: a busy Kubernetes node evicts or slows down pods without them first",
          "use resources(r -> r.memory(...).cpu(...))");
    }
  }
}
