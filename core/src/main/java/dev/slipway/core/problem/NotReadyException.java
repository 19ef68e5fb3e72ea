package dev.slipway.core.problem;

import dev.slipway.core.internal.text.ShortList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An exception for clusters or nodes that don't start, or that don't reach another expected state
 * in time.
 */
public final class NotReadyException extends ProvisioningException {
  private static final long serialVersionUID = 1L;
  private static final int MAX_NAMED = 10;

  private final transient List<NodeFailure> failures;
  private final FailureCode code;

  /**
   * Creates an exception for a cluster.
   *
   * @param what the first line of the message, such as {@code Cluster 'orders' did not start within
   *     60 s}
   * @param failures the known facts about each affected node
   */
  public NotReadyException(FailureCode code, String what, List<NodeFailure> failures) {
    super(what + ShortList.lines("\n  - ", failures, MAX_NAMED));
    this.failures = List.copyOf(failures);
    this.code = Thread.currentThread().isInterrupted() ? FailureCode.INTERRUPTED : code;
  }

  /** Creates an exception with the kind of failure and a cause. */
  public NotReadyException(
      FailureCode code, String what, List<NodeFailure> failures, Throwable cause) {
    this(code, what, failures);
    initCause(cause);
  }

  @Override
  public FailureCode code() {
    return code;
  }

  /** Returns the known facts about each affected node. */
  public List<NodeFailure> failures() {
    return failures;
  }

  /**
   * The reason why a node isn't in the expected state.
   *
   * @param node the name of the node
   * @param reason the reason, as far as it is known
   * @param log the location of the node's log
   * @param lastLines the last lines of the log
   */
  public record NodeFailure(String node, String reason, String log, List<String> lastLines) {
    /** Copies the collection. */
    public NodeFailure {
      lastLines = List.copyOf(lastLines);
    }

    @Override
    public String toString() {
      return node
          + ": "
          + reason
          + "\n    log: "
          + log
          + lastLines.stream().map(line -> "\n      " + line).collect(Collectors.joining());
    }
  }
}
