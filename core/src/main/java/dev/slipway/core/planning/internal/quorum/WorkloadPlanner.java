package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.internal.layout.NodeLayout;
import dev.slipway.core.internal.layout.NodeStorage;
import dev.slipway.core.model.KafkaSpec;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.plan.BrokerPlan;
import dev.slipway.core.plan.EntrancePlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.MonitoringPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.WorkloadPlan;
import dev.slipway.core.planning.internal.address.AddressScheme;
import dev.slipway.core.planning.internal.input.KubernetesPorts;
import dev.slipway.core.planning.internal.input.OfficialImages;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Plans the workloads with their names, identities and ports. */
public final class WorkloadPlanner {
  private final PlanningContext inputs;
  private final AddressScheme addresses;
  private final List<ListenerPlan> listeners;
  private final Quorum quorum;
  private final List<BrokerPlan> brokers;

  public WorkloadPlanner(
      PlanningContext inputs,
      AddressScheme addresses,
      List<ListenerPlan> listeners,
      Quorum quorum,
      List<BrokerPlan> brokers) {
    this.inputs = inputs;
    this.addresses = addresses;
    this.listeners = listeners;
    this.quorum = quorum;
    this.brokers = brokers;
  }

  /** Returns the workloads in the order in which they depend on each other, the quorum first. */
  public List<WorkloadPlan> workloads() {
    return Stream.concat(quorum.groups().stream(), Stream.of(brokers()))
        .map(this::workload)
        .toList();
  }

  private NodeGroup brokers() {
    KafkaSpec spec = inputs.spec().kafka();
    return new NodeGroup(
        quorum.rolesOfBrokers(),
        spec,
        image(spec),
        brokers,
        Stream.of(brokerPorts(), quorum.portsOfBrokers(), jmxPorts())
            .flatMap(List::stream)
            .toList());
  }

  /** Returns the image of brokers and KRaft controllers. */
  static String image(KafkaSpec spec) {
    return spec.image().orElseGet(() -> OfficialImages.kafka(spec.version()));
  }

  private WorkloadPlan workload(NodeGroup group) {
    return new WorkloadPlan(
        group.roles(),
        inputs.names().workload(group.role()),
        inputs.names().clientService(group.role()),
        inputs.names().identity(group.role()),
        inputs.names().layout(group.role()).userId(),
        inputs.facts() instanceof KubernetesFacts
            ? NodeStorage.withDefault(group.spec())
            : group.spec(),
        List.copyOf(group.nodes()),
        group.minAvailable(),
        addresses.declared(
            Stream.concat(group.ports().stream(), metrics(group.role()).stream()).toList()),
        group.image());
  }

  private Optional<PortPlan> metrics(NodeRole role) {
    return inputs.measuresNodes()
        ? Optional.of(
            new PortPlan(
                MonitoringPlan.PORT,
                role == NodeRole.ZOOKEEPER
                    ? KubernetesPorts.ZOOKEEPER_METRICS
                    : KubernetesPorts.KAFKA_METRICS,
                "metrics"))
        : Optional.empty();
  }

  /**
   * Returns the JMX ports of all brokers. Each broker listens at one of them, and clients connect
   * to the same port number.
   */
  private List<PortPlan> jmxPorts() {
    return inputs.exposedPorts().stream()
        .filter(exposedPort -> exposedPort.name().equals(EntrancePlan.JMX))
        .flatMap(exposedPort -> exposedPort.needs().namedPorts(inputs.brokers()).stream())
        .map(port -> new PortPlan("tcp-jmx-" + port, port, "JMX of one broker"))
        .toList();
  }

  private List<PortPlan> brokerPorts() {
    return listeners.stream()
        .map(listener ->
            new PortPlan(portName(listener), listener.port(), listener.audience().words()))
        .toList();
  }

  private String portName(ListenerPlan listener) {
    NodeLayout layout = inputs.names().layout(NodeRole.BROKER);
    return switch (listener.name()) {
      case "client" -> layout.portName(Use.CLIENT);
      case "internal" -> layout.portName(Use.INTERNAL);
      default -> "tcp-" + listener.name();
    };
  }
}
