package dev.slipway.strimzi;

import dev.slipway.core.backup.Restore;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.page.LazyPage;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.restore.BackupProvider;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.model.ClusterSpec;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.problem.ApplyException;
import dev.slipway.core.problem.NotReadyException;
import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.Deployment;
import dev.slipway.kubernetes.advice.Diagnosis;
import dev.slipway.kubernetes.internal.call.LeasedRestore;
import dev.slipway.kubernetes.internal.call.session.ChangeEvent;
import dev.slipway.kubernetes.internal.call.session.ClusterCall;
import dev.slipway.kubernetes.internal.call.session.Failures;
import dev.slipway.kubernetes.internal.call.session.TargetContext;
import dev.slipway.kubernetes.internal.engine.testrun.TestNamespaces;
import dev.slipway.strimzi.internal.deploying.ExternalAddresses;
import dev.slipway.strimzi.internal.deploying.Plans;
import dev.slipway.strimzi.internal.deploying.ResourceClient;
import dev.slipway.strimzi.internal.deploying.ResourceDeletion;
import dev.slipway.strimzi.internal.deploying.StatusReader;
import dev.slipway.strimzi.internal.deploying.StoredSpec;
import dev.slipway.strimzi.internal.deploying.StrimziAccess;
import dev.slipway.strimzi.internal.deploying.Verification;
import dev.slipway.strimzi.internal.rendering.UnsupportedSecurity;
import dev.slipway.strimzi.internal.resource.Names;
import java.math.BigInteger;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A cluster that runs under the Strimzi operator. Closing it leaves the cluster as it is. The
 * operator restarts nodes and renews certificates, so {@link #nodes()} is empty.
 */
public final class StrimziDeployment implements Deployment {
  private static final WaitLimit VERIFY_LIMIT = WaitLimit.adaptive(Duration.ofSeconds(30));

  private final TargetContext target;
  private volatile ClusterPlan plan;
  private volatile boolean isClosed;
  private Optional<ClusterSpec> stored = Optional.empty();
  private @Nullable ResourceClient resources;
  private final StrimziAccess access;
  private final LazyPage page = new LazyPage();
  private volatile Optional<VerificationReport> lastVerification = Optional.empty();

  StrimziDeployment(TargetContext target, ClusterPlan plan) {
    this.target = target;
    this.plan = plan;
    this.access = new StrimziAccess(target, plan);
    // Other programs connect to these ports without using this library.
    plan.listeners().stream().filter(ListenerPlan::forwarded).forEach(access::addresses);
  }

  /**
   * {@inheritDoc} Its specification has the version of Kafka that the operator has chosen. An image
   * that the operator chooses is the empty text.
   */
  @Override
  public ClusterPlan plan() {
    return isClosed ? plan : read(() -> plan);
  }

  /**
   * Returns the addresses of the brokers at the first listener that is reachable from outside the
   * Kubernetes cluster. If there is none, ports of this machine are forwarded to the brokers for as
   * long as this deployment is open.
   */
  @Override
  public String bootstrapServers() {
    return read(() -> bootstrap(adminListener()));
  }

  /**
   * {@inheritDoc} Those of CLIENT and INTERNAL can be reached from inside the Kubernetes cluster
   * only.
   */
  @Override
  public String bootstrapServers(String listener) {
    return read(() -> servers(listener));
  }

  private String servers(String listener) {
    ListenerPlan requested = plan.listener(listener);
    return requested.opensOutside() || requested.forwarded()
        ? bootstrap(requested)
        : joined(
            plan.brokers().stream()
                .map(broker -> broker.listener(requested.kafkaName()).advertised())
                .toList());
  }

  /** Returns the bootstrap address of a listener if it has one, or else those of all brokers. */
  private String bootstrap(ListenerPlan listener) {
    List<Endpoint> own = new ExternalAddresses(target.client(), plan).ofBootstrap(listener);
    return joined(own.isEmpty() ? access.addresses(listener) : own);
  }

  private static String joined(List<?> addresses) {
    return addresses.stream().map(Object::toString).collect(Collectors.joining(","));
  }

  @Override
  public ListenerPlan bootstrapListener() {
    return read(() -> adminListener());
  }

  private ListenerPlan adminListener() {
    return ClientLogin.ofAdmin(plan, preferredListeners()).listener();
  }

  private List<ListenerPlan> preferredListeners() {
    return plan.listeners().stream()
        .sorted(
            Comparator.comparing(ListenerPlan::opensOutside)
                .thenComparing(ListenerPlan::forwarded)
                .reversed())
        .toList();
  }

  @Override
  public Map<String, Object> clientSettings() {
    return read(() -> fromHere(MutualTls.ADMIN, adminListener()));
  }

  @Override
  public Map<String, Object> clientSettings(String listener) {
    return read(() ->
        ClientLogin.isUser(plan, listener)
            ? settingsOf(listener)
            : at(MutualTls.ADMIN, plan.listener(listener)));
  }

  /**
   * {@inheritDoc} The settings contain the credentials from the Secret of the {@code KafkaUser}.
   * The call waits up to 150 seconds until the operator has reconciled that resource.
   */
  @Override
  public Map<String, Object> clientSettingsAs(String user) {
    return read(() -> settingsOf(user));
  }

  private Map<String, Object> settingsOf(String user) {
    return fromHere(user, listenerOf(user, preferredListeners()));
  }

  @Override
  public Map<String, Object> clientSettingsAs(String user, String listener) {
    return read(() -> at(user, listenerOf(user, List.of(plan.listener(listener)))));
  }

  private ListenerPlan listenerOf(String user, List<ListenerPlan> preferred) {
    return ClientLogin.of(
            plan,
            user,
            preferred,
            (planned, listener) -> UnsupportedSecurity.identifies(listener, planned))
        .listener();
  }

  private Map<String, Object> fromHere(String user, ListenerPlan listener) {
    return settings(user, listener, !listener.opensOutside(), bootstrap(listener));
  }

  private Map<String, Object> at(String user, ListenerPlan listener) {
    return settings(user, listener, listener.forwarded(), servers(listener.name()));
  }

  private Map<String, Object> settings(
      String user, ListenerPlan listener, boolean isForwarded, String addresses) {
    Map<String, Object> settings =
        new TreeMap<>(access.as(user, listener, isForwarded).clientSettings());
    settings.put("bootstrap.servers", addresses);
    return settings;
  }

  /**
   * Refuses the call, since the operator renews certificates.
   *
   * @throws IllegalStateException always
   */
  @Override
  public Map<String, BigInteger> renewCertificates() {
    throw new IllegalStateException(
        "Cluster '"
            + plan.name()
            + "': renewCertificates() is not supported, since the Strimzi operator renews the certificates.\n  fix: to renew them now, set the annotation strimzi.io/force-renew=true on the Secret of the CA's certificate");
  }

  /**
   * Refuses the call, since Strimzi's ZooKeeper admits only the brokers and the operator.
   *
   * @throws IllegalStateException always
   */
  @Override
  public String zookeeperConnect() {
    throw new IllegalStateException(
        "Cluster '"
            + plan.name()
            + "': zookeeperConnect() is not supported, since Strimzi has no ZooKeeper that admits clients.\n  fix: use bootstrapServers(), or another target");
  }

  /**
   * {@inheritDoc} The status of the {@code Kafka} resource is checked too. Whether listeners refuse
   * clients without credentials isn't.
   */
  @Override
  @CheckReturnValue
  public VerificationReport verify() {
    return verify(VERIFY_LIMIT);
  }

  @Override
  @CheckReturnValue
  public VerificationReport verify(Duration limit) {
    return verify(WaitLimit.exact(Deadline.requirePositive("verification limit", limit)));
  }

  private VerificationReport verify(WaitLimit limit) {
    VerificationReport report = read(() -> new Verification(target, plan, access).run(limit));
    lastVerification = Optional.of(report);
    return report;
  }

  /**
   * Returns the reasons why pods aren't ready, from their status, Events and logs. Nothing is
   * changed.
   */
  @CheckReturnValue
  public Diagnosis diagnose() {
    return read(() -> new StatusReader(target, plan).diagnose());
  }

  @Override
  public ClusterPage page() {
    return page.get(
        this, new StrimziPageSource(() -> new StatusReader(target, plan()).read(lastVerification)));
  }

  /**
   * {@inheritDoc} A secured cluster gets no ACLs and quotas from the backup, since the operator
   * would delete them. The restore holds the cluster's Lease. It fails with a {@link
   * dev.slipway.core.problem.BackupException} if another deployment is changing the cluster, or if
   * it loses the Lease.
   */
  @Override
  @CheckReturnValue
  public Restore restore() {
    BackupProvider provider = BackupProvider.load();
    Map<String, Object> settings = clientSettings();
    return new LeasedRestore(
        target,
        new ChangeEvent(LeasedRestore.ACTION, "Secret", Names.of(plan.spec()).state()),
        this::plan,
        present -> provider.restore(withoutOtherUsers(present), settings));
  }

  private static ClusterPlan withoutOtherUsers(ClusterPlan plan) {
    ClusterSpec.Builder spec = plan.spec().toBuilder();
    plan.spec()
        .security()
        .ifPresent(security -> spec.security(security.toBuilder().deleteOtherUsers(true).build()));
    return Plans.withSpec(plan, spec.build());
  }

  /**
   * {@inheritDoc} Returns when the pods are gone. The next deployment of the specification has the
   * old records, but new certificates and passwords.
   *
   * @throws ApplyException if another deployment is changing the cluster, or a permission is
   *     missing
   * @throws NotReadyException if pods still exist after the time limit of the target
   */
  @Override
  public void delete() {
    deleteCluster(false);
  }

  /**
   * {@inheritDoc} The namespace is deleted too, if it was created for the cluster and has no other
   * pods or claims.
   *
   * @throws ApplyException if another deployment is changing the cluster, or a permission is
   *     missing
   * @throws NotReadyException if pods still exist after the time limit of the target
   */
  @Override
  public void deleteWithVolumes() {
    deleteCluster(true);
  }

  private void deleteCluster(boolean withVolumes) {
    close();
    ClusterCall.run(
        target.newCall(),
        call ->
            call.reportedAs(new ChangeEvent("Delete", "Secret", Names.of(plan.spec()).state()))
                .change(
                    ClusterCall.Kind.REPLACEMENT,
                    withVolumes,
                    () -> {
                      new ResourceDeletion(call.target(), plan, withVolumes).run();
                      return true;
                    },
                    earlier ->
                        Optional.of(earlier)
                            .filter(any ->
                                StoredSpec.read(resources(), target.providers().json())
                                    .isEmpty())));
  }

  @Override
  public boolean isReused() {
    return TestNamespaces.isReused(plan.spec());
  }

  /** {@inheritDoc} The whole cluster stays, and no later test run removes it. */
  @Override
  public String closeAndKeep() {
    close();
    String namespace = plan.spec().namespaces().kafka();
    Failures.run(target.cluster(), () -> TestNamespaces.release(target.client(), namespace));
    return "cluster '" + plan.name() + "' in namespace " + namespace;
  }

  /** Closes the forwarded ports. The cluster stays; {@link #delete()} removes it. */
  @Override
  public void close() {
    isClosed = true;
    page.close();
    access.close();
  }

  @Override
  public String toString() {
    return "StrimziDeployment{" + plan + "}";
  }

  /** Runs a call with the specification that any caller has deployed last. */
  private <T> T read(Supplier<T> work) {
    return ClusterCall.read(
        target,
        context -> {
          if (!isClosed && !target.client().getHttpClient().isClosed()) {
            refresh();
          }
          return work.get();
        });
  }

  private synchronized void refresh() {
    Optional<ClusterSpec> now = StoredSpec.read(resources(), target.providers().json());
    if (now.isPresent() && !now.equals(stored)) {
      plan = StoredSpec.plan(resources(), now.get());
      access.updatePlan(plan);
      stored = now;
    }
  }

  private synchronized ResourceClient resources() {
    if (resources == null) {
      resources = ResourceClient.of(target.writer(), Names.of(plan.spec()));
    }
    return resources;
  }
}
