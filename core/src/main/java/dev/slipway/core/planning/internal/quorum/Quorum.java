package dev.slipway.core.planning.internal.quorum;

import dev.slipway.core.model.ExistingZooKeeper;
import dev.slipway.core.model.MetadataQuorum;
import dev.slipway.core.model.ZooKeeperSpec;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.plan.Party;
import dev.slipway.core.plan.PlannedSetting;
import dev.slipway.core.plan.PortPlan;
import dev.slipway.core.plan.QuorumPlan;
import dev.slipway.core.plan.TrafficEdge;
import dev.slipway.core.planning.internal.address.AddressScheme;
import dev.slipway.core.planning.internal.input.PlanningContext;
import dev.slipway.core.planning.internal.input.ProblemList;
import dev.slipway.core.planning.internal.setting.ConfigBuilder;
import dev.slipway.core.planning.internal.setting.ReservedSettings;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The metadata quorum of a cluster. Each implementation contains everything that depends on its
 * type.
 */
public sealed interface Quorum
    permits ManagedZooKeeperQuorum, ExistingZooKeeperQuorum, KraftQuorum, MigratingQuorum {
  /** Returns the plan of the quorum. */
  QuorumPlan plan();

  /** Checks the specification of the quorum. */
  default void check(ProblemList problems) {}

  /** Adds the settings for the id of a broker. */
  default void identify(ConfigBuilder broker, int id) {
    broker
        .topology("broker.id", id, "the broker's ordinal")
        .topology("broker.id.generation.enable", "false", "ids are ordinals");
  }

  /** Adds the settings with which a broker connects to the quorum. */
  void configure(ConfigBuilder broker);

  /**
   * Returns the additional listener that brokers need to connect to the quorum or to be a member of
   * it.
   */
  default Optional<Listening> listening(int ordinal) {
    return Optional.empty();
  }

  /** Returns whether a broker setting has an effect with this type of quorum. */
  default boolean supportsSetting(String setting) {
    return !ReservedSettings.isOfKraft(setting);
  }

  /**
   * Returns the alternative to a setting that is reserved with this type of quorum; empty if it
   * isn't reserved.
   */
  default Optional<String> instead(String setting) {
    return Optional.empty();
  }

  /** Returns the roles of brokers, which may be members of the quorum, too. */
  default Set<NodeRole> rolesOfBrokers() {
    return EnumSet.of(NodeRole.BROKER);
  }

  /** Returns the additional ports that brokers need for the quorum. */
  default List<PortPlan> portsOfBrokers() {
    return List.of();
  }

  /** Returns the nodes that Slipway starts for the quorum; empty if there are none. */
  List<NodeGroup> groups();

  /** Returns the permitted connections to the members of the quorum. */
  List<TrafficEdge> traffic(Party brokers);

  /** Returns only those settings that have an effect with this type of quorum. */
  default List<PlannedSetting> supportedSettings(List<PlannedSetting> settings) {
    return settings.stream().filter(setting -> supportsSetting(setting.key())).toList();
  }

  /** Returns only those settings that have an effect with this type of quorum. */
  default Map<String, String> supportedSettings(Map<String, String> settings) {
    Map<String, String> supportedSettings = new TreeMap<>(settings);
    supportedSettings.keySet().removeIf(setting -> !supportsSetting(setting));
    return supportedSettings;
  }

  /**
   * The listener for connections to the quorum.
   *
   * @param protocol its entry in {@code listener.security.protocol.map}
   * @param listener where it listens; empty for nodes that only connect to the quorum
   */
  record Listening(String protocol, Optional<String> listener) {}

  /** Creates the quorum for a specification. */
  static Quorum of(PlanningContext inputs, AddressScheme addresses) {
    MetadataQuorum specified = inputs.spec().quorum();
    if (specified instanceof ZooKeeperSpec launched) {
      return new ManagedZooKeeperQuorum(inputs, launched, addresses);
    }
    return specified instanceof ExistingZooKeeper existing
        ? new ExistingZooKeeperQuorum(existing)
        : new KraftQuorum(inputs, addresses);
  }
}
