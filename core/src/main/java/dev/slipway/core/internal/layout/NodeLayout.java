package dev.slipway.core.internal.layout;

import dev.slipway.core.internal.quorum.Migrations;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.model.LayoutSpec;
import dev.slipway.core.model.NodeSpec;
import dev.slipway.core.model.PortSpec;
import dev.slipway.core.model.PortSpec.Use;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.NodeRole;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/**
 * The layout of one kind of node, with the defaults for all that isn't specified.
 *
 * @param ports the ports that nodes of this kind can have; those of the brokers' listeners have no
 *     number
 * @param selectorLabels the specified labels; empty for those of Slipway
 */
public record NodeLayout(
    NodeRole role,
    int firstId,
    String statefulSet,
    String headlessService,
    String clientService,
    String dataFolder,
    int userId,
    Map<Use, PortSpec> ports,
    String clientListener,
    String internalListener,
    Map<String, String> selectorLabels,
    String loadBalancerSuffix) {
  /** The user id in the official images of Kafka and ZooKeeper. */
  public static final int IMAGE_USER = 1_000;

  /** The label by which objects of different kinds of nodes differ. */
  public static final String COMPONENT = "app.kubernetes.io/component";

  private static final int CONTROLLER_PORT = 9090;

  /** Returns the layout of the nodes with a role; the default if the cluster has none. */
  public static NodeLayout of(ClusterSpec spec, NodeRole role) {
    return of(
        spec.name(),
        role,
        nodes(spec, role).map(NodeSpec::layout).orElseGet(LayoutSpec::unspecified));
  }

  /** Returns the layout of nodes without pods, which has only the specified ids. */
  public static NodeLayout ofProcesses(ClusterSpec spec, NodeRole role) {
    return of(spec.name(), role, LayoutSpec.builder().firstId(of(spec, role).firstId).build());
  }

  /** Returns the layout of a cluster that specifies none. */
  public static NodeLayout byDefault(String cluster, NodeRole role) {
    return of(cluster, role, LayoutSpec.unspecified());
  }

  /** Returns the specification of the nodes with a role, if Slipway starts such nodes. */
  public static Optional<? extends NodeSpec> nodes(ClusterSpec spec, NodeRole role) {
    return switch (role) {
      case ZOOKEEPER ->
          spec.quorum() instanceof ZooKeeperSpec servers
              ? Optional.of(servers)
              : Optional.<NodeSpec>empty();
      case CONTROLLER -> Migrations.controllersOf(spec);
      case BROKER -> Optional.of(spec.kafka());
    };
  }

  private static NodeLayout of(String cluster, NodeRole role, LayoutSpec layout) {
    String statefulSet = layout.statefulSet().orElse(cluster + "-" + role.word());
    Map<Use, PortSpec> ports = defaultPorts(role);
    for (PortSpec port : layout.ports()) {
      ports.computeIfPresent(
          port.use(),
          (use, byDefault) ->
              port.number().isPresent()
                  ? port
                  : new PortSpec(use, port.name(), byDefault.number()));
    }
    return new NodeLayout(
        role,
        layout
            .firstId()
            .orElse(
                switch (role) {
                  case ZOOKEEPER -> 1;
                  case CONTROLLER -> ControllerPlan.FIRST_ID;
                  case BROKER -> 0;
                }),
        statefulSet,
        layout.headlessService().orElse(statefulSet),
        layout
            .clientService()
            .orElse(role == NodeRole.BROKER ? cluster + "-bootstrap" : statefulSet + "-client"),
        // A new volume contains lost+found, which Kafka would treat as an invalid partition.
        layout.dataFolder().orElse(role == NodeRole.ZOOKEEPER ? "zookeeper" : "logs"),
        layout.userId().orElse(IMAGE_USER),
        Collections.unmodifiableMap(ports),
        layout.clientListener().orElse("CLIENT"),
        layout.internalListener().orElse("INTERNAL"),
        layout.selectorLabels(),
        layout.shortLoadBalancerNames() ? "" : "-lb");
  }

  private static Map<Use, PortSpec> defaultPorts(NodeRole role) {
    Map<Use, OptionalInt> numbers =
        switch (role) {
          case ZOOKEEPER ->
              Map.of(
                  Use.CLIENT,
                  OptionalInt.of(2181),
                  Use.PEER,
                  OptionalInt.of(2888),
                  Use.ELECTION,
                  OptionalInt.of(3888));
          case CONTROLLER -> Map.of(Use.CONTROLLER, OptionalInt.of(CONTROLLER_PORT));
          case BROKER ->
              Map.of(
                  Use.CLIENT,
                  OptionalInt.empty(),
                  Use.INTERNAL,
                  OptionalInt.empty(),
                  Use.CONTROLLER,
                  OptionalInt.of(CONTROLLER_PORT));
        };
    Map<Use, PortSpec> ports = new EnumMap<>(Use.class);
    numbers.forEach((use, number) ->
        ports.put(use, new PortSpec(use, "tcp-" + use.name().toLowerCase(Locale.ROOT), number)));
    return ports;
  }

  public int id(int ordinal) {
    return firstId + ordinal;
  }

  /** Returns the ids of the first nodes. */
  public List<Integer> ids(int count) {
    return IntStream.range(0, count).mapToObj(this::id).toList();
  }

  public int ordinal(int id) {
    return id - firstId;
  }

  /** Returns the name of the pod or folder of a node. */
  public String node(int ordinal) {
    return statefulSet + "-" + ordinal;
  }

  public String portName(Use use) {
    return Objects.requireNonNull(ports.get(use), use.name()).name();
  }

  public int port(Use use) {
    return Objects.requireNonNull(ports.get(use), use.name()).number().orElseThrow();
  }

  /** Returns the value of the label {@link #COMPONENT}. */
  public String component() {
    return selectorLabels.getOrDefault(COMPONENT, role.word());
  }

  /** Checks whether these are the labels of an object of such nodes. */
  public boolean isIn(Map<String, String> labels) {
    return component().equals(labels.get(COMPONENT));
  }
}
