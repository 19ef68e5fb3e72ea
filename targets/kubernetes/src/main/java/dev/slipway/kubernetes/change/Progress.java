package dev.slipway.kubernetes.change;

import dev.slipway.core.internal.databind.JdkValue;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;

/**
 * An event of a running change.
 *
 * @param phase the current phase of the deployment
 * @param message the event, as a text for people. Its wording may change.
 * @param elapsed the time since the deployment began
 * @param cluster the cluster's name
 * @param namespace the namespace of its brokers
 * @param step the kind of the current step; empty while the change is planned or waits for its turn
 * @param severity whether the event needs attention
 */
public record Progress(
    String phase,
    String message,
    @JdkValue Duration elapsed,
    String cluster,
    String namespace,
    @JdkValue Optional<Step.Kind> step,
    Severity severity) {
  /**
   * Returns a line such as {@code 0:54 orders: restarting broker 2 of 3}. The namespace precedes
   * the cluster's name if they differ.
   */
  @Override
  public String toString() {
    String name =
        namespace.isEmpty() || namespace.equals(cluster) ? cluster : namespace + "/" + cluster;
    return clock()
        + " "
        + (cluster.isEmpty() ? "" : name + ": ")
        + (severity == Severity.WARNING ? "warning: " : "")
        + message;
  }

  private String clock() {
    return elapsed.toHours() == 0
        ? String.format(Locale.ROOT, "%d:%02d", elapsed.toMinutes(), elapsed.toSecondsPart())
        : String.format(
            Locale.ROOT,
            "%d:%02d:%02d",
            elapsed.toHours(),
            elapsed.toMinutesPart(),
            elapsed.toSecondsPart());
  }

  /** The severities of events. A failure is an exception, not an event. */
  public enum Severity {
    /** An expected event. */
    INFO,
    /** An event that the caller may not intend. The change continues. */
    WARNING
  }
}
