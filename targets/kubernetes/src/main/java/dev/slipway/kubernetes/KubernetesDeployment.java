package dev.slipway.kubernetes;

import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.layout.Racks;
import dev.slipway.core.internal.page.LazyPage;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.plan.SecurityPlan;
import dev.slipway.core.internal.restore.BackupProvider;
import dev.slipway.core.internal.restore.ClientSource;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.ClusterNode;
import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.change.Changes;
import dev.slipway.kubernetes.internal.call.Call;
import dev.slipway.kubernetes.internal.call.LeasedRestore;
import dev.slipway.kubernetes.internal.call.access.KubernetesAccess;
import dev.slipway.kubernetes.internal.call.credential.CredentialVerification;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.HeldUpgrade;
import dev.slipway.kubernetes.internal.call.session.PodNames;
import dev.slipway.kubernetes.internal.call.session.ProgressTracker;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.engine.AddressFollower;
import dev.slipway.kubernetes.internal.engine.Deletion;
import dev.slipway.kubernetes.internal.engine.PartitionRecovery;
import dev.slipway.kubernetes.internal.engine.testrun.TestNamespaces;
import dev.slipway.kubernetes.internal.step.SecurityUpdater;
import dev.slipway.kubernetes.internal.step.apply.NodeRacks;
import dev.slipway.kubernetes.internal.step.await.ClusterDiagnoser;
import dev.slipway.kubernetes.internal.step.replica.Rebalancing;
import java.math.BigInteger;
import java.net.URI;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.remote.JMXServiceURL;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that runs on Kubernetes. Closing it leaves the cluster as it is.
 *
 * <p>While it is open, each method first reads the stored specification, so it follows the changes
 * of all callers. Once it is closed, or the cluster is deleted, it keeps the last plan.
 */
public final class KubernetesDeployment implements Deployment {

  private final TargetContext target;
  private final KubernetesAccess access;
  private final CurrentPlan current;
  private final ExposedAddresses exposed;
  private @Nullable AddressFollower following;
  private final LazyPage page = new LazyPage();
  private volatile Optional<VerificationReport> lastVerification = Optional.empty();

  KubernetesDeployment(TargetContext target, KubernetesAccess access) {
    this.target = target;
    this.access = access;
    this.current = new CurrentPlan(target, access);
    this.exposed = new ExposedAddresses(access);
  }

  @Override
  public ClusterPlan plan() {
    return current.isOpen() ? read(access::plan) : access.plan();
  }

  /**
   * Returns the addresses of the brokers at the first listener that is reachable from outside the
   * Kubernetes cluster. If there is none, ports of this machine are forwarded to the brokers for as
   * long as this deployment is open: to the first listener that is exposed by port forwarding, or
   * else to CLIENT.
   */
  @Override
  public String bootstrapServers() {
    return read(() -> bootstrap(adminListener()));
  }

  /**
   * Returns the first listener that is reachable from outside the Kubernetes cluster. If there is
   * none, returns the first one that is exposed by port forwarding, or else CLIENT. Listeners at
   * which Slipway can't authenticate are skipped.
   */
  @Override
  public ListenerPlan bootstrapListener() {
    return read(() -> adminListener());
  }

  private ListenerPlan adminListener() {
    return ClientLogin.ofAdmin(access.plan(), preferredListeners()).listener();
  }

  private List<ListenerPlan> preferredListeners() {
    return Stream.<Predicate<ListenerPlan>>of(
            ListenerPlan::opensOutside, ListenerPlan::forwarded, any -> true)
        .flatMap(way -> access.plan().listeners().stream().filter(way))
        .toList();
  }

  @Override
  public Map<String, Object> clientSettings() {
    return read(() ->
        settings(
            ClientLogin.ofAdmin(access.plan(), preferredListeners()), bootstrap(adminListener())));
  }

  @Override
  public Map<String, Object> clientSettings(String listener) {
    return read(() ->
        ClientLogin.isUser(access.plan(), listener)
            ? settingsOf(listener)
            : settings(
                new ClientLogin(MutualTls.ADMIN, access.plan().listener(listener)),
                servers(listener)));
  }

  /**
   * {@inheritDoc} The settings contain the credentials from the user's Secret. For a ServiceAccount
   * they contain a token that is valid for a day, which needs {@code create} on {@code
   * serviceaccounts/token}.
   */
  @Override
  public Map<String, Object> clientSettingsAs(String user) {
    return read(() -> settingsOf(user));
  }

  private Map<String, Object> settingsOf(String user) {
    ClientLogin login = ClientLogin.of(access.plan(), user, preferredListeners());
    return settings(login, bootstrap(login.listener()));
  }

  @Override
  public Map<String, Object> clientSettingsAs(String user, String listener) {
    return read(() ->
        settings(
            ClientLogin.of(access.plan(), user, List.of(access.plan().listener(listener))),
            servers(listener)));
  }

  private Map<String, Object> settings(ClientLogin login, String bootstrapServers) {
    Map<String, Object> settings =
        new TreeMap<>(access.as(login.user(), login.listener()).clientSettings());
    settings.put("bootstrap.servers", bootstrapServers);
    return settings;
  }

  /**
   * {@inheritDoc} It applies to the specification that was deployed last.
   *
   * @throws ApplyException if a given certificate is invalid, or another deployment is changing the
   *     cluster
   */
  @Override
  public Map<String, BigInteger> renewCertificates() {
    return change(ClusterCall.Kind.RENEWAL, "RenewCertificates", this::renew);
  }

  private Map<String, BigInteger> renew(TargetContext unlocked) {
    ProgressTracker tracker = unlocked.begin();
    return Call.withPlan(
        unlocked,
        unlocked.request("a renewal of certificates"),
        tracker,
        (call, deployed) -> {
          try (KubernetesAccess latest = new KubernetesAccess(call, deployed)) {
            return SecurityUpdater.of(call, deployed, tracker)
                .map(security -> security.renew(latest))
                .orElseGet(Deployment.super::renewCertificates);
          }
        });
  }

  /**
   * Returns the addresses of the brokers at one listener, for clients. If brokers advertise the
   * Kubernetes nodes that they run on, these are their current addresses. If the listener is
   * exposed by port forwarding, they are ports of this machine. The listeners CLIENT and INTERNAL
   * can be reached from inside the Kubernetes cluster only.
   */
  @Override
  public String bootstrapServers(String listener) {
    return read(() -> servers(listener));
  }

  private String servers(String listener) {
    ListenerPlan requested = access.plan().listener(listener);
    if (requested.opensOutside() || requested.forwarded()) {
      return bootstrap(requested);
    }
    return access.plan().brokers().stream()
        .map(broker -> broker.listener(requested.kafkaName()).advertised().toString())
        .collect(Collectors.joining(","));
  }

  /** Returns the bootstrap address of a listener if it has one, or else those of all brokers. */
  private String bootstrap(ListenerPlan listener) {
    return (listener.bootstrapAddress().isPresent()
            ? listener.bootstrapAddresses()
            : access.addresses(listener))
        .stream().map(Endpoint::toString).collect(Collectors.joining(","));
  }

  /**
   * Updates advertised addresses for as long as this deployment is open. When a load balancer or an
   * advertised Kubernetes node gets another address, the brokers are reconfigured without a
   * restart. That needs a cluster with ZooKeeper that isn't secured; others take the address in
   * their next {@linkplain KubernetesTarget#deploy deployment}. Needs {@code watch} on {@code
   * services}, and on {@code nodes} if their addresses are advertised.
   *
   * @return this deployment
   */
  public synchronized KubernetesDeployment follow() {
    if (following == null) {
      following = Failures.translating(target.cluster(), () -> new AddressFollower(target, access));
    }
    return this;
  }

  /**
   * Returns the URL of the cluster's own Prometheus for this JVM. If Prometheus is not exposed, a
   * port of this machine is forwarded to it for as long as this deployment is open. Inside the
   * Kubernetes cluster, use the name of its Service, which is in the plan.
   *
   * @throws IllegalStateException if the cluster has no Prometheus, or its pod does not serve
   */
  public URI prometheus() {
    return read(exposed::prometheus);
  }

  /**
   * Returns the connection string for ZooKeeper clients outside the Kubernetes cluster, with the
   * chroot. Curator keeps these addresses across reconnects: the servers announce no others to
   * clients, so its {@code EnsembleTracker} can't switch to unreachable ones.
   *
   * @throws IllegalStateException if ZooKeeper is not exposed, or has no address yet
   * @see <a href="https://issues.apache.org/jira/browse/CURATOR-568">CURATOR-568</a>
   */
  public String zookeeperConnectFromOutside() {
    return read(() -> exposed.zookeeper(this::zookeeperConnect));
  }

  /**
   * Returns the URL of a broker for JMX clients outside the Kubernetes cluster.
   *
   * @param broker the broker's id
   * @throws IllegalArgumentException if there is no such broker
   * @throws IllegalStateException if JMX is not exposed, or no broker runs yet
   */
  public JMXServiceURL jmx(int broker) {
    return read(() -> exposed.jmx(broker));
  }

  /** {@inheritDoc} The address is reachable from inside the Kubernetes cluster only. */
  @Override
  public String zookeeperConnect() {
    return Deployment.super.zookeeperConnect();
  }

  /**
   * {@inheritDoc}
   *
   * <p>Listeners for external clients are tested from this JVM. CLIENT and INTERNAL are tested
   * through ports that the API server forwards. In a mesh, a temporary pod checks that the ports of
   * members refuse plaintext.
   */
  @Override
  @CheckReturnValue
  public VerificationReport verify() {
    return read(() -> completeReport(target.verifier().verify(access.plan(), access)));
  }

  @Override
  @CheckReturnValue
  public VerificationReport verify(Duration limit) {
    Duration timeout = Deadline.requirePositive("verification limit", limit);
    return read(() -> completeReport(target.verifier().verify(access.plan(), access, timeout)));
  }

  private VerificationReport completeReport(VerificationReport probed) {
    VerificationReport report =
        SecurityPlan.of(access.plan())
            .map(security -> new CredentialVerification(target.writer(), security).addTo(probed))
            .orElse(probed);
    lastVerification = Optional.of(report);
    return report;
  }

  @Override
  public ClusterPage page() {
    return page.get(this, new ClusterStatusReader(target, () -> lastVerification));
  }

  /**
   * Returns the reasons why nodes don't serve, and the volumes that are lost, with the consequences
   * for the cluster and possible fixes. Nothing is changed, and no permissions are needed beyond
   * those of a deployment. If a deployment failed, {@link KubernetesTarget#attach(String)} connects
   * to its cluster. To test whether running nodes work, use {@link #verify()}.
   */
  @CheckReturnValue
  public Diagnosis diagnose() {
    return read(() -> ClusterDiagnoser.of(target.client(), access, () -> HeldUpgrade.read(target)));
  }

  /**
   * Moves partitions, including those of internal topics, until all brokers have equally many
   * replicas and lead equally many partitions. Without it, new brokers only get partitions of new
   * topics. Replicas in different racks stay in different racks, and the smallest replicas are
   * moved. Clients are served meanwhile. At most 50 partitions move at a time, as fast as {@link
   * KubernetesTarget#throttleReplication} permits.
   *
   * @throws ApplyException if another deployment is changing the cluster
   * @throws NotReadyException if a broker does not serve, or if the time {@linkplain
   *     KubernetesTarget#readyWithin limit} of the target is exceeded: moves that have begun
   *     continue, and a second call moves the rest
   * @see <a
   *     href="https://cwiki.apache.org/confluence/display/KAFKA/KIP-455%3A+Create+an+Administrative+API+for+Replica+Reassignment">KIP-455</a>
   */
  public void rebalance() {
    change(
        ClusterCall.Kind.REBALANCE,
        "Rebalance",
        call -> {
          Rebalancing.run(call);
          return true;
        });
  }

  /**
   * Gives a leader to each partition whose last replica in sync is lost. The most complete replica
   * is elected. Records that it lacks stay lost, even if the lost volume returns. A broker that
   * waits with an empty or an outdated volume then starts, and copies the records.
   *
   * @return the names of the partitions, such as {@code orders-0}; empty if none needs an election
   * @throws ApplyException if another deployment is changing the cluster
   * @throws NotReadyException if a broker with another replica of such a partition doesn't respond,
   *     although it has a volume
   */
  public List<String> recoverPartitions() {
    return recover(Optional.empty());
  }

  /**
   * Returns the elections of {@link #recoverPartitions()}, with the last offset of each new leader;
   * nothing is changed.
   *
   * @throws NotReadyException if partitions need an election, but none is possible
   */
  @CheckReturnValue
  public Changes recovery() {
    return ClusterCall.read(target, call -> PartitionRecovery.changes(call, current.refresh()))
        .toChanges();
  }

  /**
   * Makes exactly the elections of a {@link #recovery()}, like {@link #recoverPartitions()}.
   *
   * @throws ApplyException with the code {@code NOT_APPROVED} if other elections are needed now
   */
  public List<String> recoverPartitionsApproved(String approval) {
    return recover(Optional.of(approval.strip()));
  }

  private List<String> recover(Optional<String> approval) {
    return change(
        ClusterCall.Kind.RECOVERY,
        "RecoverPartitions",
        call -> PartitionRecovery.run(call, approval));
  }

  /**
   * {@inheritDoc} The restore holds the cluster's Lease, like a deployment. It fails with a {@link
   * dev.slipway.core.problem.BackupException} if another deployment is changing the cluster, or if
   * it loses the Lease. The timeout of the target doesn't limit its duration.
   */
  @Override
  @CheckReturnValue
  public Restore restore() {
    BackupProvider provider = BackupProvider.load();
    Map<String, Object> settings =
        access
            .nodes()
            .clients(adminListener())
            .map(ClientSource::asSettings)
            .orElseGet(this::clientSettings);
    return new LeasedRestore(
        target,
        ChangeEvent.of(LeasedRestore.ACTION, target.cluster()),
        this::plan,
        plan -> provider.restore(plan, settings));
  }

  /**
   * {@inheritDoc} The nodes are pods: they can be stopped, killed and started, but not paused.
   * While one is stopped, its StatefulSet is deleted, so that Kubernetes does not restart any pod
   * of that kind. Each of these methods changes the cluster, and throws an {@link ApplyException}
   * while a deployment is changing it.
   */
  @Override
  public Collection<? extends ClusterNode> nodes() {
    return read(current::nodes);
  }

  /**
   * {@inheritDoc} The racks are those of the Kubernetes nodes of the pods, so a broker without a
   * pod is in none.
   */
  @Override
  public List<ClusterNode> brokersInRack(String rack) {
    return Racks.brokers(
            read(() ->
                NodeRacks.of(target, access.plan()).map(NodeRacks::ofBrokers).orElse(Map.of())),
            rack)
        .stream()
        .map(this::broker)
        .toList();
  }

  /**
   * {@inheritDoc} Returns when the pods are gone. Namespaces are deleted only if they were created
   * for the cluster and contain no kept volumes, and no claims, workloads or clusters of others. A
   * second call, or one after an interruption, continues with the remaining objects.
   *
   * @throws ApplyException if another deployment is changing the cluster, or a permission is
   *     missing
   * @throws NotReadyException if pods still exist after the time {@linkplain
   *     KubernetesTarget#readyWithin limit} of the target
   */
  @Override
  public void delete() {
    deleteCluster(false, Optional.empty());
  }

  /**
   * {@inheritDoc} Returns when the pods are gone. Namespaces are deleted too, if they were created
   * for the cluster and contain no claims, workloads or clusters of others.
   *
   * @throws ApplyException if another deployment is changing the cluster, or a permission is
   *     missing
   * @throws NotReadyException if pods still exist after the time {@linkplain
   *     KubernetesTarget#readyWithin limit} of the target
   */
  @Override
  public void deleteWithVolumes() {
    deleteCluster(true, Optional.empty());
  }

  /**
   * Deletes the cluster like {@link #delete()}, if its {@link #deletion()} has this approval. An
   * approval stands for the cluster and its specification, and continues an interrupted deletion.
   *
   * @throws ApplyException with the code {@code NOT_APPROVED} if it has another one
   */
  public void deleteApproved(String approval) {
    deleteCluster(false, Optional.of(approval.strip()));
  }

  /**
   * Deletes the cluster like {@link #deleteWithVolumes()}, if its {@link #deletionWithVolumes()}
   * has this approval.
   *
   * @throws ApplyException with the code {@code NOT_APPROVED} if it has another one
   */
  public void deleteWithVolumesApproved(String approval) {
    deleteCluster(true, Optional.of(approval.strip()));
  }

  private void deleteCluster(boolean withVolumes, Optional<String> approval) {
    close();
    ClusterCall.run(
        target.newCall(),
        call ->
            call.reportedAs("Delete")
                .change(
                    ClusterCall.Kind.REPLACEMENT,
                    withVolumes,
                    () -> {
                      new Deletion(call.target(), current.refreshIfReadable(), withVolumes)
                          .run(approval);
                      return true;
                    },
                    earlier ->
                        Optional.of(earlier)
                            .filter(any -> target.cluster().state(target.client()).isEmpty())));
  }

  /**
   * Returns the steps of {@link #delete}, with reasons; nothing is changed.
   *
   * @throws ApplyException if a permission is missing
   */
  @CheckReturnValue
  public Changes deletion() {
    return read(() -> new Deletion(target, access.plan(), false).changes()).toChanges();
  }

  /**
   * Returns the steps of {@link #deleteWithVolumes}, with reasons; nothing is changed.
   *
   * @throws ApplyException if a permission is missing
   */
  @CheckReturnValue
  public Changes deletionWithVolumes() {
    return read(() -> new Deletion(target, access.plan(), true).changes()).toChanges();
  }

  @Override
  public boolean isReused() {
    return TestNamespaces.isReused(access.plan().spec());
  }

  /** {@inheritDoc} The whole cluster stays, and no later test run removes it. */
  @Override
  public String closeAndKeep() {
    close();
    List<String> namespaces = PodNames.namespaces(access.plan());
    namespaces.forEach(namespace ->
        Failures.run(target.cluster(), () -> TestNamespaces.release(target.client(), namespace)));
    return "cluster '"
        + access.plan().name()
        + "' in "
        + (namespaces.size() == 1 ? "namespace " : "namespaces ")
        + String.join(", ", namespaces);
  }

  /**
   * Closes the forwarded ports, and stops {@linkplain #follow updating addresses}. The cluster
   * stays; {@link #delete()} removes it.
   */
  @Override
  public synchronized void close() {
    current.close();
    page.close();
    if (following != null) {
      following.close();
    }
    access.close();
  }

  /** Returns a summary in one line; {@code plan().describe()} returns the whole plan. */
  @Override
  public String toString() {
    return "KubernetesDeployment{" + access.plan() + "}";
  }

  private <T> T read(Supplier<T> work) {
    return ClusterCall.read(
        target,
        context -> {
          if (current.isOpen()) {
            current.refresh();
          }
          return work.get();
        });
  }

  /** Makes a change. It opens ports of its own, since it may continue after {@link #close()}. */
  private <T> T change(ClusterCall.Kind kind, String action, Function<TargetContext, T> work) {
    return ClusterCall.run(
        target.newCall(),
        call ->
            call.reportedAs(action)
                .change(
                    kind,
                    current.refresh().brokers(),
                    () -> work.apply(call.target()),
                    Optional::of));
  }
}
