package dev.slipway.core.plan;

import java.util.List;
import java.util.Optional;

/**
 * The monitoring of a cluster.
 *
 * @param targets the addresses that serve metrics
 * @param companions the monitoring workloads, such as Prometheus
 * @param operated whether objects for the Prometheus operator are created: the specification
 *     contains them, and the API server serves their kinds
 * @param rules the added rules of the JMX exporter; empty if there are none
 */
public record MonitoringPlan(
    List<MetricsTarget> targets,
    List<CompanionPlan> companions,
    boolean operated,
    Optional<String> rules) {
  /** The name of the port on which nodes serve their metrics. */
  public static final String PORT = "tcp-metrics";

  /** Copies the collections. */
  public MonitoringPlan {
    targets = List.copyOf(targets);
    companions = List.copyOf(companions);
  }

  /** Returns the monitoring workload with the given role, if there is one. */
  public Optional<CompanionPlan> companion(CompanionPlan.Role role) {
    return companions.stream().filter(workload -> workload.role() == role).findFirst();
  }
}
