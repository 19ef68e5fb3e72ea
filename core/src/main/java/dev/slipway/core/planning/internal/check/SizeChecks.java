package dev.slipway.core.planning.internal.check;

import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.text.PrintableText;
import dev.slipway.core.internal.text.Quantities;
import dev.slipway.core.model.DataSize;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PlacementSpec;
import dev.slipway.core.model.ResourcesSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.quorum.QuorumChecks;
import dev.slipway.core.problem.ProblemCode;

/** Checks the numbers of nodes, their topology spread, and their memory. */
public final class SizeChecks {
  private static final long BESIDES_HEAP = AmountChecks.BESIDES_HEAP.bytes();

  private SizeChecks() {}

  static void run(PlanningContext inputs, ProblemList problems) {
    inputs
        .nodes()
        .forEach((role, nodes) -> {
          checkCount(role, nodes, problems);
          checkSpread(role.program(), nodes.placement(), nodes.count(), problems);
          checkMemory(role.program(), nodes.resources(), problems);
        });
  }

  private static void checkCount(NodeRole role, NodeSpec nodes, ProblemList problems) {
    switch (role) {
      case ZOOKEEPER -> QuorumChecks.checkServers(nodes, problems);
      case CONTROLLER -> QuorumChecks.checkControllers("kraft.controllers", nodes, problems);
      case BROKER -> {}
    }
  }

  private static void checkSpread(
      String place, PlacementSpec placement, int nodes, ProblemList problems) {
    placement
        .spread()
        .filter(spread -> spread.minDomains() > nodes)
        .ifPresent(spread ->
            problems.error(
                ProblemCode.SPREAD_ABOVE_NODES,
                place + ".placement.spread",
                spread.minDomains() + " domains of " + spread.topologyKey(),
                Quantities.count(nodes, "pod")
                    + " can't be spread over "
                    + spread.minDomains()
                    + " domains of "
                    + PrintableText.of(spread.topologyKey())
                    + ".",
                "spread over at most "
                    + Quantities.count(nodes, "domain")
                    + ", or add "
                    + (place.equals("kafka") ? "brokers" : "members to the quorum")));
  }

  private static void checkMemory(String place, ResourcesSpec resources, ProblemList problems) {
    if (resources.heap().isEmpty() || resources.memory().isEmpty()) {
      return;
    }
    long heap = resources.heap().get().bytes();
    DataSize memory = resources.memory().get();
    if (memory.bytes() >= BESIDES_HEAP && heap > memory.bytes() - BESIDES_HEAP) {
      problems.error(
          ProblemCode.HEAP_ABOVE_MEMORY,
          place + ".resources.heap",
          resources.heap().get(),
          "at least 64Mi less than the memory of " + memory + ", or the kernel kills the process",
          memory.bytes() < 2 * BESIDES_HEAP
              ? "use " + Option.MEMORY.with(DataSize.mebibytes((heap >> 19) + 128).toString())
              : "use " + Option.HEAP.with(DataSize.mebibytes(memory.bytes() >> 21).toString()));
    }
  }
}
