package dev.slipway.core.internal.access;

import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.problem.InvalidPlanException;
import dev.slipway.core.problem.Problem;
import dev.slipway.core.problem.ProblemCode;
import dev.slipway.core.problem.Severity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Refuses load balancers that need no credentials and have no source ranges. The planner only warns
 * of them, since it also plans clusters that run so.
 */
public final class OpenLoadBalancers {
  private OpenLoadBalancers() {}

  /** Returns the problems of a new cluster, errors first, with such load balancers as errors. */
  public static List<Problem> asErrors(List<Problem> problems) {
    return asErrors(problems, place -> false);
  }

  /**
   * Refuses a plan that opens a load balancer.
   *
   * @param running returns the plan of the running cluster, if there is one
   * @throws InvalidPlanException unless each such port is already open in this way
   */
  public static void refuse(ClusterPlan next, Supplier<Optional<ClusterPlan>> running) {
    refuseUnless(
        next,
        place ->
            running.get().stream()
                .flatMap(plan -> PortAccess.of(plan).stream())
                .anyMatch(port -> port.place().equals(place) && port.isOpenLoadBalancer()));
  }

  /**
   * Refuses a plan that opens a load balancer.
   *
   * @param isOpen checks whether the port of a {@link PortAccess#place()} is already open in this
   *     way
   * @throws InvalidPlanException unless each such port is already open
   */
  public static void refuseUnless(ClusterPlan next, Predicate<String> isOpen) {
    List<Problem> problems =
        asErrors(
            next.warnings().stream()
                .filter(problem -> problem.severity() == Severity.WARNING)
                .toList(),
            isOpen);
    if (problems.stream().anyMatch(problem -> problem.severity() == Severity.ERROR)) {
      throw new InvalidPlanException(next.name(), next.target(), problems);
    }
  }

  private static List<Problem> asErrors(List<Problem> problems, Predicate<String> isOpen) {
    return problems.stream()
        .map(problem ->
            problem.code() == ProblemCode.OPEN_LOAD_BALANCER && !isOpen.test(problem.place())
                ? new Problem(
                    problem.code(),
                    Severity.ERROR,
                    problem.place(),
                    problem.value(),
                    problem.expectation(),
                    problem.fix())
                : problem)
        .sorted(Comparator.comparing(Problem::severity))
        .toList();
  }
}
