package dev.slipway.kubernetes.internal.render.image;

import dev.slipway.kubernetes.manifest.ServerVersion;
import io.fabric8.kubernetes.api.model.Probe;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The startup and readiness probes of a node. They don't start a JVM.
 *
 * <p>Each probe is a process that repeats its request until the node serves or a time limit ends.
 * So readiness is detected within a fifth of a second, although the kubelet starts few processes,
 * which are expensive in containers.
 *
 * <p>No probe stops a node: a node that recovers its log, or a server that waits for its quorum,
 * would only start again from the beginning. There is no liveness probe, and the startup probe
 * fails only after a day or more. A JVM that can't continue exits by itself. The deployment reports
 * the reason why a node is not ready.
 *
 * @see <a href="https://github.com/kubernetes/kubernetes/issues/82440">the cost of probes that run
 *     commands</a>
 */
public final class Probes {
  private static final int RETRY_SECONDS = 5;
  // A command ends by itself within ten seconds. One that starts late proves nothing about its
  // node.
  private static final int TIMEOUT_SECONDS = 30;
  private static final int STARTUP_PERIOD_SECONDS = 1;
  private static final int STARTUP_FAILURES = 86_400;
  private static final int READINESS_PERIOD_SECONDS = 10;

  private final String command;
  private final boolean probesReadinessAtOnce;

  /**
   * Creates the probes of a node.
   *
   * @param command the commands from {@link ImageEntrypoint#probeCommand}
   */
  public Probes(String command, ServerVersion version) {
    // SECONDS changes with the seconds of the clock, so its first second may be short. Hence the
    // comparison allows one more.
    this.command =
        "ask() { "
            + command
            + "; }; until ask 2>/dev/null; do ((SECONDS <= "
            + RETRY_SECONDS
            + ")) || { echo \"$why\"; exit 1; }; sleep 0.2; done";
    this.probesReadinessAtOnce = version.atLeast(1, 22);
  }

  /**
   * Returns the startup probe; null before Kubernetes 1.22. There the first readiness probe follows
   * up to a whole period after the startup probe has succeeded, and nothing but readiness depends
   * on the startup probe.
   *
   * @see <a href="https://github.com/kubernetes/kubernetes/pull/101738">the change in Kubernetes
   *     1.22</a>
   */
  public @Nullable Probe startup() {
    return probesReadinessAtOnce ? probe(STARTUP_PERIOD_SECONDS, STARTUP_FAILURES) : null;
  }

  /**
   * Returns the readiness probe. Without a startup probe, its period equals the time limit of the
   * command, so that the next command begins when one ends.
   */
  public Probe readiness() {
    return probe(probesReadinessAtOnce ? READINESS_PERIOD_SECONDS : RETRY_SECONDS, 1);
  }

  private Probe probe(int period, int failures) {
    return new ProbeBuilder()
        .withNewExec()
        .withCommand("bash", "-c", command)
        .endExec()
        .withPeriodSeconds(period)
        .withFailureThreshold(failures)
        .withTimeoutSeconds(TIMEOUT_SECONDS)
        .build();
  }
}
