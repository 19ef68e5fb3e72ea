package dev.slipway.quickstart;

import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ServerPlan;
import dev.slipway.core.probe.ProbeResult;
import dev.slipway.core.probe.VerificationReport;

/** A table of a cluster's nodes with their observed roles and planned addresses. */
final class TopologyTable {
  private final ClusterPlan plan;
  private final VerificationReport report;

  TopologyTable(ClusterPlan plan, VerificationReport report) {
    this.plan = plan;
    this.report = report;
  }

  @Override
  public String toString() {
    TextTable table = new TextTable();
    table.add("NODE", "ROLE", "INTERNAL ADDRESS", "EXTERNAL ADDRESS");
    for (ServerPlan server : plan.servers()) {
      String role = seen("role", server.name());
      table.add(server.name(), role, server.client(), "-");
    }
    String controller = seen("controller", "kafka");
    for (BrokerPlan broker : plan.brokers()) {
      table.add(
          broker.name(),
          controller.equals("broker " + broker.id()) ? "broker, controller" : "broker",
          broker.listener("CLIENT").advertised(),
          broker.listener("EXTERNAL").advertised());
    }
    return table.toString();
  }

  private String seen(String probe, String subject) {
    return report.results().stream()
        .filter(result -> result.probe().equals(probe) && result.subject().equals(subject))
        .map(ProbeResult::seen)
        .findFirst()
        .orElse("unknown");
  }
}
