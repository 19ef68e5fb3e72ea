package dev.slipway.kubernetes.internal.call.session;

import dev.slipway.core.internal.admin.ClusterAdmin;
import dev.slipway.core.internal.migration.ZooKeeperMetadata;
import dev.slipway.core.internal.probe.BrokerSecurity;
import dev.slipway.core.internal.protocol.ControllerLook;
import dev.slipway.core.internal.protocol.LogEnd;
import dev.slipway.core.internal.protocol.ServerStatus;
import dev.slipway.core.internal.replica.PartitionReplicas;
import dev.slipway.core.internal.restore.ClientSource;
import dev.slipway.core.internal.topic.TopicSettingsLog;
import dev.slipway.core.migration.MetadataInventory;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.VoterPlan;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.BiConsumer;

/**
 * The requests of a deployment to the running nodes of a cluster. All its other requests go to the
 * API server. The simulation of deployments replaces the nodes by a model.
 */
public interface NodeRequests extends BrokerSecurity.Source {
  /** Opens an admin client through a listener. */
  ClusterAdmin admin(ListenerPlan listener);

  /** Returns the clients of a restore at a listener; empty if Kafka's own clients connect to it. */
  Optional<ClientSource> clients(ListenerPlan listener);

  /** Requests the status of the KRaft quorum from these controllers. */
  ControllerLook quorum(List<VoterPlan> voters, Duration limit);

  /**
   * Requests a setting from a KRaft controller, which needn't be planned.
   *
   * @return empty if the controller doesn't know the setting
   */
  Optional<String> controllerSetting(String pod, int id, String name) throws IOException;

  /** Requests the status of a ZooKeeper server. */
  ServerStatus status(int server, Duration limit) throws IOException;

  /** Returns the addresses that one broker returns to clients at a port, by broker id. */
  Map<Integer, Endpoint> advertised(int broker, int port) throws IOException;

  /**
   * Connects to an external address, and returns the id of the broker that responds; empty if it is
   * none of the cluster's.
   */
  OptionalInt brokerAt(Endpoint address, ListenerPlan listener, int expected, Duration limit)
      throws IOException;

  /**
   * Reads the ends of the logs of replicas on one broker, which needn't lead them.
   *
   * @param ends gets each result, also if a later one fails
   * @throws IOException if a replica has no result
   */
  void readLogEnds(
      int broker, List<PartitionReplicas> partitions, BiConsumer<PartitionReplicas, LogEnd> ends)
      throws IOException;

  /** Returns the bytes that a folder uses in the running pod of a node. */
  long usedBytes(Pod pod, String folder, Duration limit) throws IOException;

  /** Reads the settings of topics from the log of the KRaft controllers. */
  TopicSettingsLog topicSettings() throws IOException;

  /** Returns the metadata in ZooKeeper and in the controllers of a migration's plan. */
  Stores stores(ClusterPlan plan, Duration limit, boolean discardsDifferences);

  /**
   * The methods of {@link dev.slipway.core.internal.migration.MetadataStores} that a deployment
   * calls.
   */
  interface Stores {
    ZooKeeperMetadata zookeeper();

    MetadataInventory awaitPhase();

    void awaitRollback();

    Optional<String> copyToZooKeeper();

    void returnToZooKeeper();
  }
}
