package dev.slipway.embedded.internal.process;

import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.RequestRefusedException;
import dev.slipway.embedded.internal.folder.DiskSpace;
import java.nio.file.Path;
import java.util.List;

/**
 * Thrown if a node does not start, does not stop, or ends unexpectedly. It has the last lines of
 * the node's log.
 */
public final class NodeFailure extends RuntimeException {

  /** The beginning of the reason that a child JVM gives for a request that Kafka has refused. */
  private static final String REFUSAL = RequestRefusedException.class.getSimpleName() + ": ";

  private final String nodeId;
  private final String reason;
  private final Path log;
  private final List<String> lastLines;
  private final boolean isOutOfMemory;

  NodeFailure(String nodeId, String reason, Path log) {
    this(nodeId, reason, log, false);
  }

  NodeFailure(String nodeId, String reason, Path log, boolean isOutOfMemory) {
    // Kafka's response has the whole reason of a refusal, and the log adds nothing to it.
    this(
        nodeId,
        reason,
        log,
        reason.startsWith(REFUSAL) ? List.of() : LogTail.of(log),
        isOutOfMemory);
  }

  private NodeFailure(
      String nodeId, String failure, Path log, List<String> lastLines, boolean isOutOfMemory) {
    this(
        nodeId,
        log,
        lastLines,
        DiskSpace.explain(failure, log.resolveSibling(""), lastLines),
        isOutOfMemory);
  }

  private NodeFailure(
      String nodeId, Path log, List<String> lastLines, String reason, boolean isOutOfMemory) {
    super(
        lastLines.isEmpty()
            ? "%s: %s%nlog: %s".formatted(nodeId, reason, log)
            : "%s: %s%nlast lines of %s:%n%s"
                .formatted(nodeId, reason, log, String.join(System.lineSeparator(), lastLines)));
    this.nodeId = nodeId;
    this.reason = reason;
    this.log = log;
    this.lastLines = lastLines;
    this.isOutOfMemory = isOutOfMemory;
    if (reason.startsWith(REFUSAL)) {
      initCause(new RequestRefusedException(reason.substring(REFUSAL.length())));
    }
  }

  /** Returns the code of a call that fails for this reason. */
  FailureCode code() {
    return reason.startsWith(REFUSAL) ? FailureCode.KAFKA_REFUSED : FailureCode.NODES_NOT_READY;
  }

  /** Returns the failure in the form that is reported to users. */
  public NotReadyException.NodeFailure reported() {
    return new NotReadyException.NodeFailure(nodeId, reason, log.toString(), lastLines);
  }

  /** Returns the name of the node, or of the child JVM if the failure belongs to no single node. */
  public String nodeId() {
    return nodeId;
  }

  /** Checks whether a running node has ended because it ran out of memory. */
  public boolean isOutOfMemory() {
    return isOutOfMemory;
  }

  public String reason() {
    return reason;
  }

  Path log() {
    return log;
  }

  List<String> lastLines() {
    return lastLines;
  }
}
