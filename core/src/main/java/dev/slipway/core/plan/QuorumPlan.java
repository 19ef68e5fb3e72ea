package dev.slipway.core.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The plan of the quorum that stores the metadata. */
public sealed interface QuorumPlan {
  /**
   * Returns the value of {@code zookeeper.connect}: the address of every server, then the chroot.
   * It is empty in KRaft mode.
   */
  default Optional<String> zookeeperConnect() {
    return Optional.empty();
  }

  /**
   * A quorum of ZooKeeper servers to launch.
   *
   * @param servers the servers, by id
   * @param chroot the chroot; empty for the root
   */
  record Launched(List<ServerPlan> servers, String chroot) implements QuorumPlan {
    /** Copies the collection. */
    public Launched {
      servers = List.copyOf(servers);
    }

    @Override
    public Optional<String> zookeeperConnect() {
      return Optional.of(joined(servers.stream().map(ServerPlan::client).toList()) + chroot);
    }
  }

  /**
   * A quorum of ZooKeeper servers that exist already.
   *
   * @param servers the addresses for clients
   * @param chroot the chroot; empty for the root
   */
  record Existing(List<Endpoint> servers, String chroot) implements QuorumPlan {
    /** Copies the collection. */
    public Existing {
      servers = List.copyOf(servers);
    }

    @Override
    public Optional<String> zookeeperConnect() {
      return Optional.of(joined(servers) + chroot);
    }
  }

  /**
   * A quorum of KRaft controllers.
   *
   * @param controllers the dedicated controllers, by id; empty if the brokers are controllers too
   * @param voters all members of the quorum, by id
   * @param clusterId the cluster id with which the data folder of each node is formatted before its
   *     first start; empty if the target generates it
   * @param members the controllers that are members of the quorum already, or that will form it, by
   *     id. Others join it later. Empty if the members are listed in the configuration of each node
   *     and can't change.
   */
  record Kraft(
      List<ControllerPlan> controllers,
      List<VoterPlan> voters,
      Optional<String> clusterId,
      List<VoterPlan> members)
      implements QuorumPlan {
    /** Copies the collections. */
    public Kraft {
      controllers = List.copyOf(controllers);
      voters = List.copyOf(voters);
      members = List.copyOf(members);
    }

    /** Returns whether controllers can join and leave while the cluster runs (KIP-853). */
    public boolean canChange() {
      return !members.isEmpty();
    }
  }

  /**
   * Both quorums of a cluster that migrates from ZooKeeper to KRaft.
   *
   * @param zookeeper the ZooKeeper servers
   * @param kraft the controllers
   */
  record Migrating(QuorumPlan zookeeper, Kraft kraft) implements QuorumPlan {
    @Override
    public Optional<String> zookeeperConnect() {
      return zookeeper.zookeeperConnect();
    }
  }

  /**
   * Returns this quorum if it has the given type, or that one of the two quorums of a migration.
   */
  default <Q extends QuorumPlan> Optional<Q> find(Class<Q> type) {
    return (this instanceof Migrating both
            ? Stream.of(this, both.zookeeper, both.kraft)
            : Stream.of(this))
        .filter(type::isInstance)
        .map(type::cast)
        .findFirst();
  }

  private static String joined(List<Endpoint> servers) {
    return servers.stream().map(Endpoint::toString).collect(Collectors.joining(","));
  }
}
