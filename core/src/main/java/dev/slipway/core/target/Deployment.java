package dev.slipway.core.target;

import dev.slipway.core.backup.Backup;
import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.advice.Option;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.layout.Racks;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.restore.BackupProvider;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.ControllerPlan;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.MissingProviderException;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/** A running cluster. It is safe for use by several threads. */
public interface Deployment extends AutoCloseable {
  /** Returns the plan from which the cluster was launched. */
  ClusterPlan plan();

  /** Returns the specification of the cluster, from which a changed one can be built. */
  default ClusterSpec spec() {
    return plan().spec();
  }

  /**
   * Returns the {@code host:port} of every broker, separated by commas, on the first listener that
   * the caller can reach.
   */
  String bootstrapServers();

  /**
   * Returns the {@code host:port} of every broker on one listener, separated by commas.
   *
   * @param listener the name of the listener, such as {@code client} or {@code external}
   * @throws IllegalArgumentException if there is no listener with that name
   */
  String bootstrapServers(String listener);

  /**
   * Returns the listener of {@link #bootstrapServers()}. Unless the target overrides it, this is
   * the first listener of the plan, which is for clients inside the cluster.
   */
  default ListenerPlan bootstrapListener() {
    return plan().listeners().get(0);
  }

  /**
   * Returns the settings with which producers, consumers and admin clients connect: {@code
   * bootstrap.servers} with the value of {@link #bootstrapServers()}, and the security settings of
   * that listener. The map is new and can be changed by the caller.
   */
  default Map<String, Object> clientSettings() {
    return ClientConfigs.of(bootstrapServers(), bootstrapListener());
  }

  /**
   * Returns the settings with which Kafka clients connect to one listener. For the name of a user,
   * it is like {@link #clientSettingsAs(String)}. The map is new and can be changed by the caller.
   *
   * @param listener the name of the listener, such as {@code client} or {@code external}
   * @throws IllegalArgumentException if there is no listener or user with that name, or if there
   *     are both
   */
  default Map<String, Object> clientSettings(String listener) {
    return SecurityPlan.isUser(plan(), listener)
        ? clientSettingsAs(listener)
        : ClientConfigs.of(bootstrapServers(listener), plan().listener(listener));
  }

  /**
   * Returns the settings with which a user of a secured cluster connects. The map is new and can be
   * changed by the caller.
   *
   * @param user the name of a user in {@code secured(...)} of the specification
   * @throws IllegalArgumentException if there is no such user
   */
  default Map<String, Object> clientSettingsAs(String user) {
    return ClientConfigs.of(
        bootstrapServers(), bootstrapListener(), SecurityPlan.user(plan(), user));
  }

  /**
   * Returns the settings with which a user of a secured cluster connects to one listener. The map
   * is new and can be changed by the caller.
   *
   * @throws IllegalArgumentException if there is no such user or listener, or if the listener
   *     doesn't accept the user's credentials
   */
  default Map<String, Object> clientSettingsAs(String user, String listener) {
    return ClientConfigs.of(
        bootstrapServers(listener), plan().listener(listener), SecurityPlan.user(plan(), user));
  }

  /**
   * Renews the certificates of users and of the listeners for clients, without a restart. Returns
   * when each running broker presents the new ones in a handshake. Given certificates, those of
   * cert-manager and the keys for tokens are read again.
   *
   * @return the serial numbers of the certificates, by the name of the listener
   * @throws IllegalStateException if the cluster isn't secured
   * @throws dev.slipway.core.problem.NotReadyException if a broker refuses a certificate; the
   *     former one is then restored
   */
  default Map<String, BigInteger> renewCertificates() {
    throw new IllegalStateException(
        "cluster "
            + plan().name()
            + " has no certificates to renew, since its specification lacks "
            + Option.SECURED);
  }

  /** Returns {@link #clientSettings()} as properties. */
  default Properties clientProperties() {
    return ClientConfigs.properties(clientSettings());
  }

  /**
   * Returns {@link #clientSettings(String)} as properties.
   *
   * @param listener the name of the listener, such as {@code client} or {@code external}
   * @throws IllegalArgumentException if there is no listener with that name
   */
  default Properties clientProperties(String listener) {
    return ClientConfigs.properties(clientSettings(listener));
  }

  /**
   * Returns the connect string for ZooKeeper clients, including the chroot.
   *
   * @throws IllegalStateException if the cluster runs in KRaft mode, without ZooKeeper
   */
  default String zookeeperConnect() {
    return plan()
        .quorum()
        .zookeeperConnect()
        .orElseThrow(() ->
            new IllegalStateException(
                "cluster "
                    + plan().name()
                    + " has no ZooKeeper, since it uses KRaft\n  fix: connect to bootstrapServers(), or specify the cluster with zookeeper(...)"));
  }

  /**
   * Checks that the cluster works: the roles of the ZooKeeper servers or controllers, the
   * registration of the brokers, and replication. It also writes a record to every broker and reads
   * it back, through every listener that can be reached. This takes about a second. A topic with a
   * reserved name stays on the cluster. The time limit is 30 seconds, and up to ten times as long
   * while this machine is overloaded.
   *
   * @throws MissingProviderException if the artifact {@code slipway-verify} is not on the class
   *     path
   */
  @CheckReturnValue
  VerificationReport verify();

  /**
   * Checks that the cluster works, like {@link #verify()}, with another time limit. A cluster that
   * still recovers needs a longer one; for a cluster that is known to be broken, a shorter one
   * saves time.
   *
   * @throws IllegalArgumentException if the limit isn't positive
   * @throws MissingProviderException if the artifact {@code slipway-verify} is not on the class
   *     path
   */
  @CheckReturnValue
  VerificationReport verify(Duration limit);

  /**
   * Serves a web page that shows this cluster, and prints its link. Deployments of Slipway's
   * targets have one page, which is closed with them. With other targets, each call opens a page
   * that the caller has to close.
   *
   * @throws MissingProviderException if the artifact {@code slipway-page} is not on the class path
   */
  default ClusterPage page() {
    return ClusterPage.Provider.load().open(this, () -> ClusterStatus.of(this));
  }

  /**
   * Prepares a backup of the cluster's content while the cluster is in use. The method {@code
   * to(folder)} of the result starts it. Records are read through the first listener that the
   * caller can reach.
   *
   * @throws MissingProviderException if the artifact {@code slipway-backup} is not on the class
   *     path
   */
  @CheckReturnValue
  default Backup backup() {
    return BackupProvider.load().backup(plan(), clientSettings());
  }

  /**
   * Prepares the restoration of a backup into this cluster, which must not contain records yet. The
   * method {@code from(folder)} of the result starts it.
   *
   * @throws MissingProviderException if the artifact {@code slipway-backup} is not on the class
   *     path
   */
  @CheckReturnValue
  default Restore restore() {
    return BackupProvider.load().restore(plan(), clientSettings());
  }

  /**
   * Returns all nodes: ZooKeeper servers or controllers by id, then brokers by id. The result is
   * empty if the target can't control nodes.
   */
  default Collection<? extends ClusterNode> nodes() {
    return List.of();
  }

  /**
   * Returns a ZooKeeper server.
   *
   * @param id the {@code myid} of the server; 1 for the first
   * @throws IllegalArgumentException if there is no such node with that id in {@link #nodes()}
   */
  default ClusterNode server(int id) {
    return NodeSearch.in(nodes(), NodeRole.ZOOKEEPER, id);
  }

  /**
   * Returns a dedicated controller, which isn't a broker.
   *
   * @param id the {@code node.id} of the controller; {@value ControllerPlan#FIRST_ID} for the first
   * @throws IllegalArgumentException if there is no such node with that id in {@link #nodes()}
   */
  default ClusterNode controller(int id) {
    return NodeSearch.in(nodes(), NodeRole.CONTROLLER, id);
  }

  /**
   * Returns a broker.
   *
   * @param id the {@code broker.id} of the broker; 0 for the first
   * @throws IllegalArgumentException if there is no such node with that id in {@link #nodes()}
   */
  default ClusterNode broker(int id) {
    return NodeSearch.in(nodes(), NodeRole.BROKER, id);
  }

  /**
   * Returns the connections of clients to a broker, so that a test can cut or delay them.
   *
   * @param broker the {@code broker.id} of the broker; 0 for the first
   * @throws IllegalArgumentException if there is no such broker
   * @throws IllegalStateException unless this is an embedded cluster with {@code networkFaults}
   */
  default BrokerNetwork network(int broker) {
    throw new IllegalStateException(
        "The network of broker "
            + broker
            + " can't be controlled, since this is not an embedded cluster with network faults.\n  fix: use networkFaults() of EmbeddedTarget or ClusterExtension, or @SlipwayCluster(networkFaults = true)");
  }

  /**
   * Returns the brokers of a rack, so that a test can stop a whole zone.
   *
   * @param rack their {@code broker.rack}, such as {@code zone-1}
   * @throws IllegalArgumentException if no broker has this rack
   */
  default List<ClusterNode> brokersInRack(String rack) {
    Map<Integer, String> racks = new TreeMap<>();
    plan()
        .brokers()
        .forEach(broker ->
            broker.config().value(Racks.SETTING).ifPresent(value -> racks.put(broker.id(), value)));
    return Racks.brokers(racks, rack).stream().map(this::broker).toList();
  }

  /**
   * Returns whether the deployment can be left open when the process ends. Then the cluster and
   * everything that was created for it is removed with the process, however it ends, or is left to
   * other processes. The cluster can be used until the last shutdown hook has run. Unless the
   * target overrides it, the result is {@code false}, and the deployment has to be closed.
   */
  default boolean endsWithProcess() {
    return false;
  }

  /**
   * Returns whether other processes may use the cluster at the same time or later. Such a cluster
   * should be closed after use, but not deleted. Unless the target overrides it, the result is
   * {@code false}.
   */
  default boolean isReused() {
    return false;
  }

  /**
   * Releases the resources of this process. An embedded cluster ends; a cluster on Kubernetes keeps
   * running. A second call does nothing.
   */
  @Override
  void close();

  /**
   * Closes the deployment and removes the cluster, on Kubernetes too. Persistent data is kept:
   * volumes with the namespaces that contain them, and data folders that the user has configured.
   */
  default void delete() {
    close();
  }

  /**
   * Closes the deployment and removes the cluster, including the volumes of ZooKeeper and Kafka
   * with all their data. Data folders that the user has configured are kept.
   */
  default void deleteWithVolumes() {
    delete();
  }

  /**
   * Closes the deployment, but keeps what is useful for an investigation: the configuration, logs
   * and data of an embedded cluster. The caller has to remove them.
   *
   * @return a description of the location, for people to read
   */
  default String closeAndKeep() {
    close();
    return "nothing was kept";
  }
}
