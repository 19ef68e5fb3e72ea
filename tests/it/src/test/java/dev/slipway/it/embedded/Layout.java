package dev.slipway.it.embedded;

import dev.slipway.embedded.EmbeddedTarget;
import dev.slipway.testing.TestGroup;
import java.util.List;

/** Layouts of processes: all nodes in one process, or one process per node. */
enum Layout {
  ONE_PROCESS,
  PROCESS_PER_NODE;

  /** Returns the layouts to test: one in normal builds, both with the group {@code thorough}. */
  static List<Layout> tested() {
    return TestGroup.THOROUGH.isSelected() ? List.of(values()) : List.of(ONE_PROCESS);
  }

  EmbeddedTarget target() {
    EmbeddedTarget target = EmbeddedTarget.create();
    return this == PROCESS_PER_NODE ? target.oneProcessPerNode() : target;
  }
}
