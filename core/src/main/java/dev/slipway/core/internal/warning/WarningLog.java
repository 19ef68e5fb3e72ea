package dev.slipway.core.internal.warning;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Logs each warning of one deployment once, however often the deployment is planned. */
public final class WarningLog {
  /** The name of the logger on all targets. */
  public static final String LOGGER = "dev.slipway.warnings";

  private final Consumer<String> logger;
  private final Set<Subject> logged = new HashSet<>();

  /** Creates a log that passes its messages to a logger's method for warnings. */
  public WarningLog(Consumer<String> logger) {
    this.logger = logger;
  }

  /** Logs the warnings of a plan that earlier plans didn't have. */
  public void log(ClusterPlan plan) {
    log(plan.name(), plan.warnings());
  }

  /** Logs the new warnings among these problems. Errors are left to an exception. */
  public synchronized void log(String cluster, List<Problem> problems) {
    List<Problem> added =
        problems.stream()
            .filter(problem -> problem.severity() == Severity.WARNING)
            .filter(warning -> !logged.contains(Subject.of(warning)))
            .toList();
    added.forEach(warning -> logged.add(Subject.of(warning)));
    WarningTexts.of(added).forEach(text -> logger.accept("Cluster '" + cluster + "': " + text));
  }

  /** Identifies a warning without its value, which can have facts that change between plans. */
  private record Subject(ProblemCode code, String place) {
    static Subject of(Problem warning) {
      return new Subject(warning.code(), warning.place());
    }
  }
}
