package dev.slipway.core.planning;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.user.KeyServer;
import dev.slipway.core.model.MonitoringSpec;
import dev.slipway.core.model.ServiceAccount;
import dev.slipway.core.plan.CompanionPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.ListenerPlan.Audience;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.plan.TrafficEdge.Reason;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.internal.address.ListenerPlanner;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.quorum.Quorum;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Lists the permitted connections: which peer may connect to which port. The list is empty on the
 * embedded target, where access can't be restricted.
 */
final class TrafficPlanner {
  private final PlanningContext inputs;
  private final List<ListenerPlan> listeners;
  private final Quorum quorum;
  private final List<WorkloadPlan> workloads;
  private final Optional<MonitoringPlan> monitoring;
  private final List<EntrancePlan> exposedPorts;
  private final List<TrafficEdge> edges = new ArrayList<>();
  private final Party.Nodes brokers;

  TrafficPlanner(
      PlanningContext inputs,
      List<ListenerPlan> listeners,
      Quorum quorum,
      List<WorkloadPlan> workloads,
      Optional<MonitoringPlan> monitoring,
      List<EntrancePlan> exposedPorts) {
    this.inputs = inputs;
    this.listeners = listeners;
    this.quorum = quorum;
    this.workloads = workloads;
    this.monitoring = monitoring;
    this.exposedPorts = exposedPorts;
    this.brokers = new Party.Nodes(NodeRole.BROKER, inputs.names().identity(NodeRole.BROKER));
  }

  List<TrafficEdge> edges() {
    if (!(inputs.facts() instanceof KubernetesFacts)) {
      return List.of();
    }
    quorum.traffic(brokers).forEach(this::addEdge);
    addEdgesToBrokers();
    for (KeyServer server : KeyServer.of(inputs.spec(), listeners)) {
      addEdge(brokers, new Party.Elsewhere(server.host()), server.port(), Reason.CLIENT);
    }
    monitoring.ifPresent(this::addEdgesToMetrics);
    exposedPorts.forEach(this::addEdgesToExposedPort);
    return Collections.unmodifiableList(edges);
  }

  private void addEdgesToBrokers() {
    for (ListenerPlan listener : listeners) {
      if (listener.audience() == Audience.BROKERS) {
        addEdge(brokers, brokers, listener.port(), Reason.INTER_BROKER);
      } else if (listener.audience() == Audience.OUTSIDERS) {
        Party from = listener.forwarded() ? new Party.Machine() : new Party.Outsiders();
        addEdge(from, brokers, listener.port(), Reason.EXTERNAL);
      } else {
        for (ServiceAccount client : inputs.spec().clients()) {
          addEdge(new Party.Peer(client), brokers, listener.port(), Reason.CLIENT);
        }
        addEdge(new Party.Machine(), brokers, listener.port(), Reason.PROBE);
      }
    }
  }

  private void addEdgesToExposedPort(EntrancePlan exposedPort) {
    Party from = exposedPort.needs().forwarded() ? new Party.Machine() : new Party.Outsiders();
    exposedPort
        .gates()
        .forEach(port -> addEdge(from, exposedPort.of(), port.port(), Reason.EXTERNAL));
  }

  private void addEdgesToMetrics(MonitoringPlan plan) {
    MonitoringSpec specified = inputs.monitoring().orElseThrow();
    List<Party> scrapers = new ArrayList<>();
    plan.companion(CompanionPlan.Role.PROMETHEUS)
        .map(CompanionPlan::party)
        .ifPresent(scrapers::add);
    specified.scrapers().forEach(scraper -> scrapers.add(new Party.Peer(scraper)));
    if (specified.scrapedFromOutside()) {
      scrapers.add(new Party.Outsiders());
    }
    for (WorkloadPlan workload : workloads) {
      workload
          .port(MonitoringPlan.PORT)
          .ifPresent(port ->
              addScrapeEdges(
                  scrapers, new Party.Nodes(workload.role(), workload.identity()), port.number()));
    }
    plan.companion(CompanionPlan.Role.LAG_EXPORTER)
        .ifPresent(exporter -> {
          addEdge(
              exporter.party(),
              brokers,
              inputs.security().isPresent()
                  ? ListenerPlanner.interBroker(inputs, listeners).port()
                  : inputs.spec().kafka().clientPort(),
              Reason.CLIENT);
          addScrapeEdges(scrapers, exporter.party(), exporter.port().number());
        });
    plan.companion(CompanionPlan.Role.PROMETHEUS)
        .ifPresent(prometheus -> {
          for (ServiceAccount reader : specified.prometheus().orElseThrow().readers()) {
            addEdge(
                new Party.Peer(reader),
                prometheus.party(),
                prometheus.port().number(),
                Reason.CLIENT);
          }
          addEdge(
              new Party.Machine(), prometheus.party(), prometheus.port().number(), Reason.PROBE);
        });
  }

  /** Permits the scrapers to read a metrics port, and Slipway to verify it. */
  private void addScrapeEdges(List<Party> scrapers, Party by, int port) {
    scrapers.forEach(scraper -> addEdge(scraper, by, port, Reason.METRICS));
    addEdge(new Party.Machine(), by, port, Reason.PROBE);
  }

  private void addEdge(Party from, Party to, int port, Reason reason) {
    addEdge(new TrafficEdge(from, to, port, reason));
  }

  private void addEdge(TrafficEdge edge) {
    if (!edges.contains(edge)) {
      edges.add(edge);
    }
  }
}
