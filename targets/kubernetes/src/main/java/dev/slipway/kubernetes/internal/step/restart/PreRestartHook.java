package dev.slipway.kubernetes.internal.step.restart;

import dev.slipway.core.plan.NodePlan;
import dev.slipway.core.plan.WorkloadPlan;
import java.util.Map;

/** Actions before restarts, which protect data that only one node has. */
public interface PreRestartHook {
  /** No actions, for nodes that have no partitions and are about to be removed. */
  PreRestartHook NONE =
      new PreRestartHook() {
        @Override
        public void beforeRestart(WorkloadPlan workload) {}

        @Override
        public Map<NodePlan, String> unreachableOthers(NodePlan node) {
          return Map.of();
        }

        @Override
        public void whileDelayed(NodePlan node) {}

        @Override
        public void runRestart(NodePlan node, Runnable restart) {
          restart.run();
        }
      };

  /** Prepares the restart of a node that serves, such as by copying partitions to other brokers. */
  void beforeRestart(WorkloadPlan workload);

  /** Returns the other nodes that the clients of this one can't reach, each with the reason. */
  Map<NodePlan, String> unreachableOthers(NodePlan node);

  /** Runs repeatedly while the state of other nodes delays the restart of this one. */
  void whileDelayed(NodePlan node);

  /** Prepares this node, runs its restart, and returns when clients can reach it as before. */
  void runRestart(NodePlan node, Runnable restart);
}
