package dev.slipway.embedded;

import dev.slipway.core.facts.TargetFacts;
import dev.slipway.core.internal.builder.CheckReturnValue;
import dev.slipway.core.internal.log.Loggers;
import dev.slipway.core.internal.migration.MetadataStores;
import dev.slipway.core.internal.page.LazyPage;
import dev.slipway.core.internal.plan.ListenerProtocol.MutualTls;
import dev.slipway.core.internal.security.ClientLogin;
import dev.slipway.core.internal.time.Deadline;
import dev.slipway.core.internal.time.WaitLimit;
import dev.slipway.core.internal.update.UpdatableCluster;
import dev.slipway.core.plan.ClusterPlan;
import dev.slipway.core.plan.Endpoint;
import dev.slipway.core.plan.ListenerPlan;
import dev.slipway.core.plan.NodeRole;
import dev.slipway.core.probe.TimeLimit;
import dev.slipway.core.probe.VerificationReport;
import dev.slipway.core.probe.Verifier;
import dev.slipway.core.target.BrokerNetwork;
import dev.slipway.core.target.ClusterPage;
import dev.slipway.core.target.ClusterStatus;
import dev.slipway.core.target.Deployment;
import dev.slipway.embedded.internal.process.NodeFailureLog;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** A running embedded cluster. */
public final class EmbeddedDeployment implements Deployment {
  private static final Logger LOG = Loggers.of(EmbeddedDeployment.class);

  private static final Duration GRACE = Duration.ofSeconds(20);

  private final String name;
  private final Map<String, String> client;
  private final Supplier<ClusterPlan> planning;
  private final ClusterRuntime runtime;
  private final Map<String, EmbeddedNode> nodes;
  private final NodeFailureLog failures;
  private final StartupTimings phases;
  private final OutOfMemoryListeners outOfMemoryListeners;
  private @Nullable ClusterPlan plan;
  private @Nullable Verifier verifier;
  private boolean closed;
  private final Object renewal = new Object();
  private final LazyPage page = new LazyPage();
  private Optional<Supplier<UpdatableCluster>> updates = Optional.empty();
  private Optional<UpdatableCluster> entities = Optional.empty();
  private volatile Optional<VerificationReport> lastVerification = Optional.empty();

  EmbeddedDeployment(
      ClusterPlan plan,
      ClusterRuntime runtime,
      Map<String, EmbeddedNode> nodes,
      NodeFailureLog failures,
      StartupTimings phases) {
    this(
        plan.name(),
        new LoopbackAccess(plan).client(),
        () -> plan,
        runtime,
        nodes,
        failures,
        phases);
  }

  /**
   * Creates the deployment of a running cluster.
   *
   * @param client the settings of a client of the first listener
   * @param planning creates the plan when it is first needed, since that takes a while in a new JVM
   */
  EmbeddedDeployment(
      String name,
      Map<String, String> client,
      Supplier<ClusterPlan> planning,
      ClusterRuntime runtime,
      Map<String, EmbeddedNode> nodes,
      NodeFailureLog failures,
      StartupTimings phases) {
    this.name = name;
    this.client = client;
    this.planning = planning;
    this.runtime = runtime;
    this.nodes = nodes;
    this.failures = failures;
    this.phases = phases;
    this.outOfMemoryListeners = new OutOfMemoryListeners(name, nodes.values());
    failures.onFailure(failure -> {
      Optional.ofNullable(nodes.get(failure.nodeId())).ifPresent(node -> node.markFailed(failure));
      outOfMemoryListeners.check();
    });
  }

  OutOfMemoryListeners outOfMemoryListeners() {
    return outOfMemoryListeners;
  }

  /** Returns the access for updates; empty until the cluster has started. */
  synchronized Optional<UpdatableCluster> entities() {
    entities = entities.or(() -> updates.map(Supplier::get));
    return entities;
  }

  synchronized void allowUpdates(
      Supplier<TargetFacts> facts, WaitLimit limit, Supplier<ClusterData> data) {
    updates = Optional.of(() -> new EmbeddedEntities(this, facts.get(), limit, data.get()));
  }

  synchronized void setPlan(ClusterPlan updated) {
    plan = updated;
  }

  ClusterStatus status() {
    return new ClusterStatus(
        plan(),
        nodes.values().stream().map(node -> node.status(plan())).toList(),
        List.of(),
        List.of(),
        lastVerification);
  }

  private LoopbackAccess access() {
    return new LoopbackAccess(plan());
  }

  @Override
  public synchronized ClusterPlan plan() {
    ClusterPlan known = plan;
    if (known == null) {
      known = planning.get();
      plan = known;
    }
    return known;
  }

  /**
   * Returns the addresses of the brokers on the listener CLIENT, unless Slipway can't authenticate
   * there. Every listener can be reached from this machine.
   */
  @Override
  public String bootstrapServers() {
    return Optional.ofNullable(client.get(LoopbackAccess.BOOTSTRAP)).orElseThrow();
  }

  @Override
  public String bootstrapServers(String listener) {
    return access().bootstrap(plan().listener(listener));
  }

  @Override
  public Map<String, Object> clientSettings() {
    // The plan of a cluster that has waited is made only if credentials are needed.
    return "PLAINTEXT".equals(client.get("security.protocol"))
        ? new TreeMap<>(client)
        : access().settings(ClientLogin.ofAdmin(plan(), plan().listeners()));
  }

  @Override
  public Map<String, Object> clientSettings(String listener) {
    return ClientLogin.isUser(plan(), listener)
        ? clientSettingsAs(listener)
        : access().settings(new ClientLogin(MutualTls.ADMIN, plan().listener(listener)));
  }

  @Override
  public Map<String, Object> clientSettingsAs(String user) {
    return access().settings(ClientLogin.of(plan(), user, plan().listeners()));
  }

  @Override
  public Map<String, Object> clientSettingsAs(String user, String listener) {
    return access().settings(ClientLogin.of(plan(), user, List.of(plan().listener(listener))));
  }

  @Override
  public ListenerPlan bootstrapListener() {
    return ClientLogin.ofAdmin(plan(), plan().listeners()).listener();
  }

  @Override
  public Map<String, BigInteger> renewCertificates() {
    synchronized (renewal) {
      return EmbeddedSecurity.of(plan())
          .map(EmbeddedSecurity::renewCertificates)
          .orElseGet(Deployment.super::renewCertificates);
    }
  }

  /** Returns the settings of a client of the first listener. */
  Map<String, String> client() {
    return client;
  }

  /** Returns the folder of configuration, logs and data, which has a subfolder for each node. */
  public Path folder() {
    return runtime.folder();
  }

  @Override
  public Collection<EmbeddedNode> nodes() {
    return List.copyOf(nodes.values());
  }

  @Override
  public EmbeddedNode server(int id) {
    return (EmbeddedNode) Deployment.super.server(id);
  }

  @Override
  public EmbeddedNode broker(int id) {
    return (EmbeddedNode) Deployment.super.broker(id);
  }

  @Override
  public BrokerNetwork network(int broker) {
    return runtime
        .proxies()
        .of(broker(broker).id())
        .orElseGet(() -> Deployment.super.network(broker));
  }

  /**
   * Returns the {@code bootstrap.servers} of clients in containers.
   *
   * @throws IllegalStateException without {@link EmbeddedTarget#reachableFromContainers(String)}
   */
  public String containerBootstrapServers() {
    return containerAddresses().map(Endpoint::toString).collect(Collectors.joining(","));
  }

  /**
   * Returns the ports of {@link #containerBootstrapServers()}, such as for {@code
   * Testcontainers.exposeHostPorts}.
   *
   * @throws IllegalStateException without {@link EmbeddedTarget#reachableFromContainers(String)}
   */
  public int[] containerPorts() {
    return containerAddresses().mapToInt(Endpoint::port).toArray();
  }

  private Stream<Endpoint> containerAddresses() {
    if (runtime.proxies().ofContainers().isEmpty()) {
      throw new IllegalStateException(
          "Cluster '"
              + plan().name()
              + "' has no listener for containers.\n  fix: deploy the cluster on a target with reachableFromContainers(...)");
    }
    return runtime.proxies().ofContainers().stream();
  }

  /** Returns the phases of the start with their durations, in order. */
  public List<Phase> phases() {
    return phases.all();
  }

  /**
   * A phase of the start.
   *
   * @param name the name of the phase
   * @param took its duration
   */
  public record Phase(String name, Duration took) {}

  @Override
  @CheckReturnValue
  public VerificationReport verify() {
    return completeReport(verifier().verify(plan(), access()));
  }

  @Override
  @CheckReturnValue
  public VerificationReport verify(Duration limit) {
    Duration timeout = Deadline.requirePositive("verification limit", limit);
    return completeReport(verifier().verify(plan(), access(), timeout));
  }

  /** Adds what only this process knows to a report, and keeps it for the page. */
  private VerificationReport completeReport(VerificationReport probed) {
    VerificationReport report =
        EmbeddedSecurity.of(plan()).map(security -> security.withExpiry(probed)).orElse(probed);
    List<String> notes = new ArrayList<>(report.notes());
    failures
        .all()
        .forEach(
            failure -> notes.add(failure.nodeId() + " ended unexpectedly: " + failure.reason()));
    VerificationReport complete =
        new VerificationReport(report.cluster(), report.results(), notes, report.duration());
    lastVerification = Optional.of(complete);
    return complete;
  }

  @Override
  public ClusterPage page() {
    ClusterPage opened = page.get(this, new EmbeddedPageSource(this, runtime.proxies()));
    opened.enableFaults();
    return opened;
  }

  /** Returns the metadata in ZooKeeper and in the controllers. */
  MetadataStores metadata(Duration limit) {
    return metadata(limit, false);
  }

  MetadataStores metadata(Duration limit, boolean discardsDifferences) {
    return new MetadataStores(plan(), access(), TimeLimit.in(limit), discardsDifferences);
  }

  private synchronized Verifier verifier() {
    Verifier known = verifier;
    if (known == null) {
      known = Verifier.load();
      verifier = known;
    }
    return known;
  }

  /**
   * Ends the cluster. With a temporary folder its processes are killed, which takes milliseconds.
   * With a folder of the user's the nodes are stopped gracefully before. The address of a
   * {@linkplain EmbeddedTarget#reused() reused} cluster stays for the next deployment.
   */
  @Override
  public void close() {
    if (end()) {
      runtime.close();
      nodes.values().forEach(EmbeddedNode::markStopped);
      LOG.info("Closed the deployment of cluster '{}'", name);
    }
  }

  /** Ends the cluster as {@link #close()} does. A reused cluster also gives up its address. */
  @Override
  public void delete() {
    if (end()) {
      runtime.forgetAddress();
      runtime.close();
      nodes.values().forEach(EmbeddedNode::markStopped);
      LOG.info("Stopped cluster '{}'", name);
    }
  }

  /**
   * Ends the cluster gracefully and keeps its folder. A folder of the user's stays in its place. A
   * temporary folder is moved into {@code slipway-<user id>-kept} of the machine's temporary
   * folder.
   */
  @Override
  public String closeAndKeep() {

    if (!end()) {
      return "nothing was kept: the deployment was already closed";
    }
    stopGracefully();
    writeSpecIfMissing();
    runtime.forgetAddress();
    Path kept = runtime.keep();
    nodes.values().forEach(EmbeddedNode::markStopped);
    LOG.info("Stopped cluster '{}'. Its logs and data are kept in {}", name, kept);
    return kept.toString();
  }

  /**
   * Checks whether the cluster may end with this JVM, without a call of {@link #close()}. This is
   * the case with a temporary folder. With a folder of the user's the nodes have to be stopped
   * gracefully.
   */
  @Override
  public boolean endsWithProcess() {
    return !runtime.isKept();
  }

  @Override
  public boolean isReused() {
    return runtime.isReused();
  }

  /**
   * Writes the specification into a temporary folder that is kept. While the cluster runs, the file
   * is not needed, since no other deployment can use the folder.
   */
  private void writeSpecIfMissing() {
    try {
      DataFolder files = new DataFolder(folder());
      if (files.stored().isEmpty()) {
        files.writeSpec(plan().spec());
      }
    } catch (IOException e) {
      LOG.warn(
          "The specification of cluster '{}' could not be written to the kept folder {}",
          name,
          folder(),
          e);
    }
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private boolean end() {
    synchronized (this) {
      if (closed) {
        return false;
      }
      closed = true;
    }
    page.close();
    if (runtime.isKept()) {
      stopGracefully();
    }
    return true;
  }

  /** Ends a cluster after a failed start. */
  void abandon() {
    synchronized (this) {
      closed = true;
    }
    runtime.close();
    nodes.values().forEach(EmbeddedNode::markStopped);
  }

  private void stopGracefully() {
    plan().inOrderOfEnding().forEach(workload -> stopGracefully(workload.role()));
  }

  private void stopGracefully(NodeRole role) {
    CompletableFuture<@Nullable Void> stopped =
        CompletableFuture.allOf(
            nodes.values().stream()
                .filter(node -> node.role() == role)
                .filter(node -> node.state() == EmbeddedNode.State.RUNNING)
                .map(EmbeddedNode::flushData)
                .toArray(CompletableFuture[]::new));
    try {
      Deadline.adaptive(GRACE).await(stopped);
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn(
          "Not every {} of cluster '{}' stopped gracefully: {}", role.word(), name, e.toString());
    }
  }

  /**
   * Returns one line with the name, the folder and the nodes. {@code plan().describe()} has all
   * details.
   */
  @Override
  public String toString() {
    return "EmbeddedDeployment{" + name + " in " + folder() + ": " + nodes.values() + "}";
  }
}
