package dev.slipway.core.planning.internal.check;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.model.StorageSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.problem.ProblemCode;

/** Checks that the metadata and the pods of a cluster with volumes are as safe as its data. */
final class DurabilityChecks {
  private DurabilityChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    if (!(inputs.facts() instanceof KubernetesFacts)) {
      return;
    }
    boolean brokersHaveVolumes =
        NodeStorage.of(inputs.spec().kafka()) instanceof StorageSpec.Persistent;
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          String place = role == NodeRole.CONTROLLER ? "kraft" : role.program();
          // Only named volumes show that a cluster is meant for production.
          if (nodes.storage() instanceof StorageSpec.Persistent) {
            checkRequests(place, role, nodes.resources(), problems);
          } else if (brokersHaveVolumes && nodes.storage() instanceof StorageSpec.Ephemeral) {
            problems.warning(
                ProblemCode.METADATA_WITHOUT_VOLUME,
                place + ".storage",
                "ephemeral",
                "The brokers have volumes, but the "
                    + plural(role)
                    + " have none. If their pods are lost together,"
                    + " the metadata is lost, and the"
                    + " brokers can't use their data.",
                "set "
                    + Option.STORAGE.with(Option.PERSISTENT)
                    + " for the "
                    + plural(role)
                    + " too, before the first deployment");
          }
        });
  }

  private static void checkRequests(
      String place, NodeRole role, ResourcesSpec resources, ProblemList problems) {
    boolean lacksMemory = resources.memory().isEmpty() && resources.memoryRequest().isEmpty();
    boolean lacksCpu = resources.cpu().isEmpty() && resources.cpuLimit().isEmpty();
    if (lacksMemory || lacksCpu) {
      problems.warning(
          ProblemCode.REQUESTS_MISSING,
          place + ".resources",
          lacksMemory ? "no memory" + (lacksCpu ? " and no cpu" : "") : "no cpu",
          "The "
              + plural(role)
              + " request no "
              + (lacksMemory ? "memory" + (lacksCpu ? " or CPU" : "") : "CPU")
              + ", so a busy Kubernetes node "
              + (lacksMemory ? "evicts them first." : "slows them down first."),
          "use " + Option.RESOURCES.having(Option.MEMORY.and(Option.CPU)));
    }
  }

  private static String plural(NodeRole role) {
    return role == NodeRole.ZOOKEEPER ? "ZooKeeper servers" : role.word() + "s";
  }
}
