package dev.slipway.embedded.internal.process;

/** The place of a cluster in a JVM that can host other clusters too. */
interface SharedHost {
  /** Returns the channel to the nodes of the cluster. */
  NodeProcess process();

  /** Makes sure that a signal to the JVM reaches no other cluster. Returns false if it would. */
  boolean reserve();

  /** Ends the nodes. Their folder stays. */
  void release();

  /** Ends the nodes, before their folder is deleted. */
  void discard();

  /** Ends the nodes after a failure, or before their folder is moved. */
  void abandon();
}
