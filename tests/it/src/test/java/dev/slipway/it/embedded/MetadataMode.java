package dev.slipway.it.embedded;

import static dev.slipway.dsl.Slipway.cluster;

import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.Deployment;
import dev.slipway.dsl.NeedsKafka;
import dev.slipway.testing.TestGroup;
import java.util.Locale;
import java.util.stream.Stream;

/** The metadata modes of a cluster. Tests run with one mode or with several. */
public enum MetadataMode {
  /** Separate ZooKeeper servers. */
  ZOOKEEPER {
    @Override
    public NeedsKafka begin(String name, int nodes) {
      return cluster(name).zookeeper(nodes);
    }

    @Override
    public ClusterNode node(Deployment cluster, int ordinal) {
      return cluster.server(ordinal + 1);
    }
  },
  /** Separate KRaft controllers. */
  CONTROLLERS {
    @Override
    public NeedsKafka begin(String name, int nodes) {
      return cluster(name).kraft(nodes);
    }

    @Override
    public ClusterNode node(Deployment cluster, int ordinal) {
      return cluster.controller(ControllerPlan.FIRST_ID + ordinal);
    }
  },
  /** Brokers that are also controllers. */
  BROKERS {
    @Override
    public NeedsKafka begin(String name, int nodes) {
      return cluster(name).kraft();
    }

    @Override
    public ClusterNode node(Deployment cluster, int ordinal) {
      return cluster.broker(ordinal);
    }
  };

  /**
   * Tests run with all modes if this is set, by the group {@code repeat}, even if fewer are enough.
   */
  private static final boolean ALL = TestGroup.REPEAT.isSelected();

  /** Returns ZooKeeper and combined brokers. The group {@code repeat} adds separate controllers. */
  public static Stream<MetadataMode> zooKeeperAndCombined() {
    return Stream.of(values()).filter(mode -> ALL || mode != CONTROLLERS);
  }

  /** Returns combined brokers. The group {@code repeat} adds the other modes. */
  public static Stream<MetadataMode> combined() {
    return ALL ? Stream.of(values()) : Stream.of(BROKERS);
  }

  /** Returns ZooKeeper. The group {@code repeat} adds separate controllers. */
  public static Stream<MetadataMode> zooKeeper() {
    return ALL ? Stream.of(ZOOKEEPER, CONTROLLERS) : Stream.of(ZOOKEEPER);
  }

  /**
   * Begins a cluster with this metadata mode in the fluent API.
   *
   * @param name the cluster's name
   * @param nodes the number of servers or controllers, which combined brokers ignore
   */
  public abstract NeedsKafka begin(String name, int nodes);

  /** Returns a name for a cluster that differs from the names with other modes. */
  public String named(String what) {
    return what + "-" + name().toLowerCase(Locale.ROOT);
  }

  /** Returns a ZooKeeper server, a controller or a combined broker of a cluster. */
  public abstract ClusterNode node(Deployment cluster, int ordinal);
}
