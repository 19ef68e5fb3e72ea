package dev.slipway.core.internal.probe;

import dev.slipway.core.plan.PortPlan;

/**
 * The result of a plaintext connection from outside of the mesh to one port of one node.
 *
 * @param workload the name of the workload to which the node belongs
 * @param port the port
 * @param node the name of the node
 * @param met the outcome
 * @param detail the reason if the outcome is unknown; otherwise empty
 */
public record Plaintext(String workload, PortPlan port, String node, Met met, String detail) {
  /** The outcome of a connection attempt. */
  public enum Met {
    /** The server sent data. */
    ANSWERED,
    /**
     * The connection stayed open, and the server sent nothing. A server does so while it waits for
     * the rest of a request; a mesh that refuses the connection closes it.
     */
    HELD_OPEN,
    /** The connection failed, or was closed before the server sent data. */
    REFUSED,
    /** The attempt to connect timed out, as where a network drops packets. */
    UNREACHABLE,
    /** There was no attempt, or its outcome can't be determined. */
    UNKNOWN
  }
}
