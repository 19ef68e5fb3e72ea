package dev.slipway.core.planning.internal.address;

import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.model.ExposureNeeds;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.planning.internal.address.AddressScheme.ServerPort;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ResourceNames;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The addresses of embedded nodes: the loopback address, with reserved ports for each node. */
public final class LoopbackAddresses implements AddressScheme {
  /** The loopback address, which can't be reached from other computers. */
  static final String HOST = "127.0.0.1";

  private final ResourceNames names;
  private final LoopbackFacts facts;

  private final int firstBrokerPort;
  private final int firstControllerPort;
  private final List<Integer> chosenPorts = new ArrayList<>();

  LoopbackAddresses(PlanningContext inputs, LoopbackFacts facts) {
    this.names = inputs.names();
    this.facts = facts;

    int needed = LoopbackFacts.portsNeeded(inputs.spec());
    if (facts.ports().size() < needed) {
      throw new IllegalArgumentException(
          "reserved ports: " + facts.ports().size() + " (expected: >= " + needed + ")");
    }
    this.firstBrokerPort = inputs.servers() * ServerPort.COUNT;
    chosenPorts.add(ListenerPlanner.CLIENT);
    chosenPorts.add(ListenerPlanner.INTERNAL);
    List<ExposureNeeds> needs = inputs.needs().needs();
    for (int i = 0; i < needs.size(); i++) {
      if (needs.get(i).namedPorts(inputs.brokers()).isEmpty()) {
        chosenPorts.add(ListenerPlanner.FIRST_EXTERNAL + i);
      }
    }
    this.firstControllerPort = firstBrokerPort + inputs.brokers() * chosenPorts.size();
  }

  @Override
  public Endpoint server(int ordinal, ServerPort port) {
    return new Endpoint(HOST, facts.ports().get(ordinal * ServerPort.COUNT + port.place()));
  }

  @Override
  public String bindHost() {
    return HOST;
  }

  @Override
  public Endpoint broker(int ordinal, int listener, int port) {
    return new Endpoint(
        HOST,
        facts
            .ports()
            .get(firstBrokerPort + ordinal * chosenPorts.size() + chosenPorts.indexOf(listener)));
  }

  @Override
  public Endpoint controller(int ordinal) {
    return new Endpoint(HOST, facts.ports().get(firstControllerPort + ordinal));
  }

  @Override
  public Optional<Endpoint> controllers() {
    return Optional.empty();
  }

  @Override
  public String dataFolder(NodeRole role, int ordinal) {
    return facts.folder() + "/" + names.node(role, ordinal) + "/data";
  }

  @Override
  public Endpoint exposed(int ordinal, int listener, int port, OptionalInt allotted) {
    return new Endpoint(HOST, allotted.orElseThrow());
  }

  @Override
  public int commonPort(int port) {
    return 0;
  }

  @Override
  public List<PortPlan> declared(List<PortPlan> ports) {
    return List.of();
  }

  @Override
  public Map<String, Integer> listenerPorts() {
    return Map.of();
  }

  @Override
  public int controllerPort(VoterPlan voter, int port) {
    return voter.door().port();
  }

  @Override
  public AddressSource source() {
    return AddressSource.RESERVED_PORT;
  }
}
