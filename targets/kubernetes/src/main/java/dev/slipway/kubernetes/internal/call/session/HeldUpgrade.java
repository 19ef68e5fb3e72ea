package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.advice.Operation;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.FailureCode;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.ProvisioningException;
import dev.slipway.core.problem.Severity;
import dev.slipway.kubernetes.internal.call.state.ClusterState;
import dev.slipway.kubernetes.internal.call.state.StateField;
import dev.slipway.kubernetes.internal.call.state.StateValues;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Completes the advice for a cluster whose upgrade is held. Much advice ends with a deployment,
 * which would finalize that upgrade.
 */
public final class HeldUpgrade {

  private static final String FINDING = "An upgrade or a migration of this cluster is held.";

  private HeldUpgrade() {}

  /**
   * Returns a context that holds before finalizing if the target keeps the hold that a state has.
   */
  public static TargetContext keeping(TargetContext target, Optional<ClusterState> state) {
    return target.options().transition().keepsHold() && StateValues.of(state).read(StateField.HELD)
        ? holding(target)
        : target;
  }

  /** Returns a context that holds before finalizing. */
  public static TargetContext holding(TargetContext target) {
    return target.with(
        target.options().with(target.options().transition().holdingBeforeFinalizing()));
  }

  /** Returns the warning for a call that keeps a stored hold. */
  public static Problem kept() {
    return new Problem(
        ProblemCode.PART_SKIPPED,
        Severity.WARNING,
        "kafka.version",
        "",
        FINDING + " This call keeps the hold.",
        "only if the former version or ZooKeeper is no longer needed, deploy with "
            + Operation.FINALIZE);
  }

  /**
   * Returns the line that follows advice; empty if nothing is held, or if the target keeps the
   * hold.
   */
  public static String line(TargetContext target, Optional<ClusterState> state) {
    return state
        .filter(any -> !target.options().transition().keepsHold())
        .filter(read -> read.read(StateField.HELD))
        .map(held -> "\n  " + FINDING + " If you deploy, " + fix() + ".")
        .orElse("");
  }

  /**
   * Reports a warning about the hold at the end of a call whose other warnings may advise a
   * deployment.
   */
  public static void warn(List<Problem> others, TargetContext target) {
    if (others.stream().anyMatch(warning -> warning.code() == ProblemCode.PART_SKIPPED)
        && !read(target).isEmpty()) {
      target
          .skipped()
          .addAll(
              List.of(
                  new Problem(
                      ProblemCode.PART_SKIPPED,
                      Severity.WARNING,
                      "kafka.version",
                      "",
                      FINDING,
                      "if you deploy, " + fix())),
              target.begin());
    }
  }

  /** Returns warnings, followed by the one that {@link #warn} reports. */
  public static List<Problem> after(List<Problem> warnings, TargetContext target) {
    warn(warnings, target);
    return target.skipped().after(warnings).stream().distinct().toList();
  }

  /** Runs a call, and adds the {@link #line} to its failure. */
  public static <T> T advising(TargetContext target, Supplier<T> call) {
    try {
      return call.get();
    } catch (ApplyException | NotReadyException e) {
      String line = mayAdviseDeployment(e.code()) ? read(target) : "";
      throw line.isEmpty() || String.valueOf(e.getMessage()).contains(line) ? e : withLine(e, line);
    }
  }

  /** Checks a failure. After the others, the API server isn't asked again. */
  private static boolean mayAdviseDeployment(FailureCode code) {
    return switch (code) {
      case TARGET_UNAVAILABLE,
          API_SERVER_ERROR,
          UNAUTHORIZED,
          INTERRUPTED,
          NOT_FINISHED,
          NEWER_STATE,
          INVALID_SPECIFICATION ->
          false;
      default -> true;
    };
  }

  /** Reads the state, and returns its {@link #line}. */
  public static String read(TargetContext target) {
    try {
      return target.cluster().equals(ClusterRef.NONE)
          ? ""
          : line(target, target.cluster().state(target.client()));
    } catch (KubernetesClientException | ProvisioningException unreadable) {
      // A deployment couldn't read the state either.
      return "";
    }
  }

  private static ProvisioningException withLine(ProvisioningException failure, String line) {
    String message = String.valueOf(failure.getMessage());
    ProvisioningException copy;
    if (failure instanceof NotReadyException notReady) {
      int nodes =
          String.valueOf(
                  new NotReadyException(failure.code(), "", notReady.failures()).getMessage())
              .length();
      copy =
          new NotReadyException(
              failure.code(),
              message.substring(0, message.length() - nodes) + line,
              notReady.failures());
    } else {
      copy = new ApplyException(failure.code(), message + line);
    }
    copy.initCause(failure.getCause());
    copy.setStackTrace(failure.getStackTrace());
    Stream.of(failure.getSuppressed()).forEach(copy::addSuppressed);
    return copy;
  }

  private static String fix() {
    return "use " + Operation.HOLD_BEFORE_FINALIZING + ", unless you want to finalize it";
  }
}
