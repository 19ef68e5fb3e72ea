package dev.slipway.core.planning.internal.address;

import dev.slipway.core.facts.KubernetesFacts;
import dev.slipway.core.facts.LoopbackFacts;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.plan.AddressSource;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.VoterPlan;
import dev.slipway.core.planning.internal.input.PlanningContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/** The addresses and data folders of nodes on one type of target. */
public interface AddressScheme {
  /** Returns the address of a port of a ZooKeeper server. */
  Endpoint server(int ordinal, ServerPort port);

  /** Returns the host to which nodes bind their ports; empty for all addresses. */
  String bindHost();

  /**
   * Returns the address at which brokers connect to a listener of a broker.
   *
   * @param listener the index of the listener among those of the broker
   * @param port the port of the listener on Kubernetes
   */
  Endpoint broker(int ordinal, int listener, int port);

  /** Returns the address of a KRaft controller, which may also be a broker. */
  Endpoint controller(int ordinal);

  /** Returns a common address for all KRaft controllers; empty if there are only separate ones. */
  Optional<Endpoint> controllers();

  /** Returns the folder for the data of a node. */
  String dataFolder(NodeRole role, int ordinal);

  /**
   * Returns the address at which brokers connect to a listener for external clients.
   *
   * @param allotted the port of the broker's share of the exposure
   */
  Endpoint exposed(int ordinal, int listener, int port, OptionalInt allotted);

  /** Returns a port that is the same for all nodes of a kind; 0 if each node has another one. */
  int commonPort(int port);

  /** Returns the ports that pods declare; none if nodes don't run in pods. */
  List<PortPlan> declared(List<PortPlan> ports);

  /** Returns the common ports of the listeners that brokers have now, by their names in Kafka. */
  Map<String, Integer> listenerPorts();

  /** Returns the port to which a controller binds a listener with this port on Kubernetes. */
  int controllerPort(VoterPlan voter, int port);

  /** Returns the source of the addresses inside of the cluster. */
  AddressSource source();

  /** Returns the addresses for the target that the facts describe. */
  static AddressScheme of(PlanningContext inputs) {
    if (inputs.facts() instanceof KubernetesFacts kubernetes) {
      return new KubernetesAddresses(inputs, kubernetes);
    }
    return new LoopbackAddresses(inputs, (LoopbackFacts) inputs.facts());
  }

  /** The ports of a ZooKeeper server. */
  enum ServerPort {
    CLIENT(0, Use.CLIENT),
    PEER(1, Use.PEER),
    ELECTION(2, Use.ELECTION);

    /** The number of ports of a server. */
    static final int COUNT = 3;

    private final int place;
    private final Use use;

    ServerPort(int place, Use use) {
      this.place = place;
      this.use = use;
    }

    /** Returns the index of the port among those of a server. */
    int place() {
      return place;
    }

    Use use() {
      return use;
    }
  }
}
