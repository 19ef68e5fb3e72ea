package dev.slipway.core.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.model.ConsumerLagSpec;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.PrometheusSpec;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.MetricsTarget;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.OfficialImages;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Plans the monitoring workloads and the metrics endpoints. */
final class MonitoringPlanner {
  private final PlanningContext inputs;
  private final KubernetesFacts facts;
  private final MonitoringSpec spec;

  private MonitoringPlanner(PlanningContext inputs, KubernetesFacts facts, MonitoringSpec spec) {
    this.inputs = inputs;
    this.facts = facts;
    this.spec = spec;
  }

  /** Returns the plan for monitoring; empty on the embedded target, which refuses or ignores it. */
  static Optional<MonitoringPlan> plan(PlanningContext inputs, List<WorkloadPlan> workloads) {
    return inputs.facts() instanceof KubernetesFacts facts
        ? inputs
            .monitoring()
            .map(spec -> new MonitoringPlanner(inputs, facts, spec).plan(workloads))
        : Optional.empty();
  }

  private MonitoringPlan plan(List<WorkloadPlan> workloads) {
    List<CompanionPlan> monitoringWorkloads = workloads();
    List<MetricsTarget> targets = new ArrayList<>();
    workloads.forEach(workload -> targets.addAll(nodes(workload)));
    monitoringWorkloads.stream()
        .filter(monitoringWorkload -> monitoringWorkload.role() == CompanionPlan.Role.LAG_EXPORTER)
        .forEach(exporter -> targets.add(lag(exporter)));
    return new MonitoringPlan(
        targets,
        monitoringWorkloads,
        spec.operator() && facts.prometheusOperator(),
        spec.rules().or(() -> spec.rulesConfigMap().flatMap(name -> facts.metricRules())));
  }

  private List<CompanionPlan> workloads() {
    List<CompanionPlan> monitoringWorkloads = new ArrayList<>();
    spec.consumerLag()
        .map(lag ->
            workload(
                CompanionPlan.Role.LAG_EXPORTER,
                lag.version(),
                image(lag),
                new PortPlan(MonitoringPlan.PORT, KubernetesPorts.LAG_EXPORTER, "metrics")))
        .ifPresent(monitoringWorkloads::add);
    spec.prometheus()
        .map(prometheus ->
            workload(
                CompanionPlan.Role.PROMETHEUS,
                prometheus.version(),
                image(prometheus),
                new PortPlan("tcp-web", KubernetesPorts.PROMETHEUS, "queries")))
        .ifPresent(monitoringWorkloads::add);
    return monitoringWorkloads;
  }

  private static String image(ConsumerLagSpec lag) {
    return lag.image().orElseGet(() -> OfficialImages.lagExporter(lag.version()));
  }

  private static String image(PrometheusSpec prometheus) {
    return prometheus.image().orElseGet(() -> OfficialImages.prometheus(prometheus.version()));
  }

  private CompanionPlan workload(
      CompanionPlan.Role role, String version, String image, PortPlan port) {
    return new CompanionPlan(
        role,
        inputs.names().monitoringWorkload(role),
        inputs.names().identity(role),
        version,
        image,
        port);
  }

  private static List<MetricsTarget> nodes(WorkloadPlan workload) {
    return workload.port(MonitoringPlan.PORT).stream()
        .flatMap(port ->
            workload.nodes().stream()
                .map(node ->
                    new MetricsTarget(
                        workload.role().word(),
                        node.name(),
                        new Endpoint(node.host(), port.number()),
                        proof(workload.role()))))
        .toList();
  }

  private static String proof(NodeRole role) {
    return switch (role) {
      case ZOOKEEPER -> "znode_count";
      case CONTROLLER -> "kafka_controller_kafkacontroller_activecontrollercount";
      case BROKER -> "kafka_server_replicamanager_partitioncount";
    };
  }

  private MetricsTarget lag(CompanionPlan exporter) {
    return new MetricsTarget(
        exporter.role().word(),
        exporter.name(),
        new Endpoint(
            exporter.name()
                + "."
                + exporter.identity().namespace()
                + ".svc."
                + facts.clusterDomain(),
            exporter.port().number()),
        "kafka_brokers");
  }
}
